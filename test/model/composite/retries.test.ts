/**
 * What a coordinator sends again is the same act: in every state of a child a retry does what the first one would (CEF-DIG-23,
 * PY-04a). And the behaviours that break this, or forget what was done, as the field shows them.
 */
import { describe, expect, test } from 'vitest';
import { childMachine } from '../../../model/composite/variants/child.ts';
import { legMachine } from '../../../model/composite/variants/leg.ts';
import { MachineTable } from '../../../model/machine/table.ts';
import { rulesOfDraft, Walk } from '../walk.ts';

const PREPARE = { type: 'PREPARE', verification: 'ok', act: 'accepted', presented: 'bound' } as const;
const COMMIT = { type: 'DECISION', value: 'COMMIT', evidence: true } as const;
const COMPENSATE = { type: 'COMPENSATE', attempt: 1, act: 'accepted' } as const;
const ATTEMPT = { type: 'ATTEMPT', act: 'accepted' } as const;
const again = <Event extends object>(event: Event) => ({ ...event, retry: true }) as const;

test.each(['reference', 'published', 'reference+profile=mitigation_cdl', 'reference+profile=mitigation_nocdl'])(
  'a retry and its first one are the same in every state (%s)',
  (draft) => {
    const table = new MachineTable(childMachine(rulesOfDraft(draft)));
    table.computeAllRows();
    const retries = table.events.flatMap((event, index) => {
      const { retry, ...first } = event as typeof event & { readonly retry?: true };
      return retry === true ? [[table.event(first), index] as const] : [];
    });
    expect(retries).toHaveLength(6);
    for (const [state, key] of table.keys.entries()) {
      for (const [first, retry] of retries) {
        const [a, b] = [table.row(state, first), table.row(state, retry)];
        expect([table.next[b], table.outputs[b]], key).toEqual([table.next[a], table.outputs[a]]);
      }
    }
  },
);

function posted(draft: string): Walk {
  const child = new Walk(childMachine(rulesOfDraft(draft)));
  child.take(PREPARE);
  child.take({ type: 'READ.EMPTY' });
  child.take(again(PREPARE));
  child.take(COMMIT);
  child.take({ type: 'READ.COMMIT' });
  expect(child.state).toBe('EFFECTUATED');
  return child;
}

describe('PY-04a: a sink that takes a retry for a new act', () => {
  test('reserves again, and posts again when the commit is told again', () => {
    const child = posted('reference+PY-04a');
    expect(child.take(again(COMMIT))).toEqual(['posted', 'child.receipt EFFECTUATED', 'send REPORT EFFECTUATED']);
    expect(child.take(again(COMMIT))).toEqual(['child.receipt EFFECTUATED', 'send REPORT EFFECTUATED']);
  });

  test('is not caught by what the network repeats to the last byte', () => {
    const child = posted('reference+PY-04a');
    expect(child.take(COMMIT)).toEqual(['child.receipt EFFECTUATED', 'send REPORT EFFECTUATED']);
  });

  test("posts an attempt again, and reverses again for a repeated C'", () => {
    const child = new Walk(childMachine(rulesOfDraft('reference+PY-04a')));
    expect(child.take(ATTEMPT)).toContain('posted');
    expect(child.take(again(ATTEMPT))).toContain('posted');
    expect(child.take(COMPENSATE)).toContain('compensation.posted 1 fresh');
    expect(child.take(again(COMPENSATE))).toContain('compensation.posted 1 fresh');
  });
});

test('AC-13a: a child that has evicted its effect answers as if it had never heard of the act', () => {
  expect(posted('reference+AC-13a').take(again(COMMIT))).toEqual([
    'child.receipt NEVER_PREPARED',
    'send REPORT NEVER_PREPARED',
  ]);
});

describe('a committed child that answers NEVER_PREPARED', () => {
  const stateAfter = (draft: string) => {
    const leg = new Walk(legMachine(rulesOfDraft(draft)));
    leg.take({ type: 'DRIVE.COMMIT' });
    leg.take({ type: 'REPORT', state: 'NEVER_PREPARED' });
    return leg.state;
  };
  test('is told again', () => {
    expect(stateAfter('reference')).toBe('COMMITTING');
    expect(stateAfter('reference+profile=mitigation_cdl')).toBe('COMMITTING');
  });
  test('AC-13b: is presumed to have posted', () => {
    expect(stateAfter('reference+AC-13b')).toBe('EFFECTUATED');
  });
});
