/** Which histories of XA have a transaction that took effect at only some of its branches. */
import { expect, test } from 'vitest';
import type { Event } from '../../../../conformance/harness/events/events.ts';
import { branchAttemptsIn, splitOfXaIn } from '../../../../extras/effects/history/branches.ts';

/**
 * Each word is `kill`, or a step with its branch, as in `commit:a`. `write` changes a row, and `read` none. The branches `a` and `b` are
 * of one transaction, and `b2` does the work of `b` again. `c` is of another transaction. With `!`, the step does not reach the server.
 */
const eventsOf = (words: string): Event[] =>
  words.split(' ').map((word) => {
    if (word === 'kill') return { type: 'note', kind: 'crash', party: 'program', text: 'is killed' };
    const [, step = '', id = '', isLost] = /^(\w+):(\w+)(!)?$/.exec(word) ?? [];
    const isWork = step === 'write' || step === 'read';
    const branch = isWork ? undefined : { id, step, transaction: id === 'c' ? 'other' : 'own' };
    return {
      type: 'call',
      label: `${step} ${id[0]}`,
      fault: isLost ? 'request-lost' : null,
      access: { kind: isWork ? 'write' : 'commit', connection: id, branch },
      response: isLost ? undefined : { kind: 'ok', text: 'OK', rowCount: Number(step === 'write') },
    } as unknown as Event;
  });

const BOTH = 'start:a write:a start:b write:b';

test.each([
  ['a recovery rolls back after a commit', `${BOTH} prepare:a prepare:b commit:a kill rollback:b`],
  ['a recovery commits although a branch was never prepared', `${BOTH} prepare:a kill commit:a`],
  ['both are committed in one phase', `${BOTH} commit:a kill`],
  ['two branches send the same statement', 'start:b write:b start:b2 write:b2 commit:b2 kill'],
  ['a failed prepare is ignored', `${BOTH} prepare:a prepare:b! commit:a`],
  ['a retry under the same xids mends it', `${BOTH} commit:a kill ${BOTH} commit:a commit:b`],
])('there is a split if %s', (_, words) => {
  expect(splitOfXaIn(eventsOf(words))?.rolledBack.start.label).toBe('start b');
});

test.each([
  ['both commit', `${BOTH} prepare:a prepare:b commit:a kill commit:b`],
  ['both roll back, and a retry has the same xids', `${BOTH} prepare:a kill rollback:a ${BOTH} commit:a commit:b`],
  ['the branch that commits has only read', 'start:a read:a start:b write:b commit:a prepare:b kill rollback:b'],
  ['the branch that rolls back has only read', 'start:a write:a start:b read:b prepare:a commit:a rollback:b'],
  ['a branch is done again in time', `${BOTH} prepare:a prepare:b! start:b2 write:b2 prepare:b2 commit:a commit:b2`],
  ['they are of two transactions', 'start:a write:a start:c write:c commit:a rollback:c'],
])('there is none if %s', (_, words) => {
  expect(splitOfXaIn(eventsOf(words))).toBeUndefined();
});

test('a branch whose commit is lost is in doubt', () => {
  const fates = branchAttemptsIn(eventsOf(`${BOTH} prepare:a prepare:b commit:a commit:b!`));
  expect(fates.map(({ outcome }) => outcome)).toEqual(['committed', 'in doubt']);
});
