/**
 * Lists the internal events of a saga, which no party sends: timeouts, the orchestrator's own moves, the owner's decisions, and the faults, which have a
 * `budget`. The `head` is the orchestrator's plan, a `leg` a step's journal, and a `child` its provider. An event (`SpontaneousEvent`) happens `at` one of
 * these, only to the steps in `of`, and only `when` that condition on all steps holds. Failure files store the names, `SAGA_EVENT_DELAYS` is keyed by
 * them, and saved runs rely on their order.
 */
import type { ChildGroup } from '../../../model/outputs.ts';
import type { ReversalProof } from '../../../model/saga/observations.ts';
import type { BusyChildrenBound, SpontaneousEvent } from '../../../sims/model-checker/assembly.ts';
import { isTimerAction } from '../../../sims/model-checker/successors/action.ts';
import { missingProofsFor } from '../model/messages.ts';
import type { PlanEvent } from '../model/orchestrator.ts';
import type { OwnerEvent } from '../model/owner.ts';
import { expiringHoldsOf, type PlannedStep, type SagaPlan } from '../model/plan.ts';
import type { ProviderEvent } from '../model/provider.ts';
import type { StepEvent } from '../model/step-events.ts';
import type { SagaBounds } from './bounds.ts';

/** Each step is a group of its own in the assembly, under the name that the author gives it. */
export const group = ({ step }: Pick<PlannedStep, 'step'>): ChildGroup => step as ChildGroup;

/** In a simulated run, the ms from when an event becomes possible until it happens. */
export const SAGA_EVENT_DELAYS: Readonly<Record<string, number>> = {
  'the saga begins': 1,
  'the orchestrator makes the call that it has journaled': 5,
  'no answer comes in time': 300,
  'the orchestrator asks for the status': 100,
  'the orchestrator repeats the call': 250,
  'the orchestrator gives up asking': 4_000,
  'the accepted reversal takes effect': 400,
  'the slow call takes effect': 900,
  'the confirmed inverse bounces': 100,
  'receipts cover the whole composite': 250,
  'the other organization acknowledges the compensation': 250,
  'the owner has it tried again': 1_000,
  'the owner accepts what remains': 3_000,
};

/** In the usual course, a timer of a draft fires after every message has arrived, and before an answer is overdue. */
const USUAL_DELAY_OF_TIMER = 200;

const delayOf = (action: string): number =>
  SAGA_EVENT_DELAYS[action] ?? (isTimerAction(action) ? USUAL_DELAY_OF_TIMER : 0);
const isRefusalOfCall = (action: string): boolean => action.includes('CALL') && action.includes('is refused');

/**
 * Bounds a search to this many busy steps at once. A step is not busy if all its calls were carried out or refused, and got their response in time. Each
 * of the `faultFreeSchedules` gives an action's delay in a run without faults: one in which calls succeed, and one in which they are refused.
 */
export const busyStepsBound = (most: number): BusyChildrenBound => ({
  most,
  faultFreeSchedules: [delayOf, (action) => (isRefusalOfCall(action) ? -1 : delayOf(action))],
});

/** The budgets of the faults that a correct orchestrator may ignore in every state. */
export const IGNORABLE_FAULTS: readonly (keyof SagaBounds)[] = ['breakers', 'migrations', 'releases', 'expiries'];

/**
 * The name of the fact under which a hold can expire: some step is not done. No orchestrator can rule out an expiry after
 * its last query, so a later expiry would fail every design, and is left out.
 */
export const UNFINISHED = 'UNFINISHED';

function expiryOfHold(hold: PlannedStep): SpontaneousEvent {
  const event: ProviderEvent = { type: 'HOLD_EXPIRES', lacks: missingProofsFor(hold.closures) };
  const name = `the hold of ${hold.step} expires`;
  return { name, at: 'child', event, of: [group(hold)], when: UNFINISHED, budget: 'lapses' };
}

export function internalEventsIn(saga: SagaPlan): readonly SpontaneousEvent[] {
  const { steps } = saga;
  const plan = (name: string, event: PlanEvent, budget?: keyof SagaBounds): SpontaneousEvent => ({
    name,
    at: 'head',
    event,
    ...(budget === undefined ? {} : { budget }),
  });
  const journal = (
    name: string,
    event: StepEvent,
    more: Pick<SpontaneousEvent, 'budget' | 'of'> = {},
  ): SpontaneousEvent => ({
    name,
    at: 'leg',
    event,
    ...more,
  });
  const owner = (name: string, event: OwnerEvent): SpontaneousEvent => ({ name, at: 'operator', event, when: 'STUCK' });
  const provider = (
    name: string,
    event: ProviderEvent,
    more: Pick<SpontaneousEvent, 'budget' | 'of'> = {},
  ): SpontaneousEvent => ({ name, at: 'child', event, ...more });
  const closedAs = (closure: ReversalProof) => ({
    of: steps.filter(({ closures }) => closures.includes(closure)).map(group),
  });
  const forgetful = steps.filter(({ remembersKeys, forgetsKeys }) => remembersKeys && forgetsKeys).map(group);
  return [
    plan('the saga begins', { type: 'START' }),
    plan('the saga is taken back', { type: 'CANCEL' }, 'cancellations'),
    plan('the orchestrator restarts', { type: 'RESTART' }, 'restarts'),
    journal('the orchestrator makes the call that it has journaled', { type: 'GO' }),
    journal('no answer comes in time', { type: 'NO_ANSWER' }),
    journal('the orchestrator asks for the status', { type: 'ASK' }),
    journal(
      'the orchestrator repeats the call',
      { type: 'REPEAT' },
      {
        of: steps.filter(({ remembersKeys }) => remembersKeys).map(group),
      },
    ),
    journal('the circuit breaker opens', { type: 'BREAKER' }, { budget: 'breakers' }),
    journal('the journal is migrated', { type: 'MIGRATE' }, { budget: 'migrations' }),
    journal('a new version of the workflow is released', { type: 'RELEASE' }, { budget: 'releases' }),
    journal('the orchestrator gives up asking', { type: 'GIVE_UP' }),
    provider('the accepted reversal takes effect', { type: 'REVERSAL.lands' }),
    provider('receipts cover the whole composite', { type: 'PROVES', closure: 'contained' }, closedAs('contained')),
    provider(
      'the other organization acknowledges the compensation',
      { type: 'PROVES', closure: 'discharged' },
      closedAs('discharged'),
    ),
    provider('the target leaves the state in which it can be reversed', { type: 'MOVES_ON' }, { budget: 'changes' }),
    owner('the owner has it tried again', { type: 'TRY_AGAIN' }),
    owner('the owner accepts what remains', { type: 'ACCEPT' }),
    provider('the slow call takes effect', { type: 'FINISHES' }),
    journal('the confirmed inverse bounces', { type: 'BOUNCE' }),
    ...(forgetful.length === 0
      ? []
      : [journal('the provider forgets the key', { type: 'EXPIRE' }, { budget: 'expiries', of: forgetful })]),
    ...expiringHoldsOf(saga).map(expiryOfHold),
  ];
}
