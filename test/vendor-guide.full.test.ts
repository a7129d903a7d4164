/** The vendor's guide as it is printed, in an empty project with the packed package, real vitest, and the step "Run" of the action. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { packInto } from './packed.ts';
import { blocksOf, missingFrom, runBlocks } from './page-commands.ts';
import { Postgres, serverFolder } from './postgres.ts';
import { harmOf } from './sentences.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const home = mkdtempSync(join(tmpdir(), 'finality-guide-'));
const project = join(home, 'project');
const blocks = ['docs/guides/vendor.md', 'docs/guides/your-store.md'].flatMap((page) => blocksOf(page));
const inherited = Object.entries(process.env).filter(([name]) => !/^(VITEST|npm_config_local_prefix)/.test(name));
const env: NodeJS.ProcessEnv = { ...Object.fromEntries(inherited), NO_COLOR: '1', npm_config_prefer_offline: 'true' };

beforeAll(() => {
  env.FINALITY_PACKAGE = packInto(home);
  mkdirSync(project);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

function shell(script: string, more: NodeJS.ProcessEnv = {}) {
  const PATH = `${join(project, 'node_modules/.bin')}${delimiter}${env.PATH}`;
  const options = {
    cwd: project,
    env: { ...env, PATH, GITHUB_WORKSPACE: project, ...more },
    encoding: 'utf8',
  } as const;
  const { status, stdout, stderr } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script], options);
  return { code: status, out: `${stdout}${stderr}` };
}

function action(filter = '') {
  const { steps } = parse(readFileSync(join(root, 'action.yml'), 'utf8')).runs;
  const [{ with: inputs }] = parse(blocks.find(({ info }) => info === 'yaml')?.text ?? '');
  const summary = join(home, 'summary');
  writeFileSync(summary, '');
  const ended = shell(steps.find(({ id }: { id: string }) => id === 'run').run, {
    FINALITY_RUN: `${inputs.run} ${filter}`,
    FINALITY_RUN_LINES: join(root, 'scripts/action/run-lines.sh'),
    FINALITY_POLICY: inputs.policy,
    FINALITY_BASELINE: 'finality-baseline.json',
    FINALITY_CI: 'none',
    GITHUB_STEP_SUMMARY: summary,
    GITHUB_OUTPUT: join(home, 'output'),
    RUNNER_TEMP: home,
    PAGE: 'page.html',
  });
  return { ...ended, summary: readFileSync(summary, 'utf8') };
}

/** A bug for the tests after the page's own commands. */
const REFUSE_A_REPEATED_POST = `sed -i "/^    post: atomic/a if (holdOf(key)?.state === 'posted') return 'refused';" hooks.ts`;

/** A warning is read only if the output of a fresh starter is short. */
function expectShort(output: string) {
  const gaps = output.match(/Not tested.*/g) ?? [];
  expect(gaps.length, output).toBeGreaterThan(0);
  expect(gaps).toEqual([...new Set(gaps)]);
  expect(gaps.join(' ').split(' ').length, output).toBeLessThanOrEqual(100);
  expect(Number(/(\d+) skipped/.exec(output)?.[1]), output).toBeLessThanOrEqual(6);
}

test('its commands print what it shows, and the run of the fresh starter is short', async () => {
  const postgres = await Postgres.start(serverFolder() ?? expect.unreachable('PostgreSQL is not installed'));
  onTestFinished(() => postgres.stop());
  const withServers = {
    NODE_EXTRA_CA_CERTS: env.CERTIFICATES_FOR_NPM,
    ...env,
    DATABASE_URL: await postgres.create('wallet'),
  };
  const { ran } = runBlocks(blocks, undefined, { path: project, env: withServers });
  expect(ran).toHaveLength(10);
  for (const { commands, code, output, shown } of ran)
    expect([code, missingFrom({ output, shown })], `${commands}\n${output}`).toEqual([0, []]);
  expectShort(ran.find(({ commands }) => commands.trim() === 'npx vitest run')?.output ?? '');
});

test("the wallet's test leads to an HTML report of its race", () => {
  const path = join(home, 'wallet');
  mkdirSync(path);
  const install = blocks.find(({ info }) => info === 'sh') ?? expect.unreachable();
  const ofWallet = blocksOf('docs/guides/your-store.md');
  const upToReport = ofWallet.slice(0, ofWallet.findIndex(({ text }) => text.includes('finality report')) + 1);
  const withNpm = { NODE_EXTRA_CA_CERTS: env.CERTIFICATES_FOR_NPM, ...env };
  const { ran } = runBlocks([install, ...upToReport], undefined, { path, env: withNpm });
  for (const { commands, code, output, shown } of ran)
    expect([code, missingFrom({ output, shown })], `${commands}\n${output}`).toEqual([0, []]);
  const page = readFileSync(join(path, 'report.html'), 'utf8');
  expect(page).toMatch(/<h1>.*Violated/);
  expect(page).toContain('leaves a wrong balance');
  expect(page).toMatch(/&gt; 40 \| .*UPDATE accounts SET available/);
  expect(page.match(/<td class="call"><b>.*?reserve\(key-\d+\)/g)?.length).toBeGreaterThanOrEqual(2);
});

test("the README's hooks fail as it shows, and pass after its repair", () => {
  const path = join(project, 'readme');
  mkdirSync(path);
  onTestFinished(() => rmSync(path, { recursive: true }));
  writeFileSync(join(path, 'package.json'), '{ "type": "module" }');
  const wholeSuite = { info: 'sh', text: 'npx vitest run\n', follows: false };
  const isOther = (commands: string) => !commands.startsWith('npx vitest');
  const [failing, repaired] = runBlocks([...blocksOf('README.md'), wholeSuite], isOther, { path, env }).ran;
  expect(failing?.shown).toContain('HOOK-RELEASE');
  expect(failing && missingFrom(failing), failing?.output).toEqual([]);
  expect(repaired?.output).toMatch(/Tests +\d+ passed \| \d+ skipped/);
});

test('its files pass tsc --strict', () => {
  /** The tests below have no server. */
  onTestFinished(() => rmSync(join(project, 'wallet.test.ts')));
  const flags = `--strict --noEmit --skipLibCheck --module preserve --types node --typeRoots '${root}node_modules/@types'`;
  expect(shell(`'${root}node_modules/.bin/tsc' ${flags} *.ts`)).toEqual({ code: 0, out: '' });
});

test('node:test runs the same hooks', () => {
  shell(REFUSE_A_REPEATED_POST);
  const text = `import { describe, it } from 'node:test';
    import { describeConformance } from 'composite-finality';
    const cases = ['hooks-overtaking', 'hooks-repeats', 'hooks-reverse'];
    describeConformance('hooks', 'hooks:module:hooks.ts', { describe, it, cases });`;
  writeFileSync(join(project, 'suite.mjs'), text);
  expect(shell('node --test --test-reporter=tap suite.mjs').out).toMatch(
    /A repeated post.*# pass 2\n# fail 1\n.*# skipped 1/s,
  );
});

test('the action is green with the known bug in its baseline', () => {
  const accepted = shell(`rm -rf .finality
    vitest run || true
    finality gate .finality/runs --policy finality-policy.json --baseline finality-baseline.json --update-baseline \\
      --reason "post refuses a repeat" --owner payments --expires 2099-01-31`);
  expect(accepted.code, accepted.out).toBe(0);
  const { code, out, summary } = action();
  expect(code, out).toBe(0);
  expect(summary).toContain('accepted by the baseline');
});

test('the action is red for a suite that was filtered', () => {
  const { code, out } = action('-t hooks-plain');
  expect([code, out]).toEqual([2, expect.stringContaining('must run all its tests')]);
});

test('the action is red for a new bug, and its summary begins with an explanation', () => {
  shell("sed -i '/if (!hold) run/d' hooks.ts");
  const { code, out, summary } = action();
  expect(code, out).toBe(1);
  expect(out).not.toContain('a line of run failed');
  expect(summary).toMatch(/^(###? .*violated.*\n\n)+#### .* \(HOOK-/);
  const harm = RegExp(harmOf('hooks/overtaken', { hook: 'release' }), 'g');
  expect(summary.match(harm)).toHaveLength(1);
  expect(shell('finality report .finality/runs --format sarif').out.match(harm)).toHaveLength(1);
});
