/**
 * Builds the `Assembly` of a saga, the input that the model checker and the simulator share. It reuses the parts of a composite: the orchestrator's plan
 * is the *head*, each step's journal a *leg*, each provider a *child*, and the owner the *operator*. Each step is a *group* of its own, so that orders
 * and facts can name it. A *fact* counts the steps that have certain tags, and a *trigger* gives the head an event while a fact holds. `spontaneous`
 * lists the internal events, and `lapses` is the budget of holds that expire. A step's `closures` are the proofs that its reversal needs. Saved runs
 * rely on the order of the outcomes in `eventsAtChild`.
 */

import { editedTablesOf } from '../../../model/family/family.ts';
import type { ChildGroup, CompositeMessage } from '../../../model/outputs.ts';
import {
  type Assembly,
  assemblyFieldsWithoutLog,
  type Fact,
  type TaggedChildCount,
} from '../../../sims/model-checker/assembly.ts';
import { monitorObserver } from '../../../sims/model-checker/monitor-observer.ts';
import type { Observer } from '../../../sims/model-checker/observer.ts';
import { Facts } from '../../../sims/model-checker/state/facts.ts';
import type { SagaDraft } from '../model/draft.ts';
import { needsOfPlan, sagaMachineOf } from '../model/machines.ts';
import { missingProofsFor, type SagaMessage } from '../model/messages.ts';
import type { PlanEvent } from '../model/orchestrator.ts';
import { expiringHoldsOf, type PlannedStep, type SagaPlan } from '../model/plan.ts';
import {
  CALL_OUTCOMES,
  FAULTY_CALL_OUTCOMES,
  FAULTY_INVERSE_OUTCOME,
  INVERSE_OUTCOMES,
  type ProviderEvent,
  REJECTIONS,
  SELF_COMPENSATION,
} from '../model/provider.ts';
import type { StepEvent } from '../model/step-events.ts';
import type { SagaBounds } from './bounds.ts';
import type { CompiledSaga } from './compiled-saga.ts';
import { group, internalEventsIn, UNFINISHED } from './internal-events.ts';

export function sagaAssembly(
  draft: SagaDraft,
  compiled: CompiledSaga,
  bounds: SagaBounds,
): Assembly & { readonly observer: Observer } {
  const { plan } = compiled;
  const { timers, messages } = editedTablesOf(draft, needsOfPlan(plan));
  const fired = timers.map(({ name, of }) =>
    compiled.observationId(
      of === 'provider' ? 'child' : 'coordinator',
      { type: 'timer.fired', timer: name },
      of !== 'orchestrator',
    ),
  );
  const all = plan.steps.map(group);
  const planned = (kind: { readonly group: ChildGroup }): PlannedStep | undefined =>
    plan.steps.find((each) => group(each) === kind.group);
  const { facts, triggers } = factsOf(plan);
  const hasExpiringHolds = expiringHoldsOf(plan).length > 0;
  return {
    children: plan.steps.length,
    ...assemblyFieldsWithoutLog(),
    kinds: plan.steps.map((each) => ({ group: group(each), verification: 'ok' })),
    head: sagaMachineOf(draft, plan, 'orchestrator'),
    leg: sagaMachineOf(draft, plan, 'journal'),
    child: sagaMachineOf(draft, plan, 'provider'),
    operator: sagaMachineOf(draft, plan, 'owner'),
    timers: timers.map(({ name }) => name),
    addedMessages: messages,
    facts,
    triggers,
    budgets: { ...bounds, ...(hasExpiringHolds && { lapses: bounds.lapses ?? 0 }) },
    spontaneous: internalEventsIn(plan),
    recipientsOf: (order) => {
      const step = order.slice(order.indexOf('.') + 1) as ChildGroup;
      return order.includes('.') ? [step] : all;
    },
    messageKey: (message) => JSON.stringify(message),
    eventsAtChild: (message, kind) => [
      ...eventsAtProvider(message, planned(kind)),
      ...(bounds.errors > 0 ? faultsOf(message, planned(kind)) : []),
      ...selfCompensationOf(message, planned(kind)),
    ],
    eventsAtLeg: (message) => [message, ...(bounds.bounces > 0 ? bouncesOf(message) : [])],
    partyNames: { leg: 'orchestrator' },
    observer: {
      ...monitorObserver(compiled, {
        prologue: compiled.startObservationId(),
        end: compiled.endObservationId(),
        roleOf: (speaker) =>
          speaker === 'child' || speaker === 'engine' || speaker === 'operator' ? speaker : 'coordinator',
        fired: (_side, timer) => fired[timer] as number,
      }),
      forGroup: (observationId, step) => compiled.ofStep(observationId, step),
    },
  };
}

/** Holds if between `from` and `to` of the steps in `over` have one of the tags. By default all of them must. */
const count = (
  tags: readonly string[],
  over: readonly ChildGroup[],
  from = over.length,
  to = over.length,
): TaggedChildCount => ({
  tags,
  over,
  from,
  to,
});

/** Returns what the orchestrator sees of all steps together. The order of the triggers is their priority. */
function factsOf(plan: SagaPlan): Pick<Assembly, 'facts' | 'triggers'> {
  const { steps } = plan;
  const all = steps.map(group);
  const trigger = (event: PlanEvent, ...counts: readonly TaggedChildCount[]) => ({
    fact: { name: factName(event), counts },
    event,
  });
  const some = (...tags: readonly string[]) => count(tags, all, 1);
  const none = (...tags: readonly string[]) => count(tags, all, 0, 0);
  const found = [
    trigger({ type: 'STUCK' }, some(WAITS)),
    trigger({ type: 'DECIDED' }, none(WAITS)),
    trigger({ type: 'DONE' }, count(['done'], all)),
    trigger({ type: 'FAILED' }, some('failed', WAITS)),
    trigger({ type: 'ACCEPTED' }, count(['settled'], all), some('accepted')),
    trigger({ type: 'CLEAR' }, count(['settled'], all), none('accepted')),
    ...steps.flatMap((each) => {
      const own = [group(each)];
      const before = each.after.map((step) => group({ step }));
      const later = steps.filter(({ after }) => after.includes(each.step)).map(group);
      return [
        trigger({ type: 'READY', step: each.step }, count(['planned'], own), ...optional('done', before)),
        trigger({ type: 'REVERSIBLE', step: each.step }, count(['stands'], own), ...optional('settled', later)),
        trigger({ type: 'STANDS', step: each.step }, count(['stands'], own)),
      ];
    }),
  ];
  const unfinished: Fact = { name: UNFINISHED, counts: [count(['done', 'hold is queried'], all, 0, all.length - 1)] };
  const facts = [...found.map(({ fact }) => fact), ...(expiringHoldsOf(plan).length > 0 ? [unfinished] : [])];
  return { facts, triggers: found.map(({ fact, event }) => ({ fact: fact.name, event })) };
}

/** Says whether the plan's facts fit into the bits of one number, which a long chain of steps can use up. */
export function fitsTheEngines(plan: SagaPlan): boolean {
  try {
    new Facts(factsOf(plan).facts, plan.steps.map(group));
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

const WAITS = 'waits for the owner';
const factName = (event: PlanEvent): string => ('step' in event ? `${event.type} ${event.step}` : event.type);
const optional = (tag: string, over: readonly ChildGroup[]): readonly TaggedChildCount[] =>
  over.length === 0 ? [] : [count([tag], over)];

/** Returns the further outcomes of a request at a provider that has faults. */
function faultsOf(message: CompositeMessage, step: PlannedStep | undefined): readonly ProviderEvent[] {
  const sagaMessage = message as unknown as SagaMessage;
  if (sagaMessage.type !== 'CALL' && sagaMessage.type !== 'REVERSE') return [];
  const rejections = REJECTIONS.map((outcome): ProviderEvent => ({ type: `${sagaMessage.type}_REJECTED`, outcome }));
  if (sagaMessage.type === 'CALL')
    return [...rejections, ...FAULTY_CALL_OUTCOMES.map((fate) => ({ ...sagaMessage, fate }))];
  return [
    ...rejections,
    { ...sagaMessage, fate: FAULTY_INVERSE_OUTCOME, lacks: missingProofsFor(step?.closures ?? []) },
  ];
}

function selfCompensationOf(message: CompositeMessage, step: PlannedStep | undefined): readonly ProviderEvent[] {
  const sagaMessage = message as unknown as SagaMessage;
  if (sagaMessage.type !== 'CALL' || step?.closures.includes('contained') !== true) return [];
  return [{ ...sagaMessage, fate: SELF_COMPENSATION, lacks: missingProofsFor(step.closures) }];
}

function bouncesOf(message: CompositeMessage): readonly StepEvent[] {
  const sagaMessage = message as unknown as SagaMessage;
  return sagaMessage.type === 'STATE' && sagaMessage.is === 'reversed' ? [{ ...sagaMessage, bouncesLater: true }] : [];
}

/** Returns the events as which a message may reach a provider, one for each outcome (`fate`). The first is the usual one. */
function eventsAtProvider(message: CompositeMessage, step: PlannedStep | undefined): readonly ProviderEvent[] {
  const sagaMessage = message as unknown as SagaMessage;
  switch (sagaMessage.type) {
    case 'CALL': {
      const [lands, isRefused, endsTask, endsWithoutEffect, landsInPart] = CALL_OUTCOMES;
      const fates = step?.isRemoteTask === true ? [endsTask, isRefused, endsWithoutEffect] : [lands, isRefused];
      const isComposite = step?.closures.includes('contained') === true;
      return [...fates, ...(isComposite ? [landsInPart] : [])].map((fate) => ({ ...sagaMessage, fate }));
    }
    case 'REVERSE':
      return INVERSE_OUTCOMES.map((fate) => ({ ...sagaMessage, fate, lacks: missingProofsFor(step?.closures ?? []) }));
    case 'STATUS':
      return step?.notFound === 'none' ? [] : [{ type: 'STATUS', isFinal: step?.notFound === 'final' }];
    case 'HOLD_STATUS':
      return step?.notFound === 'none' ? [] : [sagaMessage];
    default:
      return [sagaMessage as unknown as ProviderEvent];
  }
}
