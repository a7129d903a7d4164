/**
 * The cause of a violation that no single response explains: which part of the program made the harmful write or call, and what it
 * had read or been told. The faults of the schedule are not asked. A fix is given only if the trace shows the mistake that it repairs.
 */
import { retryWindowOf } from '../file/lifetimes.ts';
import { isCrash } from '../history/events.ts';
import { GIVEN, type Lane } from '../history/lanes.ts';
import { isClockStep, isDelay, passedIn, timeOf } from '../history/time.ts';
import { undoes } from './evidence.ts';
import { type FailureContext, isReading, isTroubled } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { causeWithCaller, causeWithConcurrentRequests, whoFilledOutbox } from './parties.ts';
import { isUndisturbed } from './patterns.ts';
import { firstOverlap, overlap, staleRead } from './races.ts';
import { duplicateCarriedOut, inSequence, paidLate, skippedByRetry, swallowedError } from './sequences.ts';

/** The reason codes that speak of the program's calls to a provider, apart from those that blame the file. */
const ABOUT_CALLS = /^(twice|left|missing|phantom)\/(?!key-elsewhere|mock|no-fault-)/;

/** A program may pass every repeat on, and leave it to its provider to refuse it. The mock does so only if it is told. */
const IF_PROVIDER_REFUSES =
  'If the real provider refuses such a repeat, say so in the file: by its "key", or by "unique" or "balance" of the effect';

/** What the first diagnosis has seen about the keys. It is added to a wider cause. */
const ABOUT_KEYS: Readonly<Record<string, string>> = {
  'twice/new-key': 'The two calls had different idempotency keys',
  'twice/no-key': 'Neither call had an idempotency key',
  'twice/same-key': 'The provider carried out both, although they had the same key',
};

export function whySeen(failure: FailureContext): Explanation {
  const { finding } = failure;
  const { code } = finding.reason;
  if (code === 'unexplained' || code === 'invariant/changed' || needsWiderView(failure))
    return combined(failure, withUnsentUndo(failure, byPattern(failure)));
  const outbox = () => (failure.isDouble && !failure.calls.some(isTroubled) ? whoFilledOutbox(failure) : '');
  if (!ABOUT_CALLS.test(code)) return { ...finding, cause: finding.cause + outbox() };
  const cause = failure.isDouble ? causeWithConcurrentRequests(failure) : causeWithCaller(failure);
  return { ...finding, cause: cause + outbox() };
}

/** The first pattern that is seen. */
const byPattern = (failure: FailureContext): Explanation =>
  staleRead(failure) ??
  paidLate(failure) ??
  swallowedError(failure) ??
  overlap(failure) ??
  duplicateCarriedOut(failure) ??
  skippedByRetry(failure) ??
  inSequence(failure);

/** A reason about single calls is too narrow if several lanes, or time, had a part in them. */
function needsWiderView(failure: FailureContext): boolean {
  const { finding, writes, calls, events, lanes } = failure;
  const { code } = finding.reason;
  if (!ABOUT_CALLS.test(code)) return false;
  const haveSeveralLanesWritten =
    new Set(writes.map((call) => failure.laneOf(call))).size > 1 && !calls.some(isTroubled);
  /** A provider may rightly refuse what a concurrent request has made pointless. */
  const mayBeDueToOverlap =
    /^(left|missing)/.test(code) &&
    lanes.length > 1 &&
    calls.every(({ fault }) => fault === null) &&
    firstOverlap(failure) !== undefined;
  const hasTimePassed = events.some(isDelay) || (code === 'twice/same-key' && events.some(isClockStep));
  return haveSeveralLanesWritten || mayBeDueToOverlap || hasTimePassed;
}

/** Keeps what the first diagnosis knew and the pattern does not say. */
function combined(failure: FailureContext, pattern: Explanation): Explanation {
  const { finding, events } = failure;
  const { code } = finding.reason;
  if (code === 'invariant/changed') return { ...finding, cause: `${pattern.cause}. The query ${finding.cause}` };
  if (code === 'unexplained') return finding.fix === '' ? pattern : { ...pattern, fix: finding.fix };
  if (code === 'twice/confirmed-no-keys' && pattern.reason.code === 'twice/repeated')
    return { ...pattern, fix: `${pattern.fix}. ${IF_PROVIDER_REFUSES}` };
  const cause = ABOUT_KEYS[code] === undefined ? pattern.cause : `${pattern.cause}. ${ABOUT_KEYS[code]}`;
  if (pattern.fix !== '') return { ...pattern, cause };
  if (ABOUT_KEYS[code] !== undefined && !events.some(isDelay)) return { ...finding, cause };
  return { ...pattern, cause, fix: wouldKeyOutlastDowntime(failure) ? finding.fix : '' };
}

/** The call was sent again after a kill and some downtime. After a longer time, a provider has forgotten even a stable key. */
function wouldKeyOutlastDowntime({ finding, events, writes, spec }: FailureContext): boolean {
  const [first, second] = writes;
  const lacksKey = ['twice/new-key', 'twice/no-key', 'twice/no-lookup'].includes(finding.reason.code);
  if (!lacksKey || first === undefined || second === undefined) return false;
  const between = events.slice(events.indexOf(first), events.indexOf(second));
  const passedMs = between.reduce((sum, event) => sum + passedIn(event), 0);
  return between.some(isCrash) && passedMs <= retryWindowOf(spec);
}

/** If an effect is left at a provider and nothing has tried to take it back, the cause says so. */
function withUnsentUndo(failure: FailureContext, explanation: Explanation): Explanation {
  const { finding, calls, writes, lanes, routes, events } = failure;
  const made = writes.findLast((call) => failure.mayBeForHarmedOrder(call));
  const verb = made?.changes.at(-1)?.to === 'held' ? 'abort' : 'undo';
  const [route, ...otherRoutes] = routes.filter((each) => each.verb === verb);
  const wasTried = calls.some((call) => undoes(call) && call.effect === finding.effect);
  const isLeftAtProvider = finding.rule === 'SAGA-LEAK' && finding.isAtProvider === true;
  if (!isLeftAtProvider || explanation.fix !== '' || made === undefined || route === undefined || wasTried)
    return explanation;

  /** If the request that made it was then refused, and all others were for other orders, only that request matters. */
  const lane = failure.laneOf(made);
  const isUnrelated = ({ name, request }: Lane) =>
    name === GIVEN || (request !== undefined && !failure.mayBeForHarmedOrder(request));
  const isAlone =
    lanes.every((each) => each === lane || isUnrelated(each)) && isUndisturbed(failure) && !events.some(isCrash);
  const sinceMade = lane.calls.filter((call) => timeOf(call) >= timeOf(made) && !isReading(call));
  const told =
    isAlone && lane.request?.outcome === 'refused'
      ? `${failure.name(lane)} ${failure.describeAll(sinceMade, lane.request)}`
      : explanation.cause;
  const which = otherRoutes.length === 0 && route.call ? ` (${route.call})` : '';
  const seen = `${told}. No ${verb}${which} was sent`;
  return {
    ...explanation,
    cause: seen,
    reason: { ...explanation.reason, facts: { ...explanation.reason.facts, seen } },
  };
}
