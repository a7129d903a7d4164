/** The bounds of `verify` are made for the built-in machines. They must not hide what a changed machine does. */
import { expect, test } from 'vitest';
import { assign } from 'xstate';
import { sagaSystemFrom } from '../../../../extras/sagas/library/saga.ts';
import type { SagaPlan } from '../../../../extras/sagas/model/plan.ts';
import { NO_SAGA_FAULTS } from '../../../../extras/sagas/system/bounds.ts';
import { verifyingSaga } from '../../../../extras/sagas/system/verification.ts';
import type { Redrawing } from '../../../../model/machine/redraw.ts';
import type { SAGA_STATE_NAMES } from '../../../../model/saga/state-names.ts';
import { branchesOf, defineDraft, outputs, verify } from '../../../../package/index.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { planOf, ran } from './fixture.ts';

const ORDER = planOf('order-payment-shipment');

const withJournal = (edit: Redrawing<Omit<(typeof SAGA_STATE_NAMES)['journal'], 'hold'>>) =>
  defineDraft({ extends: 'saga-reference', machines: { journal: ({ redraw }) => redraw(edit) } });

const draftFor = (plan: SagaPlan, definition: object) => sagaSystemFrom('changed.ts', [plan], definition).draft;

function verdictWithOneBusyStep(definition: object, id: string, faults = {}) {
  const limits = { mostStates: 100_000, mostBytes: Number.POSITIVE_INFINITY, closure: false, busySteps: [1] };
  const { result } = runToCompletion(
    verifyingSaga(draftFor(ORDER, definition), ORDER, { ...NO_SAGA_FAULTS, ...faults }, limits),
  );
  return result.properties.find(({ property }) => property === id)?.verdict;
}

/** Every journal notes a restart, and a step that is done then goes to `target` when it is to be reversed. */
const afterRestart = (target: string | undefined) =>
  withJournal(({ done }, chart) => {
    chart.context.isRecovered = false;
    chart.on.RESTART = { actions: [assign({ isRecovered: true })] };
    branchesOf(done, 'REVERSE.*').unshift({
      guard: ({ context }) => context.isRecovered,
      actions: [],
      ...(target && { target }),
    });
  });

test('an order that changes every journal does not end the search', () => {
  expect(verdictWithOneBusyStep(afterRestart('reversed'), 'SAGA-LEAK', { restarts: 1 })).toBe('violated');
});

test.each(['called', 'done'] as const)(
  'a timer that runs in %s does not keep the search from the last step',
  (state) => {
    const withTimer = withJournal((states) => {
      states[state].entry.push(outputs.start('patience'));
      states[state].exit.push(outputs.disarm('patience'));
      states[state].on['TIMER.patience'] = 'never_resolved';
    });
    expect(verdictWithOneBusyStep(withTimer, 'SAGA-SUCCESS')).toBe('held');
  },
);

test('a run refuses an orchestrator that repeats an order for ever', () => {
  expect(() => ran(draftFor(ORDER, afterRestart(undefined)), ORDER, 500)).toThrow(
    /never comes to rest in .* on REVERSIBLE/,
  );
});

test('seeded runs find a saga that hangs after a restart, unless the faults are chosen', async () => {
  const draft = withJournal((states) => {
    states.paused = {};
    states.inverse.states.answered.on.RESTART = '#step.paused';
  });
  const workflow = 'examples/workflows/seat-booking.workflow.json';
  const [usual, chosen] = [await verify(workflow, { draft }), await verify(workflow, { draft, allow: 'lapses' })];
  expect([usual.exitCode, usual.result.failures.map(({ property }) => property)]).toEqual([1, ['SAGA-CLOSE']]);
  expect([chosen.result.failures, chosen.result.seededRuns]).toEqual([[], undefined]);
});
