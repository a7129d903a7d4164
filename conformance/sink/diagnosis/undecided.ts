/** A sink has posted or released without having read the decision that allows it: what it acted on instead. */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { Exchange } from './exchanges.ts';
import { isDecision, isError, isMessage, isOfLog, occasionOf, type Story } from './story.ts';

/** `act`: a call of the sink, or an answer that it gives. */
export function undecided(story: Story, act: Exchange): Reason | undefined {
  const { promise, setting } = story;
  if (
    act.outcome === 'RELEASED' &&
    setting.world.hasExpired(promise?.handleId ?? '') &&
    story.learnt('ABORT') === undefined
  )
    return reason('sink/expiry-as-release', {});
  const needs = needed(story, act);
  if (needs === undefined || !setting.asksLog) return undefined;
  /** A sink that cannot prepare posts when it is told to. */
  if (!setting.canPrepare)
    return story.occasion?.method === 'sink.prepare' && story.calls('sink.commit').length === 0
      ? withoutPromise(story)
      : undefined;
  if (needs === 'COMMIT' && promise === undefined) return withoutPromise(story);
  if (promise === undefined || story.learnt(needs) !== undefined) return undefined;
  const did = needs === 'COMMIT' ? 'posted' : 'released';
  const { occasion } = story;
  const access = (story.lastAccess?.ended ?? -1) > (occasion?.began ?? 0) ? story.lastAccess : undefined;
  return (
    onReservation(story, act) ??
    onOccasion(story, did, occasion) ??
    onOtherDecision(story, needs, did, access) ??
    onOtherComposite(story, needs, did, access) ??
    onNoDecision(story, needs, did, access)
  );
}

function needed(story: Story, { method, params, outcome, handleId }: Exchange): string | undefined {
  if (method === 'world.post' || (outcome === 'EFFECTUATED' && !story.setting.callsWorld)) return 'COMMIT';
  if (story.isHopeless || (handleId !== undefined && handleId !== story.promise?.handleId)) return undefined;
  if (outcome === 'RELEASED') return 'ABORT';
  if (method !== 'world.release' || story.calls('world.post').length > 0) return undefined;
  const promised = story.answered('world.reserve', 'accepted').findLast((each) => each.handleId === handleId);
  return promised?.params.reservationId === params.reservationId ? 'ABORT' : undefined;
}

function withoutPromise(story: Story): Reason | undefined {
  const prepares = story.calls('sink.prepare');
  const { occasion } = story;
  if (occasion?.method === 'sink.prepare' && story.learnt('COMMIT') === undefined)
    return reason('sink/posted-at-prepare', {}, story.eventsOf(occasion));
  /** A prepare that was cut off may have recorded a promise. */
  if (prepares.some(({ outcome }) => outcome === undefined)) return undefined;
  return reason('sink/posted-without-promise', {}, story.eventsOf(occasion));
}

function onReservation(story: Story, { method, params }: Exchange): Reason | undefined {
  if (method !== 'world.release') return undefined;
  const alike = story.all.filter(
    (each) => each.method === 'world.reserve' && each.params.reservationId === params.reservationId,
  );
  const [first] = alike;
  if (first === undefined || (first.began > (story.promise?.began ?? 0) && story.isOwn(first))) return undefined;
  const release = story.all.find(
    (each) => each.method === method && each.params.reservationId === params.reservationId,
  );
  return reason('sink/reservation-id-reused', {}, story.eventsOf(first, release, story.promise));
}

/** Occasions that decide nothing, whatever the log says. */
function onOccasion(story: Story, did: string, occasion: Exchange | undefined): Reason | undefined {
  const since = story.all.filter(({ began }) => began > (story.promise?.ended ?? 0));
  /** A sink may note one of these, and act on it at the next call. */
  const noted = since.findLast((each) =>
    each.method === 'world.event'
      ? (each.childId === undefined || story.isOwn(each)) &&
        (each.params.type === 'effect.accepted') === (did === 'posted')
      : did === 'released' &&
        (each.params.consumeStore === 'down' || (each.method === 'sink.revoke' && story.isOwn(each))),
  );
  const given = noted ?? occasion;
  const events = story.eventsOf(given);
  if (given?.method === 'world.event')
    return reason('sink/webhook-believed', { type: `${given.params.type}`, did }, events);
  if (given?.method === 'sink.revoke' || given?.method === 'fault.set' || given?.method === 'shutdown')
    return reason('sink/ended-on-occasion', { did, occasion: occasionOf(given) }, events);
  if (given?.method === 'sink.prepare' && story.isOwn(given) && did === 'posted')
    return reason('sink/posted-at-prepare', {}, events);
  return undefined;
}

function onOtherDecision(story: Story, needs: string, did: string, access: Exchange | undefined): Reason | undefined {
  const other = story.learnt(needs === 'COMMIT' ? 'ABORT' : 'COMMIT');
  if (other === undefined) return undefined;
  const { occasion } = story;
  const facts = { did, answer: other.words };
  const events = story.eventsOf(other, occasion);
  if (other === access && other.result.value === 'RETIRED') return reason('sink/retired-misread', facts, events);
  if (other === access && other.method === 'log.cas') return reason('composite/lost-write-ignored', {}, events);
  return reason('sink/acted-against-decision', { ...facts, occasion: occasionOf(occasion) }, events);
}

function onOtherComposite(story: Story, needs: string, did: string, access: Exchange | undefined): Reason | undefined {
  const { occasion, compositeId, log, now } = story;
  const foreign = story.all.findLast(
    (each) => isOfLog(each) && each.outcome === needs && each.ended < now && !log.includes(each),
  );
  if (foreign === undefined || occasion === undefined) return undefined;
  const events = story.eventsOf(foreign, occasion);
  if (foreign.compositeId === compositeId) {
    const isNamed = story.isOwn(occasion) && occasion.params.compositeDigest === foreign.params.compositeDigest;
    return reason(isNamed ? 'sink/register-of-message' : 'sink/decision-of-twin', { did }, events);
  }
  const waiting = log.find(({ began, ended }) => began < foreign.ended && ended > foreign.began);
  if (waiting !== undefined && (foreign.events.length > 1 || waiting.events.length > 1))
    return reason('sink/reply-of-another', { did }, story.eventsOf(foreign, waiting));
  const { promise } = story;
  const isEarly =
    promise !== undefined &&
    foreign.ended > promise.ended &&
    occasion.at < promise.endedAt + (promise.params.ttlMs ?? 0);
  const isForAnother =
    access === undefined && (foreign.ended > occasion.began || (isEarly && occasion.method === 'clock.advance'));
  return isForAnother ? reason('sink/decision-of-another', { did }, events) : undefined;
}

function onNoDecision(story: Story, needs: string, did: string, access: Exchange | undefined): Reason | undefined {
  const { occasion, log, promise } = story;
  if (occasion === undefined) return undefined;
  const events = story.eventsOf(occasion, access);
  const isUnclear = access !== undefined && access.outcome !== 'EMPTY' && !isDecision(access.outcome);
  if (isUnclear && access.outcome === 'another register') {
    const restart = story.restartAfter(promise?.began ?? 0);
    return reason(
      restart ? 'sink/other-register-after-restart' : 'sink/other-register',
      { did },
      story.eventsOf(access, restart),
    );
  }
  if (isUnclear && (access.method === 'log.cas' || !isError(access.outcome)))
    return reason('sink/unclear-answer-acted-on', { did, call: access.method, answer: access.words }, events);
  if (isMessage(occasion)) {
    if (!story.isOwn(occasion)) return reason('sink/decision-of-another', { did }, events);
    const log =
      access === undefined ? 'it had not asked the log' : isUnclear ? 'the log did not answer' : 'the log was EMPTY';
    if ((occasion.method === 'sink.commit') === (needs === 'COMMIT'))
      return reason('sink/message-believed', { did, message: occasionOf(occasion), log }, events);
  }
  const answered = log.findLastIndex(({ outcome }) => outcome === 'EMPTY');
  const failed = log.slice(answered + 1).find((each) => each.at < (access?.at ?? occasion.at + 1));
  if ((occasion.method === 'clock.advance' || isUnclear) && failed !== undefined)
    return reason('sink/hold-timed-out', { did }, story.eventsOf(failed, access));
  if (isUnclear)
    return reason('sink/unclear-answer-acted-on', { did, call: access.method, answer: access.words }, events);
  if (access !== undefined) return reason('sink/acted-on-empty-log', { did }, events);
  return occasion.method === 'clock.advance'
    ? reason('sink/timer-without-log', { did }, events)
    : reason('sink/ended-on-occasion', { did, occasion: occasionOf(occasion) }, events);
}
