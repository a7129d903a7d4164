/**
 * `npm run bench -- advice FINALITY_JS ID [OPTIONS of finality test]` prints the report on one fault of test/corpus/advice, so that
 * its cause and fix can be compared with the true ones.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { faults, faulty, textOf } from '../test/conformance/advice-trial/faults.ts';

const [command, id, ...options] = process.argv.slice(2);
const fault = faults.find((each) => each.id === id);
if (command === undefined || fault === undefined)
  throw new Error('usage: npm run bench -- advice FINALITY_JS ID [OPTIONS]');

const folder = mkdtempSync(join(tmpdir(), 'advice-trial-'));
const name = basename(fault.base);
writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
writeFileSync(join(folder, name), faulty(fault));

let target = fault.role === 'log' ? `stdio:python3 ${name}` : `module:./${name}`;
if (fault.role === 'effects') {
  const file = fault.base.replace(/mjs$/, 'effects.json');
  target = basename(file);
  writeFileSync(join(folder, target), textOf(file));
}

const { status } = spawnSync(
  process.execPath,
  [resolve(command), 'test', fault.role, target, '--fail-fast', ...options],
  { cwd: folder, stdio: 'inherit', timeout: 240_000 },
);
rmSync(folder, { recursive: true, force: true });
process.exitCode = status ?? 124;
