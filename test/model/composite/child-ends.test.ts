/** The ends of a child sink: an attempt without a promise, a legal stop, and what follows a post. */
import { describe, expect, test } from 'vitest';
import type { ChildEvent } from '../../../model/composite/child-events.ts';
import { childMachine } from '../../../model/composite/variants/child.ts';
import { rulesOfDraft, Walk } from '../walk.ts';

/** An event without parameters is given by its type. */
type History = readonly (ChildEvent | string)[];

const REFERENCE = childMachine(rulesOfDraft('reference'));

function walked(history: History): { readonly child: Walk; readonly outputs: readonly string[] | undefined } {
  const child = new Walk(REFERENCE);
  const outputs = history.map((event) => child.take(typeof event === 'string' ? { type: event } : event)).at(-1);
  return { child, outputs };
}

const reactionTo = (history: History) => walked(history).outputs;

const PREPARE = { type: 'PREPARE', verification: 'ok', act: 'accepted', presented: 'bound' } as const;
const COMMIT = { type: 'DECISION', value: 'COMMIT', evidence: true } as const;
const ATTEMPT = { type: 'ATTEMPT', act: 'accepted' } as const;

const PREPARED: History = [PREPARE, 'READ.EMPTY'];
const POSTED: History = [...PREPARED, COMMIT, 'READ.COMMIT'];
const STOPPED: History = [...PREPARED, 'STOP', COMMIT, 'READ.COMMIT'];
const REFUSED: History = [{ ...ATTEMPT, act: 'refused' }];

const ENDS_TIMERS = ['stop reservation', 'stop provider'];
const reports = (state: string) => [`child.receipt ${state}`, `send REPORT ${state}`];

describe('AMB-10: an attempt without a promise', () => {
  test('The child posts at once, and answers a repeat without posting again.', () => {
    expect(reactionTo([ATTEMPT])).toEqual([...ENDS_TIMERS, 'posted', ...reports('EFFECTUATED')]);
    expect(reactionTo([ATTEMPT, ATTEMPT])).toEqual(reports('EFFECTUATED'));
  });

  test('A refusal burns the handle, and a later attempt or decision gets the same answer.', () => {
    expect(reactionTo(REFUSED)).toEqual(['rejected ACT_REFUSED (burned)', ...reports('REJECTED')]);
    expect(reactionTo([...REFUSED, ATTEMPT])).toEqual(reports('REJECTED'));
    expect(reactionTo([...REFUSED, COMMIT])).toEqual(reports('REJECTED'));
  });
});

describe('AMB-17: a legal stop', () => {
  test('The child says nothing until it has read COMMIT, and then reports that it cannot post.', () => {
    expect(reactionTo([...PREPARED, 'STOP'])).toEqual([]);
    expect(reactionTo(STOPPED)).toEqual([...ENDS_TIMERS, 'cannot.post', ...reports('CANNOT_POST')]);
  });

  test('That report is final, even after a crash, and the handle is burned.', () => {
    expect(reactionTo([...STOPPED, 'CRASH', 'RESTART', COMMIT])).toEqual(reports('CANNOT_POST'));
    expect(reactionTo([...STOPPED, PREPARE])).toEqual(['rejected EF-040 (burned)', 'send VOTE REJECTED EF-040']);
  });
});

test.each<[string, History]>([
  ['EFFECTUATED', ['READ.COMMIT']],
  ['RELEASED', ['STOP', 'READ.ABORT']],
  ['CANNOT_POST', ['STOP', 'READ.COMMIT']],
])('In %s nothing is remembered of the promise, so that the way to an end makes no further state.', (_, end) => {
  expect(walked([...PREPARED, 'TIMER.reservation', ...end]).child.context).toEqual(walked([]).child.context);
});

test('CEF-CMP-03: An undo through the consumed handle is refused.', () => {
  expect(reactionTo([...POSTED, 'UNDO'])).toEqual(['undo.refused']);
});

describe.each([1, 2] as const)('attempt %i of a compensation', (attempt) => {
  const accepted = { type: 'COMPENSATE', attempt, act: 'accepted' } as const;
  const refused = { ...accepted, act: 'refused' } as const;
  const answers = (outcome: string) => [
    `compensation.answered ${attempt} ${outcome}`,
    `send COMPENSATION ${attempt} ${outcome}`,
  ];
  const REVERSES = [`compensation.posted ${attempt} fresh`, ...answers('EFFECTUATED')];

  test('CEF-CMP-04: It is rejected by a child that has no effect to undo.', () => {
    for (const history of [[], PREPARED, STOPPED])
      expect(reactionTo([...history, accepted])).toEqual(answers('REJECTED'));
  });

  test('CEF-DIG-23: It takes effect once, and every repeat gets the same answer.', () => {
    expect(reactionTo([...POSTED, accepted])).toEqual(REVERSES);
    for (const repeat of [accepted, refused])
      expect(reactionTo([...POSTED, accepted, repeat])).toEqual(answers('EFFECTUATED'));
  });

  test('CEF-DIG-23: Once it is refused, it stays refused.', () => {
    expect(reactionTo([...POSTED, refused])).toEqual(answers('REJECTED'));
    expect(reactionTo([...POSTED, refused, accepted])).toEqual(answers('REJECTED'));
  });

  test('CEF-CMP-02: It has a handle of its own, so the refusal of the other attempt does not bind it.', () => {
    expect(reactionTo([...POSTED, { ...refused, attempt: attempt === 1 ? 2 : 1 }, accepted])).toEqual(REVERSES);
  });
});
