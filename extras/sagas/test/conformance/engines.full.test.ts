/** Sagas on engines that others wrote, with real servers, by the commands of docs/extras/sagas/engines.md: red as written at first, green as written right. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf, runBlocks } from '../../../../test/page-commands.ts';
import { QUICK_START } from '../../../../test/quick-start.ts';
import { sizeOf } from '../../../../test/search.ts';
import { ENGINES, withTemporalSdk } from './engine-servers.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

const BUNDLE = `require('@temporalio/worker').bundleWorkflowCode({ workflowsPath: path.resolve('temporal-workflow.ts') })
  .then(({ code }) => fs.writeFileSync('workflow.js', code))`;

const WITHOUT_KEYS = 'killed-after-the-effect-without-keys';

/**
 * As on the page, but with packages that are there, and translated once and not at each of a hundred starts. In `.ci/full`
 * each of the two sagas plays one case. Temporal is not searched: a busy machine outlasts the starter's timeouts.
 */
function quicker(commands: string, engine: string): string {
  const options = '--bundle --packages=external --platform=node --format=esm --outfile=built.mjs --log-level=error';
  const build = [`'${root}/node_modules/.bin/esbuild' ${engine}.ts ${options}`];
  if (engine === 'temporal')
    build.push(`ln -sfn '${withTemporalSdk()}/node_modules' node_modules`, `node -e "${BUNDLE}"`);
  return commands
    .replace(/^npm install .*$/m, build.join('\n'))
    .replaceAll(`"node ${engine}.ts`, `"TEMPORAL_WORKFLOW_BUNDLE=workflow.js node ${QUICK_START} built.mjs`)
    .replace(
      /(built\.mjs.*").*/g,
      sizeOf({ sample: `$1 --case ${WITHOUT_KEYS}`, whole: engine === 'temporal' ? '$& --runs 0' : '$&' }),
    );
}

async function withServer(engine: keyof typeof ENGINES, work: () => Promise<void> | void): Promise<void> {
  const { env, stop } = await ENGINES[engine]();
  Object.assign(process.env, env);
  try {
    await work();
  } finally {
    for (const name of Object.keys(env)) delete process.env[name];
    await stop();
  }
}

const commandsFor = (engine: string): string =>
  quicker(
    blocksOf('docs/extras/sagas/engines.md').find(({ text }) => text.startsWith(`finality init saga ${engine}`))
      ?.text ?? '',
    engine,
  );

function outputOf(text: string): string {
  const [ran] = runBlocks([{ info: 'sh', text, follows: false }]).ran;
  expect(ran?.code, ran?.output).toBe(0);
  return ran?.output ?? '';
}

test.each(['dbos', 'restate', 'temporal'] as const)(
  '%s: killed after the payment it pays twice, unless the provider remembers keys or the saga is written right',
  { timeout: sizeOf({ sample: 600_000, whole: 1_800_000 }) },
  (engine) =>
    withServer(engine, () => {
      const [atFirst = '', failed, right = ''] = outputOf(commandsFor(engine)).split(/^violated: (\d+) failed.*$/m);
      expect([failed, atFirst.match(/(?<=^ {2}Case +)[\w-]+/gm)]).toEqual(['1', [WITHOUT_KEYS]]);
      expect(atFirst).toContain('SAGA-DOUBLE');
      expect(right).toMatch(
        sizeOf({ sample: /^held: 1 passed \(1\)/m, whole: /^held: [5-9]\d passed(, \d+ skipped)? \(/m }),
      );
    }),
);

test('restate: over HTTP/1.1, where it replays after every step, the saga pays once at a provider without keys', () =>
  withServer('restate', () => {
    const change = `sed -i 's/node:http2/node:http/; s/{ uri: /{ use_http_11: true, uri: /' restate.ts`;
    const commands = commandsFor('restate')
      .replace('\n', `\n${change}\n`)
      .replace(/^.*at-first.*\n/m, '')
      .replace(/(built\.mjs").*$/m, `$1 --case status-without-keys ${WITHOUT_KEYS}`);
    expect(outputOf(commands)).toMatch(/^held: 2 passed \(2\)/m);
  }));

test('restate: a saga goes on after its process was away for 50 s', () =>
  withServer('restate', async () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'finality-restate-'));
    /** It never answers, so the saga stays in its first step. */
    const provider = createServer().listen(0, '127.0.0.1');
    await once(provider, 'listening');
    onTestFinished(() => {
      provider.close().closeAllConnections();
      rmSync(dataDir, { recursive: true, force: true });
    });
    const start = () => {
      const env = { ...process.env, FINALITY_DATA_DIR: dataDir };
      const starter = spawn(process.execPath, ['starters/engines/restate.ts'], { cwd: root, env });
      onTestFinished(() => void starter.kill('SIGKILL'));
      return starter;
    };
    const step = { step: 'order', provider: { remembers_keys: true }, retries: { attempts: 1 } };
    const url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
    const params = { saga: 'one', url, workflow: { deadline_ms: 600_000, steps: [step] } };
    const called = () => once(provider, 'request', { signal: AbortSignal.timeout(60_000) });
    const first = start();
    first.stdin.write(`${JSON.stringify({ id: 1, method: 'saga.start', params })}\n`);
    await called();
    first.kill('SIGKILL');
    await pause(50_000);
    start();
    expect((await called())[0].url).toBe('/order');
  }));

test('the starter for Temporal has the right types, and a wrong one would be noticed', () => {
  const folder = mkdtempSync(join(withTemporalSdk(), 'starter-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(join(root, 'starters', 'engines'), folder, { recursive: true });
  const source = readFileSync(join(folder, 'temporal.ts'), 'utf8');
  writeFileSync(join(folder, 'wrong.ts'), source.replace('  taskQueue,\n', '  queue: taskQueue,\n'));
  const compilerOptions = { incremental: false, paths: {}, typeRoots: [join(root, 'node_modules', '@types')] };
  const files = ['temporal.ts', 'wrong.ts'];
  const config = { extends: join(root, 'tsconfig.json'), compilerOptions, files, include: [] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const tsc = [join(root, 'node_modules', 'typescript', 'bin', 'tsc'), '--noEmit', '-p', folder];
  const errors = spawnSync(process.execPath, tsc, { encoding: 'utf8' })
    .stdout.trim()
    .split(/\n(?! )/);
  expect(errors).toEqual([expect.stringMatching(/wrong\.ts.*'queue' does not exist in type 'WorkerOptions'/s)]);
});
