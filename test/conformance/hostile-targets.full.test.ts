/** Whatever a target does, a case ends in time, says whose fault it was, and leaves no process behind. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { COMMAND } from '../command.ts';

let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-hostile-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

/** A sink in one expression: `answer(method, params)` for each request, and what it does besides. */
function script(name: string, body: string): string {
  const path = join(cwd, `${name}.mjs`);
  const greeting = `{ protocolVersion: '0.1', sink: { name: 'hostile', version: '1' }, sinkId: 'hostile', capabilities: { prepare: true, virtualClock: true, world: true, retryMs: 1000 } }`;
  writeFileSync(
    path,
    `import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
const say = (message) => process.stdout.write(JSON.stringify(message) + '\\n');
const greeting = ${greeting};
const started = () => {};
${body}
createInterface({ input: process.stdin }).on('line', (line) => hear(JSON.parse(line)));
`,
  );
  return `stdio:${process.execPath} ${path}`;
}

function tested(target: string) {
  const started = Date.now();
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...COMMAND, 'test', 'sink', target, '--case', 'good-handle-is-prepared', '--call-timeout', '1500', '--json'],
    { cwd, encoding: 'utf8', timeout: 60_000, maxBuffer: 2 ** 28, env: { ...process.env, [MARK]: 'yes' } },
  );
  const result = JSON.parse(stdout === '' ? 'null' : stdout) as ConformanceResult | null;
  return { status, stderr, result, ms: Date.now() - started };
}

/** Inherited by everything that a target starts. */
const MARK = `HOSTILE_${process.pid}`;

/** Processes that still run and have it. */
function strays(): readonly string[] {
  return readdirSync('/proc').filter((pid) => {
    if (!/^\d+$/.test(pid)) return false;
    try {
      return readFileSync(`/proc/${pid}/environ`, 'latin1').includes(`${MARK}=yes`);
    } catch {
      return false;
    }
  });
}

const greets =
  'const hear = ({ id, method }) => { if (method === "initialize") say({ jsonrpc: "2.0", id, result: greeting }); else after(id, method); };';

const HOSTILE: readonly (readonly [name: string, body: string, fault: string])[] = [
  ['never answers', 'const hear = () => {};', 'target'],
  ['exits at once', 'const hear = () => {}; process.exit(3);', 'target'],
  [
    'prints for ever',
    'const hear = () => {}; setInterval(() => { for (let i = 0; i < 10000; i++) process.stdout.write("noise\\n"); }, 1);',
    'target',
  ],
  [
    'prints one line of 100 MB',
    'const hear = () => {}; process.stdout.write("x".repeat(100 * 2 ** 20) + "\\n");',
    'target',
  ],
  [
    'prints what is not UTF-8',
    'const hear = () => {}; process.stdout.write(Buffer.from([0xff, 0xfe, 0x0a]));',
    'target',
  ],
  [
    'stops in the middle of a message',
    'const hear = () => { process.stdout.write("{\\"jsonrpc\\": "); process.exit(0); };',
    'target',
  ],
  ['closes its stdout', 'const hear = () => { process.stdout.end(); };', 'target'],
  ['answers what nobody asked', 'const hear = () => say({ jsonrpc: "2.0", id: 4711, result: {} });', 'target'],
  [
    'answers everything twice, and nonsense',
    `${greets} const after = (id) => { say({ jsonrpc: "2.0", id, result: { decision: "PERHAPS" } }); say({ jsonrpc: "2.0", id, result: {} }); };`,
    'adapter',
  ],
  ['answers with no object', 'const hear = ({ id }) => say({ jsonrpc: "2.0", id, result: 42 });', 'adapter'],
  [
    'speaks another version of everything',
    'const hear = ({ id }) => say({ jsonrpc: "2.0", id, error: { code: -32010, message: "unsupported", data: { kind: "definite" } } });',
    'adapter',
  ],
  [
    'floods the harness with calls',
    `${greets} const after = () => { for (let i = 0; i < 20000; i++) say({ jsonrpc: "2.0", id: i, method: "log.read", params: {} }); };`,
    'target',
  ],
  [
    'leaves a child behind that ignores signals',
    'spawn("/bin/sh", ["-c", "trap \\"\\" TERM HUP INT; sleep 300"], { detached: true, stdio: "inherit" }); const hear = () => {};',
    'target',
  ],
  [
    'leaves a child behind that has closed everything',
    'spawn("/bin/sleep", ["300"], { detached: true, stdio: "ignore" }).unref(); const hear = () => {};',
    'target',
  ],
];

describe('a target that', () => {
  test.each(HOSTILE)('%s: exit 3 in time, the fault named, nothing left behind', (name, body, fault) => {
    const { status, result, ms, stderr } = tested(script(name.replaceAll(/\W+/g, '-'), body));
    expect(status, stderr).toBe(3);
    const verdicts = result?.cases.map(({ verdict }) => verdict) ?? [];
    expect(verdicts).toEqual([expect.objectContaining({ verdict: 'could not run', fault })]);
    expect(ms).toBeLessThan(30_000);
    expect(strays()).toEqual([]);
  });

  test('is no command at all: exit 3, with what the shell says', () => {
    const { status, result } = tested('stdio:no-such-command-anywhere');
    expect(status).toBe(3);
    expect(JSON.stringify(result?.cases)).toContain('not found');
  });

  test.each([
    'nonsense',
    'stdio:',
    'builtin:other',
    'builtin:reference+noSuchHabit',
    'module:./not-there.mjs',
    'http2:x',
  ])('%s: is no target, exit 64 with what to do', (target) => {
    const { status, stderr } = tested(target);
    expect(status).toBe(64);
    expect(stderr).toContain('\n');
  });
});
