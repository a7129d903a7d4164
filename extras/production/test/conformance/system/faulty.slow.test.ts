/** Each check of a system notices a running sink or log that breaks it. */
import { afterEach, expect, test } from 'vitest';
import { runConformance } from '../../../../../runs/library/conformance.ts';
import { fullTest, sample } from '../../../../../test/level.ts';
import { expectCaught, scheduleFile, systemWith, type Wrong } from './faulty-systems.ts';
import { leftRunning } from './systems.ts';

afterEach(() => expect(leftRunning()).toEqual([]));

const WRONG: readonly Wrong[] = [
  ['postsAtPrepare', 'hotel', 'act-closes', 'CEF-THM-I1', null],
  ['postsTwice', 'hotel', 'act-closes', 'CEF-DIG-23', null],
  ['postsAnotherAct', 'hotel', 'act-closes', 'SYSTEM-EFFECT', 'effect-differs'],
  ['overlooksMember', 'hotel', 'act-altered', 'CEF-PRE-03', 'altered-act-promised'],
  ['hasNoTimer', 'hotel', 'coordinator-dies-before-commit', 'CEF-THM-T2', 'never-asks-log'],
  ['refusesAndKeeps', 'hotel', 'act-closes', 'CEF-PRE-05 SYSTEM-PROGRESS', 'stray-reservation'],
  ['forgetfulLog', 'log', 'act-closes', 'CEF-THM-A1', null],
  ['namesAnotherLog', 'hotel', 'act-closes', 'SYSTEM-LOG', 'names-another-log'],
  ['oneCallAtATime', 'hotel', 'dozens-of-calls-hang', 'SYSTEM-PROGRESS', 'behind-hanging'],
];

test.each(sample(WRONG, 7))('%s as the %s fails %s: %s', expectCaught);

fullTest('a schedule that alters the act of an unknown sink is no pass', async () => {
  const schedule = scheduleFile({ composites: [{ n: 1, altered: 'hotle' }] }, []);
  const { exitCode, text } = await runConformance('system', systemWith({}), { schedule });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([
    3,
    expect.stringContaining('the nearest known name is "hotel"'),
  ]);
});
