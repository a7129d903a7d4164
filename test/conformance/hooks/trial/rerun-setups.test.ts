/** The replicas are blamed only if a case fails twice with two processes, and passes twice with one. */
import { expect, test } from 'vitest';
import { type CaseRunSetup, PLAIN_RUN_SETUP } from '../../../../conformance/hooks/fixture/case-run-setup.ts';
import { runSetupAfterPass, runSetupAfterTrouble } from '../../../../conformance/hooks/trial/rerun-setups.ts';

const ATTEMPT = { hook: 'post', rows: ['rival-copy'], kind: 'statement', label: 'COMMIT', nth: 1 } as const;

/** `fails` has the outcome of each play. Returns the plays, as "2 all" for two processes and all attempts. */
function playsOf(fails: (play: CaseRunSetup, number: number) => boolean): readonly string[] {
  const plays: string[] = [];
  for (let play: CaseRunSetup | undefined = { ...PLAIN_RUN_SETUP, isOneProcess: false }; play !== undefined;) {
    plays.push(`${play.isOneProcess ? 1 : 2} ${play.onlyAttempt === undefined ? 'all' : 'one'}`);
    const hasFailed = fails(play, plays.length);
    if (hasFailed && play.isOneProcess) break;
    const changes: Partial<CaseRunSetup> | undefined = hasFailed
      ? runSetupAfterTrouble(play, ATTEMPT)
      : runSetupAfterPass(play);
    play = changes && { ...play, ...changes };
  }
  return plays;
}

test.each<[string, Parameters<typeof playsOf>[0], string[]]>([
  ['a right program', () => false, ['2 all']],
  ['a bug of every process', () => true, ['2 all', '1 one']],
  ['a mutex', (play) => !play.isOneProcess, ['2 all', '1 one', '2 one', '1 all']],
  ['a bug that shows once by luck', (_, number) => number === 1, ['2 all', '1 one', '2 one', '2 all']],
  [
    'a mutex whose bug needs earlier attempts',
    (play) => !play.isOneProcess && !play.onlyAttempt,
    ['2 all', '1 one', '2 one', '2 all', '1 all'],
  ],
])('the plays of %s', (_, fails, plays) => {
  expect(playsOf(fails)).toEqual(plays);
});
