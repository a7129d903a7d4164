/**
 * The XState machine of the orchestrator's plan: which step comes next, when to begin undoing, and how the saga ends. It gives orders to the journals
 * of the steps, and sees them only through conditions on their tags, which `../system/assembly.ts` turns into the events below. Guards read the
 * draft's `rules`, so one chart serves all drafts and mutants.
 */
import { enqueueActions, setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, type RoleMachine, tell } from '../../../model/machine/setup.ts';
import type { LegOrder } from '../../../model/outputs.ts';
import type { SagaEnd } from '../../../model/saga/observations.ts';
import type { SagaRules } from '../../../model/saga/rules.ts';
import { expiringHoldsOf, type SagaPlan } from './plan.ts';
import type { StepOrder } from './step-events.ts';

export type PlanEvent =
  /** The steps that this one builds on are done. */
  | { readonly type: 'READY'; readonly step: string }
  /** The step's effect is applied, and nothing is left of the steps that build on it. */
  | { readonly type: 'REVERSIBLE'; readonly step: string }
  /** The step's effect is applied. Only a wrong orchestrator reverses a step for that alone. */
  | { readonly type: 'STANDS'; readonly step: string }
  | {
      readonly type: /** Every step is done. */
        | 'DONE'
        /** A step has failed, or only its owner can go on with it. */
        | 'FAILED'
        /** A step waits for its owner. */
        | 'STUCK'
        /** No step waits for its owner any more. */
        | 'DECIDED'
        /** No effect is left but those that an owner has accepted. */
        | 'ACCEPTED'
        /** No effect is left. */
        | 'CLEAR'
        | 'START'
        /** The initiator takes the saga back, or its deadline is over. */
        | 'CANCEL'
        | 'RESTART';
    };

/** The cast is safe, because the head passes orders on without reading them. */
export const order = (name: StepOrder) => tell(name as LegOrder);

const closes = (state: SagaEnd) => observe({ type: 'saga.closed', state });
const reopens = { on: { STUCK: { target: 'handed_over' } } } as const;
const stepIn = (event: PlanEvent): string => ('step' in event ? event.step : '');

export function orchestratorMachine(rules: SagaRules, plan: SagaPlan): RoleMachine {
  const hasInverse = new Set(plan.steps.filter((each) => each.hasInverse).map(({ step }) => step));
  const goesOn = rules.afterFailedInverse === 'policy' && plan.afterFailedInverse === 'go on';
  const queriedHolds = rules.holdsAtSuccess === 'are queried' ? expiringHoldsOf(plan) : [];
  const machine = setup({
    types: { events: {} as PlanEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'call the step': enqueueActions(({ event, enqueue }) => {
        enqueue(order(`CALL.${stepIn(event)}`));
      }),
      'reverse the step': enqueueActions(({ event, enqueue }) => {
        const step = stepIn(event);
        enqueue(order(hasInverse.has(step) ? `REVERSE.${step}` : `LEAVE.${step}`));
      }),
    },
    guards: {
      'inverses have no order': () => rules.orderOfInverses === 'any',
      'nothing stops the inverses': () => rules.afterFailedInverse === 'go on',
      'the workflow lets the others go on': () => goesOn,
      'an accepted rest counts as compensated': () => rules.acceptanceClosesAs === 'compensated',
    },
  }).createMachine({
    id: 'saga',
    initial: 'asked_for',
    states: {
      asked_for: { on: { START: { target: 'open' } } },
      open: {
        initial: 'forward',
        on: { RESTART: { actions: [observe({ type: 'restarted' }), order('RESTART')] } },
        states: {
          forward: {
            on: {
              DONE: { target: queriedHolds.length > 0 ? 'querying_holds' : '#saga.success' },
              FAILED: { target: 'compensating' },
              CANCEL: { target: 'compensating' },
              READY: { actions: ['call the step'] },
            },
          },
          /** SAGA-14: a step with a hold is done again only when its provider has confirmed the hold. */
          querying_holds: {
            entry: queriedHolds.map(({ step }) => order(`QUERY_HOLD.${step}`)),
            on: {
              DONE: { target: '#saga.success' },
              FAILED: { target: 'compensating' },
              CANCEL: { target: 'compensating' },
            },
          },
          compensating: {
            on: {
              STUCK: [
                { guard: 'nothing stops the inverses', target: 'going_on' },
                {
                  guard: 'the workflow lets the others go on',
                  target: 'going_on',
                  actions: [observe({ type: 'saga.escalated' })],
                },
                { target: 'escalated', actions: [observe({ type: 'saga.escalated' })] },
              ],
              ACCEPTED: [
                { guard: 'an accepted rest counts as compensated', target: '#saga.compensated' },
                { target: '#saga.partially_resolved' },
              ],
              CLEAR: { target: '#saga.compensated', actions: [observe({ type: 'saga.reconciled', holds: true })] },
              REVERSIBLE: { actions: ['reverse the step'] },
              STANDS: { guard: 'inverses have no order', actions: ['reverse the step'] },
            },
          },
          /** A step waits for its owner, and the other inverses do not. */
          going_on: {
            on: {
              REVERSIBLE: { actions: ['reverse the step'] },
              STANDS: { guard: 'nothing stops the inverses', actions: ['reverse the step'] },
              DECIDED: { target: 'compensating' },
            },
          },
          /** SAGA-43: no other inverse begins until the owner has decided. */
          escalated: { on: { DECIDED: { target: 'compensating' } } },
        },
      },
      success: { tags: ['closed'], entry: [closes('success')] },
      compensated: { tags: ['closed'], entry: [closes('compensated')], ...reopens },
      partially_resolved: { tags: ['closed'], entry: [closes('partially_resolved')], ...reopens },
      /** A confirmed inverse was taken back after the saga's end. */
      handed_over: { tags: ['closed'], entry: [observe({ type: 'saga.escalated' })] },
    },
  });
  const steps = plan.steps.map(({ step }) => step);
  return {
    role: 'orchestrator',
    machine,
    alphabet: [
      ...(['READY', 'REVERSIBLE', 'STANDS'] as const).flatMap((type) =>
        steps.map((step): PlanEvent => ({ type, step })),
      ),
      ...(['DONE', 'FAILED', 'STUCK', 'DECIDED', 'ACCEPTED', 'CLEAR', 'START', 'CANCEL', 'RESTART'] as const).map(
        (type): PlanEvent => ({ type }),
      ),
    ],
  };
}
