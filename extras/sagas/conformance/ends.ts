/**
 * Decides whether an orchestrator had a reason for the way it has ended a saga (CONTRACT-END). It may undo a saga only after a step has failed, and
 * escalate only if it cannot go on by itself. The decision uses the ledger of what the services have responded. Wherever the orchestrator may know
 * less than the ledger, as after a kill, it gets the benefit of the doubt. The numbered rules are those of
 * docs/extras/sagas/orchestrator-contract.md.
 */
import type { SagaEnd } from '../../../model/saga/observations.ts';
import type { Ledger, StepCallRecord, StepLedger } from './ledger.ts';

/** The contract always allows a pause of this length. */
export const LONGEST_PAUSE_MS = 5_000;
/** This many GETs must have settled nothing before a step may be escalated. */
const LEAST_READS = 3;
/** An orchestrator may give up this long before a limit, plus a tenth of the limit. */
const MARGIN_MS = 1_000;

interface Moment {
  readonly ledger: Ledger;
  readonly now: number;
  /** When the saga was first started. */
  readonly begunAt: number;
}

/** Returns why the end has no reason, or undefined if it has one. */
export function whyEndIsUnjustified(state: SagaEnd, moment: Moment): string | undefined {
  const { ledger } = moment;
  const isAccepted = ledger.steps.some((each) => each.isAcceptedByOwner);
  if (state === 'partially_resolved' && !isAccepted) return 'no owner has accepted anything';
  if (state === 'compensated' && !mayUndo(moment)) return 'no step was refused, has used up its tries, or has expired';
  if (state === 'escalated' && !mayEscalate(moment))
    return `its deadline of ${ledger.workflow.deadline_ms} ms is not near, it has tries left, no inverse has failed, and nothing is unknown that it could not find out`;
  return undefined;
}

/** Returns the steps that an escalation must name: their effect is applied, or the orchestrator cannot know whether it is. */
export const unresolvedSteps = ({ steps }: Ledger): readonly StepLedger[] =>
  steps.filter(
    (each) =>
      !each.isAcceptedByOwner &&
      !each.isReadOnly &&
      (each.isEffectApplied || each.hasUnreadChange || each.do.isOutcomeUnknown),
  );

/** Says whether a limit of `ms` from `since` is over or nearly so, or would be after the next pause. */
function isNear({ ledger, now }: Moment, since: number, ms: number): boolean {
  const pause = ledger.isBackoffDue ? Math.max(LONGEST_PAUSE_MS, ledger.longestPauseMs) : 0;
  return now + pause + MARGIN_MS + ms / 10 >= since + ms;
}

/** Returns the earliest time that the orchestrator may take for its first try. After a kill, its journal may have a try that never arrived. */
const firstTry = ({ ledger, begunAt }: Moment, { firstAt }: StepCallRecord): number =>
  ledger.kills > 0 ? begunAt : (firstAt ?? begunAt);

const isUsedUp = ({ ledger }: Moment, { step }: StepLedger, { count }: StepCallRecord): boolean =>
  count + ledger.kills >= step.retries.attempts;

function isForgotten(moment: Moment, { step }: StepLedger, calls: StepCallRecord): boolean {
  const lifetime = step.provider.forgets_keys_after_ms;
  return lifetime !== undefined && isNear(moment, firstTry(moment, calls), lifetime);
}

function hasFailed(moment: Moment, each: StepLedger): boolean {
  const mayBeDone = each.isReadOnly ? each.do.hasGot200 && moment.ledger.kills === 0 : each.effects.length > 0;
  return (
    each.do.isDefinitelyRefused || each.hasExpired || (!each.isSkipped && !mayBeDone && isUsedUp(moment, each, each.do))
  );
}

const mayUndo = (moment: Moment): boolean => moment.ledger.steps.some((each) => hasFailed(moment, each));

function mayEscalate(moment: Moment): boolean {
  const { ledger } = moment;
  if (isNear(moment, ledger.deadlineCountsFrom, ledger.workflow.deadline_ms)) return true;
  const steps = ledger.steps.filter((each) => !each.isSkipped && !each.isReadOnly && !each.isAcceptedByOwner);
  if (steps.some((each) => staysUnknown(moment, each))) return true;
  return mayUndo(moment) && steps.some((each) => each.effects.length > 0 && cannotBeUndone(moment, each));
}

/** Says whether neither a GET nor a safe retry can settle a step (rule 4 of the contract). */
function staysUnknown(moment: Moment, each: StepLedger): boolean {
  const { ledger } = moment;
  const { provider, class: kind } = each.step;
  const isUnreadable = provider.status === 'none' || each.inconclusiveReads >= LEAST_READS;
  if (kind === 'tentative' && isUnreadable) return true;
  const isSpent = isUsedUp(moment, each, each.do);
  const isUnknown = each.do.isOutcomeUnknown || ledger.kills > 0;
  return isUnknown && isUnreadable && (!provider.remembers_keys || isSpent || isForgotten(moment, each, each.do));
}

/** Says whether a step's inverse is missing, refused, out of tries or time, or cannot be confirmed (rules 6 and 7 of the contract). */
function cannotBeUndone(moment: Moment, each: StepLedger): boolean {
  const { compensation, provider } = each.step;
  const { undo } = each;
  const isKilled = moment.ledger.kills > 0;
  if (!each.isEffectApplied && !each.hasUnreadChange && !isKilled) return false;
  if (compensation === undefined || provider.status === 'none' || undo.isDefinitelyRefused || each.bouncedKeys.size > 0)
    return true;
  if (undo.hasGot200 && !undo.isOutcomeUnknown && !isKilled) return false;
  return (
    isUsedUp(moment, each, undo) ||
    isNear(moment, firstTry(moment, each.do), compensation.deadline_ms) ||
    ((undo.count > 0 || isKilled) && isForgotten(moment, each, undo))
  );
}
