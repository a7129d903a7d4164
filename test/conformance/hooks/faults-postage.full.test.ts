/** Replays each fault of `test/corpus/hooks/postage` by its recorded case, and checks where its report points. Only the search runs the right service. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { inCorpus } from '../../corpus.ts';
import { KNOWN } from '../../known.ts';
import { searchTest } from '../../search.ts';
import { warningsIn } from './run.ts';

const BATCH = 'hooks/postage';
const RIGHT_DESIGN_MS = 1_800_000;
const read = (file: string) => readFileSync(inCorpus(`${BATCH}/${file}`), 'utf8');
const caughtBy: Record<string, string> = JSON.parse(read('caught-by.json'));
const bugs: { name: string; function: string }[] = JSON.parse(read('plan.json')).bugs;
const suite = await import(inCorpus(`${BATCH}/suite.mjs`));

/** Only the vendor can say whether production runs two processes, and whether old payments may be forgotten. */
const WARNINGS: Record<string, string> = {
  'order-lock-in-process': 'needs-one-replica',
  'lookup-caches-absence': 'needs-one-replica',
  'lookup-skips-archive': 'forgets-keys',
};
/** The function with this mistake sends no statement, so the report points at the write of its result. */
const MARKED_ELSEWHERE: Record<string, string> = { 'both-shares-rounded': 'addEarning' };

afterEach(() => vi.unstubAllEnvs());

function testProgram(bug: string, options: ConformanceOptions = {}) {
  vi.stubEnv('BUG', bug);
  return runConformance('hooks', suite.target, { ...suite.options, ...options });
}

/** Returns the functions of the service that the part `Code` of a report names. */
function functionsIn(report: string) {
  const lines = read('service.mjs').split('\n');
  const places = /^ +Code .*/m.exec(report)?.[0].matchAll(/service\.mjs:(\d+)/g) ?? [];
  const functionAt = (line: number) => lines.slice(0, line).findLast((text) => /^(async )?function /.test(text));
  return [...places].map(([, line]) => /function (\w+)/.exec(functionAt(Number(line)) ?? '')?.[1]);
}

for (const { name, function: withMistake } of bugs)
  test(`${BATCH}/${name} is caught by ${caughtBy[name]}`, KNOWN, async () => {
    const { exitCode, result, text } = await testProgram(name, { cases: [caughtBy[name] ?? ''] });
    if (name in WARNINGS) return expect([exitCode, warningsIn(result)], text).toEqual([2, [WARNINGS[name]]]);
    expect(exitCode, text).toBe(1);
    expect(functionsIn(text), text).toContain(MARKED_ELSEWHERE[name] ?? withMistake);
  });

test('the statements of a top-up that a history needs are named so', async () => {
  const steps = [
    { do: 'top up', account: 'a1' },
    { do: 'reserve', order: 'o1' },
    { do: 'post', order: 'o1' },
  ];
  const history = { accounts: { a1: 1_000 }, orders: { o1: { account: 'a1', amount: 1_020, seconds: 3_659 } }, steps };
  const { text } = await testProgram('both-shares-rounded', {
    schedule: { scenario: { history }, steps: [] },
    verbose: true,
  });
  expect(text, text).toMatch(/top-up .*INSERT INTO balances/);
});

searchTest(
  `the right service of ${BATCH} passes the default run`,
  async () => {
    const { ok, text } = await testProgram('');
    expect(ok, text).toBe(true);
  },
  RIGHT_DESIGN_MS,
);
