/** Sagas on engines that others wrote, with real servers, by the commands of docs/engines.md: red as written at first, green as written right. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { blocksOf, runBlocks } from '../../page-commands.ts';
import { QUICK_START } from '../../quick-start.ts';
import { ENGINES, withTemporalSdk } from './engine-servers.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

const BUNDLE = `require('@temporalio/worker').bundleWorkflowCode({ workflowsPath: path.resolve('temporal-workflow.ts') })
  .then(({ code }) => fs.writeFileSync('workflow.js', code))`;

/** As on the page, but with packages that are there, and for all cases translated once and not at each of a hundred starts. */
function quicker(commands: string, engine: string): string {
  const options = '--bundle --packages=external --platform=node --format=esm --outfile=built.mjs --log-level=error';
  const build = [`'${root}/node_modules/.bin/esbuild' ${engine}.ts ${options}`];
  if (engine === 'temporal')
    build.push(`ln -sfn '${withTemporalSdk()}/node_modules' node_modules`, `node -e "${BUNDLE}"`);
  return commands
    .replace(/^npm install .*$/m, build.join('\n'))
    .replace(`"npx tsx ${engine}.ts"`, `"TEMPORAL_WORKFLOW_BUNDLE=workflow.js node ${QUICK_START} built.mjs"`);
}

test.each(Object.entries(ENGINES))(
  '%s: killed after the payment it pays twice, unless the provider remembers keys or the saga is written right',
  async (engine, start) => {
    const commands = blocksOf('docs/engines.md').find(({ text }) => text.startsWith(`finality init saga ${engine}`));
    const { env, stop } = await start();
    Object.assign(process.env, env);
    try {
      const [ran] = runBlocks([{ info: 'sh', text: quicker(commands?.text ?? '', engine), follows: false }]).ran;
      const [atFirst = '', right = ''] = (ran?.output ?? '').split(/^violated: .*$/m);
      expect(ran?.code, ran?.output).toBe(0);
      expect(atFirst.match(/^\S+ failed:/gm)).toEqual(['killed-after-the-effect-without-keys failed:']);
      expect(atFirst).toContain('SAGA-DOUBLE');
      expect(right).toMatch(/^ +[5-9]\d of \d\d cases judged/m);
      expect(right).toMatch(/^held: (\d+) of \1 required checks held$/m);
    } finally {
      for (const name of Object.keys(env)) delete process.env[name];
      await stop();
    }
  },
);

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
