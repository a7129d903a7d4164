/** The examples that an editor shows, taken from the built declarations and compiled against them. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
const home = mkdtempSync(join(tmpdir(), 'finality-examples-'));

const OF_INDEX =
  `check checkPartyLog compare defineDraft defineProtocol defineSystem describeConformance doctor failureMessage prove replay runConformance
  simulate testEffects testParty traceOfRun verify`.split(/\s+/);
const OF_FAST_CHECK =
  `compositeModel compositeSchedules hooksSchedules runSchedule sagaSchedules sinkSchedules systemSchedules
  taskModel taskSchedules`.split(/\s+/);

/** What an example may use without declaring it. */
const PRELUDE = `
import { ${OF_INDEX}, type CreateHooks, eventually, every, type Ledger, outputs, send, tell } from 'composite-finality';
import { ${OF_FAST_CHECK} } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createMachine } from 'xstate';
declare const createHooks: CreateHooks;
declare const ledger: Ledger;
`;

const EXAMPLE = /@example\n([\s\S]*?) \*\/\nexport declare \w+ (\w+)/g;
let examples: { name: string; code: string }[];

beforeAll(() => {
  const dist = join(home, 'dist');
  execFileSync(process.execPath, ['scripts/build.mjs', dist], { cwd: root });
  cpSync(join(root, 'package.json'), join(home, 'package.json'));
  symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'));
  examples = readdirSync(dist, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.d.ts') && file.startsWith('cjs'))
    .flatMap((file) => [...readFileSync(join(dist, file), 'utf8').matchAll(EXAMPLE)])
    .map(([, comment = '', name = '']) => ({ name, code: comment.replace(/^ \* ?/gm, '') }));
  return () => rmSync(home, { recursive: true, force: true });
});

test('each function that the manual teaches has an example that calls it', () => {
  const shown = examples.filter(({ name, code }) => code.includes(`${name}(`)).map(({ name }) => name);
  expect(shown).toEqual(expect.arrayContaining([...OF_INDEX, ...OF_FAST_CHECK]));
});

test('every example compiles, and one with a misspelt option does not', () => {
  const planted = { name: 'planted', code: "await simulate('a.json', { rnus: 1 });" };
  for (const [index, { name, code }] of [planted, ...examples].entries())
    writeFileSync(join(home, `${name}-${index}.ts`), PRELUDE + code);
  const compilerOptions = { strict: true, module: 'NodeNext', types: ['node'], skipLibCheck: true, noEmit: true };
  writeFileSync(join(home, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: ['*.ts'] }));
  const { stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc'], { cwd: home, encoding: 'utf8' });
  expect(stdout.trim().split('\n')).toEqual([expect.stringMatching(/^planted-0\.ts.*rnus/)]);
});
