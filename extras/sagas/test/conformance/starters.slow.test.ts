/** The starters that `finality init saga` writes, as processes that are really killed, and over each transport. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { CASES } from '../../../../extras/sagas/conformance/cases/index.ts';
import { freePort } from '../../../../test/free-port.ts';
import { fullTest } from '../../../../test/level.ts';
import { sagaSuiteOn } from './suite.ts';

const starter = (name: string) => fileURLToPath(new URL(`../../../../starters/${name}`, import.meta.url));

/** Each start costs a third of a second. */
const SOME = [
  'late-request-without-keys',
  'step-refused',
  'hold-unreadable',
  'killed-while-undoing',
  'journal-after-a-crash',
];

fullTest('the Python starter passes every case that applies', async () => {
  const { cases } = await sagaSuiteOn(`stdio:python3 ${starter('saga.py')}`, { jobs: 4 });
  const others = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(others.map(({ id, verdict }) => [id, verdict])).toEqual(
    CASES.filter(({ needs }) => needs === 'decisions' || needs === 'virtualClock').map(({ id, needs }) => [
      id,
      { verdict: 'not applicable', why: `it has no capability ${needs}` },
    ]),
  );
});

test.each([
  ['Python', `python3 ${starter('saga.py')}`],
  ['TypeScript', `${process.execPath} ${starter('saga.ts')}`],
])('the %s starter passes some cases of each kind', async (_, command) => {
  const { cases } = await sagaSuiteOn(`stdio:${command}`, { only: SOME, jobs: 2 });
  expect(cases.map(({ id, verdict }) => [id, verdict.verdict])).toEqual(SOME.map((id) => [id, 'passed']));
});

const front = fileURLToPath(new URL('front.mjs', import.meta.url));

fullTest('as a module and behind a URL it gives the same verdicts', async () => {
  const port = await freePort();
  const start = `exec ${process.execPath} ${front} ${port}`;
  /** The start command is in a process group of its own, which is killed as well. */
  const commands = { start, kill: 'true' };
  for (const [name, given] of [[`module:${front}`], [`http://127.0.0.1:${port}/`, commands]] as const) {
    const { cases } = await sagaSuiteOn(name, { only: SOME, jobs: 2 }, given);
    expect(cases.map(({ id, verdict }) => [id, verdict.verdict])).toEqual(SOME.map((id) => [id, 'passed']));
  }
});
