/** Hooks get the same test, whether a command line, the options of a test or an effects file describes them. */
import { execSync } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type ConformanceOptions, runConformance } from '../../../../index.ts';
import { folder } from '../../../bin/folder.ts';
import { shareOf } from '../shares.ts';

const LANGUAGES = ['go', 'java', 'python', 'typescript'];

function project() {
  const own = folder();
  onTestFinished(own.remove);
  const fileWith = (members: object): string =>
    `hooks:${own.written('hooks.json', JSON.stringify({ format: 'composite-finality/effects', version: 3, ...members }))}`;
  return { ...own, fileWith };
}

async function outcomeOf(target: string, options: ConformanceOptions) {
  const { exitCode, result, text } = await runConformance('hooks', target, options);
  const cases = result.cases.map(({ id, verdict, kept, failed }) => ({ id, verdict, kept: kept.toSorted(), failed }));
  return { text, outcome: { exitCode, cases, profile: result.profile, gaps: result.unseen } };
}

test.each(LANGUAGES)('the starter in %s gets the same checks as a command and through a file', async (language) => {
  const { finality, path, fileWith } = project();
  const { out, err } = finality(['init', 'hooks', language]);
  const [, ...commands] = `${out}${err}`.trim().split('\n');
  for (const build of commands.filter((line) => !line.includes('finality'))) execSync(build, { cwd: path });
  /** The folder has no packages of its own. */
  const run = commands.at(-1)?.replace(/.*hooks:|"/g, '');
  const options = { cases: shareOf(LANGUAGES.indexOf(language), LANGUAGES.length) };
  const asCommand = await outcomeOf(`hooks:cd ${path} && exec ${run}`, options);
  const throughFile = await outcomeOf(fileWith({ services: { hooks: { run } } }), options);
  expect(asCommand.outcome.exitCode, asCommand.text).toBe(0);
  expect(throughFile.outcome, throughFile.text).toEqual(asCommand.outcome);
});

test('the commands of a file get the URLs of the options, and none of the secrets', async () => {
  vi.stubEnv('LIVE_KEY', 'sk_live_1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { path, fileWith } = project();
  const note = (name: string) => `echo "${name} $DATABASE_URL $CACHE_URL key=$LIVE_KEY" >> seen`;
  const services = { hooks: { run: `${note('hooks')}; exit 1` }, cache: { kind: 'redis' } };
  await runConformance('hooks', fileWith({ services, setup: note('setup') }), { cases: ['hooks-plain'] });
  const [ofSetup, ofHooks] = execSync('cat seen', { cwd: path, encoding: 'utf8' }).split('\n');
  expect([ofSetup, ofHooks]).toEqual([
    expect.stringMatching(/^setup (redis:\S+) \1 key=$/),
    expect.stringMatching(/^hooks (redis:\S+) \1 key=$/),
  ]);
  /** Only the hooks go through the relay. */
  expect(ofSetup?.split(' ')[1]).not.toBe(ofHooks?.split(' ')[1]);
});
