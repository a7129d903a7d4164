/** The guide for CI as it is printed, in an empty project with the packed package and real vitest. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { packInto } from './packed.ts';
import { blocksOf, missingFrom, runBlocks } from './page-commands.ts';

const home = mkdtempSync(join(tmpdir(), 'finality-ci-guide-'));
const project = join(home, 'project');
const blocks = blocksOf('docs/guides/ci.md');
const inherited = Object.entries(process.env).filter(([name]) => !/^(VITEST|npm_config_local_prefix)/.test(name));
const env: NodeJS.ProcessEnv = {
  NODE_EXTRA_CA_CERTS: process.env.CERTIFICATES_FOR_NPM,
  ...Object.fromEntries(inherited),
  NO_COLOR: '1',
  npm_config_prefer_offline: 'true',
};

beforeAll(() => {
  env.FINALITY_PACKAGE = packInto(home);
  mkdirSync(project);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

test('its commands print what it shows', () => {
  const { ran } = runBlocks(blocks, () => false, { path: project, env });
  expect(ran.length).toBeGreaterThan(5);
  for (const { commands, code, output, shown } of ran)
    expect([code, missingFrom({ output, shown })], `${commands}\n${output}`).toEqual([0, []]);
});

/** Runs the script of the recipe after `before`. The packages are installed already. */
function gitLabJob(id: string, before: string) {
  const recipe = readFileSync(new URL('../examples/ci/gitlab-ci.yml', import.meta.url), 'utf8');
  const { variables, script } = parse(recipe.replaceAll('$CI_PROJECT_DIR', project)).finality;
  const ofJob = { GITLAB_CI: 'true', CI_PIPELINE_ID: id, CI_JOB_ID: id, CI_PROJECT_DIR: project };
  const lines = [before, 'rm -f finality.md', ...script.filter((line: string) => line !== 'npm ci')].join('\n');
  const { status } = spawnSync('bash', ['-e', '-c', lines], { cwd: project, env: { ...env, ...ofJob, ...variables } });
  return { code: status, summary: readFileSync(join(project, 'finality.md'), 'utf8') };
}

test('the recipe for GitLab is red for a bug, with a summary, and green once the baseline accepts the bug', () => {
  const red = gitLabJob('1', "sed -i '/if (!hold) run/d' hooks.ts");
  expect(red).toEqual({ code: 1, summary: expect.stringContaining('is violated') });
  const accept = blocks.find(({ text }) => text.includes('--update-baseline'))?.text ?? '';
  const green = gitLabJob('2', `CI_PIPELINE_ID=1 CI_JOB_ID=1 ${accept}`);
  expect(green).toEqual({ code: 0, summary: expect.stringContaining('accepted by the baseline') });
});
