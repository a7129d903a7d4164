/** What a draft changes in its machines, and whether a run met any of it. */
import { expect, test } from 'vitest';
import {
  baselineDraftOf,
  changedTransitions,
  isAnyChangeExercised,
  warningIfChangeUnexercised,
} from '../../../model/composite/changed-transitions.ts';
import { parseDraft, REFERENCE } from '../../../model/composite/draft.ts';
import { machineOf } from '../../../model/composite/machines.ts';
import { MachineTable } from '../../../model/machine/table.ts';

function draftNamed(name: string) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  return draft.value;
}
const TIMER_RELEASES = draftNamed('reference+M-17');
const changes = changedTransitions(TIMER_RELEASES, REFERENCE);

test('a mutation changes the transitions of its rule, and the reference starts from nothing', () => {
  expect(baselineDraftOf(TIMER_RELEASES)).toEqual(REFERENCE);
  expect(baselineDraftOf(REFERENCE)).toBeUndefined();
  expect(changedTransitions(REFERENCE, REFERENCE)).toEqual([]);
  expect(new Set(changes.map(({ machine, event }) => `${machine} ${event}`))).toEqual(
    new Set(['child TIMER.reservation']),
  );
});

test('a change has an effect once its event has come up in its state, and until then its author is told what it is', () => {
  const child = new MachineTable(machineOf(TIMER_RELEASES, 'child'));
  child.computeAllRows();
  const [first] = changes;
  if (first === undefined) throw new Error('M-17 changes nothing');
  expect(isAnyChangeExercised(changes, { child })).toBe(false);
  expect(warningIfChangeUnexercised(TIMER_RELEASES, REFERENCE, [{ child }])).toMatch(
    /^the change had no effect here: what reference\+M-17 changes in reference never came up \(child PREPARED.waiting on TIMER.reservation/,
  );
  child.receive(child.keys.indexOf(first.state), child.event({ type: first.event }));
  expect(isAnyChangeExercised(changes, { child })).toBe(true);
  expect(warningIfChangeUnexercised(TIMER_RELEASES, REFERENCE, [{ child }])).toBeUndefined();
});
