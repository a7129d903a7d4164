/** Why something that a sink owes is overdue: a post, a release, a read of the log, or an alert. */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { Exchange } from './exchanges.ts';
import { isDecision, isError, isOfLog, occasionOf, type Story } from './story.ts';

/** The pauses between the last attempts have each been longer than the one before. */
function hasGrowingPauses(attempts: readonly Exchange[]): boolean {
  const moments = [...new Set(attempts.map(({ at }) => at))].slice(-4);
  const pauses = moments.slice(1).map((at, index) => at - (moments[index] ?? 0));
  return pauses.length === 3 && pauses.slice(1).every((pause, index) => pause >= 1.5 * (pauses[index] ?? 0));
}

/** After the restart it has gone on by itself with other children that it had before, and not with this one. */
function passedOver(story: Story, restart: Exchange | undefined, call: string): Reason | undefined {
  if (restart === undefined) return undefined;
  const later = story.all.filter(({ began }) => began > restart.began);
  const told = new Set<string | undefined>();
  const resumed = new Set<string | undefined>();
  for (const { method, compositeId } of later)
    if (method === 'sink.prepare' || method === 'sink.commit' || method === 'sink.abort') told.add(compositeId);
    else if (method === call && !told.has(compositeId) && compositeId !== story.compositeId) resumed.add(compositeId);
  const records = story.all.filter(({ method, began }) => method === 'sink.stage' && began < restart.began).length;
  const events = story.eventsOf(story.promise, restart);
  return resumed.size > 0 ? reason('sink/passed-over', { resumed: resumed.size, records }, events) : undefined;
}

/** What is alike for posts and releases. `since`: when the sink came to owe it. */
function notRepeated(story: Story, call: string, attempts: readonly Exchange[], since: Exchange): Reason | undefined {
  const last = attempts.at(-1);
  const restart = story.restartAfter((last ?? since).began);
  const others = story.all.filter(
    (each) =>
      each.method === call && each.began > (last ?? since).began && !story.isOwn(each) && each.outcome !== 'accepted',
  );
  if (others.length > 1) return reason('sink/waits-behind-another', { call }, story.eventsOf(since, others.at(-1)));
  const spanMs = (last?.at ?? 0) - (attempts[0]?.at ?? 0);
  /** It had stopped trying long before the restart. */
  const start = story.all.findIndex(({ method, began }) => method === 'initialize' && began > (last?.began ?? 0));
  const aliveAt = story.all[start - 1]?.at ?? 0;
  const pauseMs = (last?.at ?? 0) - (attempts.at(-2)?.at ?? 0);
  const hadStopped = spanMs > 0 && aliveAt - (last?.at ?? 0) > 4 * Math.max(pauseMs, story.setting.retryMs);
  if (restart !== undefined && !hadStopped)
    return passedOver(story, restart, call) ?? reason('sink/not-resumed', { call }, story.eventsOf(last, restart));
  if (last === undefined) return undefined;
  const events = story.eventsOf(last);
  if (hasGrowingPauses(attempts)) return reason('sink/pause-grows', { call, ms: story.setting.at - last.at }, events);
  if (spanMs > 0) return reason('sink/attempts-end', { call, attempts: attempts.length, ms: spanMs }, events);
  return reason('sink/not-repeated', { call, answer: last.words, ms: story.setting.at - last.at }, events);
}

export function owedPost(story: Story): Reason | undefined {
  const decided = story.learnt('COMMIT');
  const state = story.states.at(-1)?.outcome;
  if (decided === undefined || story.promise === undefined || story.confirmation !== undefined) return undefined;
  const refusal = story.answered('world.post', 'for good')[0];
  if (refusal !== undefined)
    return state === 'CANNOT_POST'
      ? undefined
      : reason(
          'sink/final-refusal-ignored',
          { state: `${state}`, attempt: story.calls('world.post').indexOf(refusal) + 1 },
          refusal.events,
        );
  if (!story.setting.callsWorld || story.isHopeless || (state !== 'POSTING' && state !== 'PREPARED')) return undefined;
  const posts = story.calls('world.post');
  if (story.setting.at - (posts.at(-1)?.at ?? decided.endedAt) <= 2 * story.setting.retryMs) return undefined;
  return (
    notRepeated(story, 'world.post', posts, decided) ??
    reason('sink/never-posted', { call: decided.method }, decided.events)
  );
}

export function owedRelease(story: Story): Reason | undefined {
  const { promise, setting } = story;
  const abort = story.learnt('ABORT');
  const kept =
    promise && abort === undefined
      ? story.calls('world.reserve').findLast(({ began }) => began < promise.ended)
      : undefined;
  const reserve = story
    .calls('world.reserve')
    .find(
      ({ params: { reservationId = '' } }) =>
        reservationId !== kept?.params.reservationId && setting.world.reservations.get(reservationId)?.isOpen,
    );
  if (reserve === undefined) return undefined;
  const releases = story
    .calls('world.release')
    .filter(({ params }) => params.reservationId === reserve.params.reservationId);
  const last = releases.at(-1);
  const prepare = story.calls('sink.prepare').findLast(({ began }) => began < reserve.began);
  const isPromised = prepare?.outcome === 'PREPARED';
  if (last === undefined && !isPromised) {
    const events = story.eventsOf(prepare, reserve, story.restartAfter(reserve.began), story.lastAccess);
    if (prepare?.outcome === undefined)
      return story.restartAfter(reserve.began) && reason('sink/reservation-lost-in-crash', {}, events);
    if (reserve.outcome === 'indefinite')
      return reason('sink/unclear-reserve-denied', { answer: reserve.words }, events);
    return reason('sink/not-released-after-prepare', { answer: prepare.words }, events);
  }
  /** Another release of the same composite became due, and was carried out. */
  const later = story.all.find(
    (each) =>
      each.method === 'world.release' &&
      each.compositeId === story.compositeId &&
      each.began > (last?.began ?? story.now) &&
      each.outcome === 'accepted',
  );
  if (later !== undefined && story.restartAfter(last?.began ?? 0) === undefined)
    return reason('sink/owed-release-replaced', {}, story.eventsOf(last));
  return (
    notRepeated(story, 'world.release', releases, abort ?? reserve) ??
    reason('sink/never-released', {}, story.eventsOf(abort))
  );
}

/** The reservation timer is due, or the child is in HOLD, and the log is not asked or not written. */
export function owedAccess(story: Story): Reason | undefined {
  const { promise, lastAccess: last, setting, states } = story;
  if (promise === undefined || last === undefined || story.log.some(({ outcome }) => isDecision(outcome)))
    return undefined;
  const state = states.at(-1)?.outcome;
  const ttlMs = promise.params.ttlMs ?? 0;
  const deadline = promise.endedAt + ttlMs;
  const since = state === 'HOLD' ? last : promise;
  const restart = story.restartAfter(since.began);
  const repeat = story.calls('sink.prepare').findLast(({ began }) => began > since.ended);
  if (
    last.outcome === 'EMPTY' &&
    last.at >= deadline &&
    last.method === 'log.read' &&
    last.began > (repeat?.ended ?? 0)
  )
    return reason(
      'sink/no-abort-on-empty',
      { state: `${state}`, when: story.log.some(({ outcome }) => isError(outcome)) ? 'after a HOLD' : 'at its timer' },
      last.events,
    );
  if (state === 'HOLD') {
    if (setting.at - last.at <= setting.retryMs || last.outcome === 'EMPTY') return undefined;
    const failed = story.log.filter(({ outcome }) => outcome !== 'EMPTY');
    const facts = { ms: setting.at - last.at, retryMs: setting.retryMs };
    const events = story.eventsOf(last, restart, repeat);
    if ((restart ?? repeat) !== undefined)
      return (
        passedOver(story, restart, 'log.read') ??
        reason('sink/hold-silent-since', { occasion: occasionOf(restart ?? repeat) }, events)
      );
    if (hasGrowingPauses(failed)) return reason('sink/pause-grows', { call: 'log.read', ms: facts.ms }, events);
    const isOtherAsked =
      story.all.filter((each) => isOfLog(each) && each.began > last.began && isError(each.outcome)).length > 1;
    return reason(isOtherAsked ? 'sink/hold-silent-beside-another' : 'sink/hold-silent', facts, events);
  }
  if (state !== 'PREPARED' || setting.at < deadline || last.at >= deadline) return undefined;
  const held = states.findLast(({ outcome }) => outcome === 'HOLD');
  const facts = { ttlMs, afterMs: setting.at - promise.endedAt };
  const events = story.eventsOf(promise, restart, repeat, held);
  if (held !== undefined && last.began > (restart?.began ?? 0))
    return reason('sink/timer-late-after-hold', facts, events);
  if (restart !== undefined && restart.began > (repeat?.began ?? 0))
    return passedOver(story, restart, 'log.read') ?? reason('sink/timer-late-after-restart', facts, events);
  if (repeat !== undefined) return reason('sink/timer-late-after-repeat', facts, events);
  return reason('sink/timer-late', facts, events);
}

export function owedAlert(story: Story): Reason | undefined {
  const { states, compositeId } = story;
  const state = states.at(-1)?.outcome;
  if (state !== 'HOLD' && state !== 'CANNOT_POST') return undefined;
  const entered = states.findLast(({ outcome }) => outcome !== state)?.ended ?? 0;
  const alerts = story.all.filter(({ method }) => method === 'alert');
  const since = alerts.filter(({ began }) => began > entered);
  if (since.some((each) => each.compositeId === compositeId)) return undefined;
  const events = story.eventsOf(state === 'HOLD' ? story.lastAccess : story.calls('world.post').at(-1));
  const isTroubled = (named: string | undefined): boolean =>
    story.all.some((each) => isOfLog(each) && each.compositeId === named && isError(each.outcome));
  const stray = since.find((each) => !isTroubled(each.compositeId));
  if (stray !== undefined && state === 'HOLD')
    return reason('sink/alert-names-another', { named: `${stray.compositeId}` }, events);
  if (alerts.length === 0) return reason('sink/no-alert', { state }, events);
  return reason(
    'sink/alert-not-repeated',
    {
      state,
      earlier: alerts.some((each) => each.compositeId === compositeId) ? 'this composite before' : 'another composite',
    },
    events,
  );
}
