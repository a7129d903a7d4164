/** Which failed statement a report blames for a prepared transaction that is left in doubt. */
import { expect, test } from 'vitest';
import { whyBranchesDiffer } from '../../../../extras/effects/advice/branches.ts';
import type { FailureContext } from '../../../../extras/effects/advice/failure-context.ts';
import type { RunHistory } from '../../../../extras/effects/history/history.ts';

/** Each word is a step with its branch, as in `commit:a`, and then its store unless that is `db`. With `!`, the server responds with an error. */
function reasonFor(words: string): string | undefined {
  const calls = words.split(' ').map((word, index) => {
    const [, step, id, to = 'db', hasError] = /^(\w+):(\w+)(?:@(\w+))?(!)?$/.exec(word) ?? [];
    const kind = hasError ? 'error' : 'ok';
    const access = { kind: 'commit', branch: { id, step } };
    return { type: 'call', at: index, to, label: `${step} ?`, reply: kind, fault: null, access, response: { kind } };
  });
  const failure = { finding: {}, calls, name: String, originOf: String, describe: String };
  const history = { events: calls, hasPreparedTransaction: true } as unknown as RunHistory;
  return whyBranchesDiffer(failure as unknown as FailureContext, history)?.reason.code;
}

test.each([
  ['a name that no branch has', 'prepare:a commit:typo!', 'left/misnamed-branch'],
  ['a name that only a later branch has', 'prepare:a rollback:b! prepare:b commit:b', 'left/misnamed-branch'],
  ['the branch itself', 'prepare:a commit:a!', 'left/decision-failed'],
  ['another branch that is decided already', 'prepare:a prepare:b commit:a commit:a!', 'left/prepared'],
  ['a branch at another store that was never prepared', 'prepare:a rollback:b@other!', 'left/prepared'],
  ['the branch itself, after a like error', 'prepare:a commit:old! commit:a!', 'left/decision-failed'],
])('a failed decision of %s', (_, words, reason) => {
  expect(reasonFor(words)).toBe(reason);
});
