/** A machine that keeps state in a variable is refused, wherever it does so. Each draft and system here is model-written. */
import { expect, test } from 'vitest';
import { and, assign, createMachine, enqueueActions } from 'xstate';
import { always, branchesOf, defineDraft, defineSystem, outputs, verify } from '../../../index.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { delegationFrom } from '../../../runs/inputs/delegated-task.ts';
import { draftFrom } from '../../../runs/inputs/documents.ts';
import { familyDraftFrom } from '../../../runs/inputs/drafts/family-draft.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';
import { type Edit, edited } from '../../drafts/edited.ts';
import { KNOWN } from '../../known.ts';
import { withNotices } from '../../notices.ts';

const REFUSAL = /keeps state outside its context|does something else each time/;
const RELEASE = '#child.RELEASE_DUE';

/** A function that is false for so many calls, and then true. */
function after(calls: number): () => boolean {
  let count = 0;
  return () => ++count > calls;
}

const onFailedRead =
  (branch: object): Edit =>
  ({ PREPARED }) =>
    branchesOf(PREPARED.states.HOLD.states.reading, 'READ.unknown').unshift({ actions: [], ...branch });

function countingInAnAction(): Edit {
  const isOver = after(500);
  return (states, chart) => {
    chart.context.isOver = false;
    const { reading } = states.PREPARED.states.HOLD.states;
    for (const { actions } of branchesOf(reading, 'READ.unknown')) actions.push(assign({ isOver: () => isOver() }));
    onFailedRead({ guard: ({ context }: { context: { isOver: boolean } }) => context.isOver, target: RELEASE })(
      states,
      chart,
    );
  };
}

const not = (condition: () => boolean) => () => !condition();
const alertingIf = (condition: () => boolean) =>
  enqueueActions(({ enqueue }) => {
    if (condition()) enqueue(outputs.observe({ type: 'alert', code: 'HOLD_LIMIT' }) as never);
  });

const read = (draft: object) => withNotices(async () => draftFrom('draft.ts', draft).name);

test.each<[string, () => Edit]>([
  ['a guard that becomes true', () => onFailedRead({ guard: after(100), target: RELEASE })],
  ['a guard that becomes true while the table is made', () => onFailedRead({ guard: after(3), target: RELEASE })],
  ['a guard inside and()', () => onFailedRead({ guard: and([after(1_000), () => true]), target: RELEASE })],
  ['a guard that becomes false', () => onFailedRead({ guard: not(after(1_000)), target: 'waiting' })],
  ['an action whose result a guard reads', countingInAnAction],
  ['an action that branches', () => onFailedRead({ target: 'waiting', actions: [alertingIf(after(100))] })],
  [
    'a guard without an event',
    () =>
      ({ PREPARED }) =>
        Object.assign(PREPARED.states.HOLD, { always: { guard: after(1_000), target: RELEASE } }),
  ],
])('a draft that counts in %s is refused', KNOWN, async (_, edit) => {
  await expect(read(edited({ child: edit() }))).rejects.toThrow(REFUSAL);
});

test('a named guard that counts is refused', KNOWN, async () => {
  const guards = { 'the TTL has expired': not(after(1_000)) };
  const draft = defineDraft({
    extends: 'reference',
    machines: { child: ({ machine }) => machine.provide({ guards }) },
  });
  await expect(read(draft)).rejects.toThrow(REFUSAL);
});

test('a draft of the delegation gate that counts is refused', KNOWN, () => {
  const { machines } = edited({
    child: ({ budget }) =>
      Object.assign(budget.states.held.on, { 'TIMER.retry': { guard: after(1_000), target: 'held' } }),
  });
  const draft = { extends: 'gate-reference', machines: { delegator: machines?.child } };
  const task = delegationFrom(pathInPackage('examples/a2a/hotel.task.json'));
  expect(() => familyDraftFrom(GATE_FAMILY, 'draft.ts', [task], draft)).toThrow(REFUSAL);
});

test('a draft on the generic engine that counts is refused', KNOWN, async () => {
  const draft = edited({ child: onFailedRead({ guard: after(1_000), target: RELEASE }) }, { within: () => true });
  const options = { draft, children: 1, allow: 'log-outage', runs: 0, closure: false };
  await expect(verify(STRICT_EXAMPLE_PATH, options)).rejects.toThrow(REFUSAL);
});

test('a spare transition whose guard is pure is only noted', async () => {
  const { notices } = await read(edited({ child: onFailedRead({ guard: () => false, target: RELEASE }) }));
  expect(notices).toContainEqual(expect.stringContaining('nothing can trigger'));
});

const workerWith = (guard: () => boolean) =>
  defineSystem({
    roles: {
      worker: {
        machine: createMachine({
          initial: 'idle',
          states: { idle: { on: { JOB: [{ guard, target: 'dropped' }, { target: 'done' }] } }, dropped: {}, done: {} },
        }),
        spontaneous: [{ type: 'JOB' }],
      },
    },
    properties: { kept: always(({ worker }) => !worker.some((each) => each.matches('dropped'))) },
  });

test('a system that counts in a guard is refused, and an accepted spare transition passes', KNOWN, async () => {
  await expect(verify(workerWith(after(5_000)), { runs: 0 })).rejects.toThrow(REFUSAL);
  const spare = workerWith(() => false);
  expect((await verify(spare, { runs: 0, acceptWarnings: ['never-ran'] })).exitCode).toBe(0);
});
