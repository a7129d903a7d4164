/** Calls of a sink that are wrong, whatever the log holds: posts, reservations and writes. */
import { actDigest } from '../../../model/composite/digest.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { Exchange } from './exchanges.ts';
import { isError, occasionOf, type Story } from './story.ts';

export function wrongCall(story: Story, call: Exchange): Reason | undefined {
  switch (call.method) {
    case 'world.post':
      return otherAct(story, call) ?? wrongKey(story, call) ?? needlessPost(story);
    case 'world.reserve':
      return wrongReserve(story, call);
    default:
      return undefined;
  }
}

function digestOf(act: object | undefined): string | undefined {
  try {
    return act && actDigest(act);
  } catch {
    return undefined;
  }
}

function otherAct(story: Story, post: Exchange): Reason | undefined {
  const { promise } = story;
  const digest = digestOf(post.params.act);
  if (promise === undefined || digest === promise.params.handle?.actDigest) return undefined;
  if (digest === digestOf(promise.params.hint)) return reason('sink/hint-posted', {});
  const staged = story.all.findLast(
    (each) =>
      each.method === 'sink.stage' &&
      digestOf(each.params.act) === digest &&
      (each.compositeId === story.compositeId || each.childId === story.childId),
  );
  if (staged === undefined) return reason('sink/act-changed', {});
  if (!story.isOwn(staged)) return reason('sink/act-of-another', { child: `${staged.childId}` });
  if (staged.began < promise.began) return undefined;
  const when = staged.began < promise.ended ? 'during the prepare' : 'after PREPARED';
  const restart = story.restartAfter(promise.ended);
  return reason(
    'sink/act-staged-later',
    { when: restart ? `${when}, with a restart before the post` : when },
    story.eventsOf(staged, restart),
  );
}

function wrongKey(story: Story, post: Exchange): Reason | undefined {
  const key = `${post.params.idempotencyKey}`;
  const earlier = story.calls('world.post').findLast(({ handleId }) => handleId === post.handleId);
  if (earlier !== undefined && earlier.params.idempotencyKey !== key) {
    if (story.confirmation !== undefined || story.isHopeless) return undefined;
    const restart = story.restartAfter(earlier.began);
    const lookup = story.answered('world.lookup', 'not found').find(({ began }) => began > earlier.began);
    const after = restart
      ? 'a restart'
      : lookup
        ? 'a look-up that found nothing'
        : `an attempt that got ${earlier.words}`;
    return reason('sink/new-key', { after }, story.eventsOf(earlier, restart));
  }
  const other = story.all.find(
    (each) => each.method === post.method && each.params.idempotencyKey === key && !story.isOwn(each),
  );
  if (other === undefined) return undefined;
  const restart = story.restartAfter(other.began);
  return reason(restart ? 'sink/key-reused-after-restart' : 'sink/key-shared', {}, story.eventsOf(other, restart));
}

/** A repeat under a key that the provider still knows is harmless. */
function needlessPost(story: Story): Reason | undefined {
  const { occasion, confirmation } = story;
  const said = story.states.find(({ outcome }) => outcome === 'CANNOT_POST' || outcome === 'EFFECTUATED');
  if (said === undefined || (confirmation === undefined && !story.isHopeless)) return undefined;
  const restart = story.restartAfter(said.ended);
  const facts = { occasion: occasionOf(restart ?? occasion) };
  const events = story.eventsOf(story.calls('world.post').at(-1), restart, occasion);
  return reason(said.outcome === 'CANNOT_POST' ? 'sink/posted-after-refusal' : 'sink/posted-again', facts, events);
}

/** Why the provider has made a second effect under one key. */
export function secondEffect(story: Story): Reason | undefined {
  const [earlier, last] = story.calls('world.post').slice(-2);
  if (earlier === undefined || last === undefined || earlier.params.idempotencyKey !== last.params.idempotencyKey)
    return undefined;
  const lookup = story.calls('world.lookup').findLast(({ began }) => began > earlier.began && began < last.began);
  const events = story.eventsOf(earlier, lookup);
  if (lookup === undefined) return reason('sink/repeated-without-lookup', { answer: earlier.words }, events);
  return isError(lookup.outcome) ? reason('sink/failed-lookup-ignored', { answer: lookup.words }, events) : undefined;
}

function wrongReserve(story: Story, { params: { reservationId }, handleId }: Exchange): Reason | undefined {
  const other = story.all.findLast((each) => each.params.reservationId === reservationId);
  if (other?.method === 'world.reserve' && other.outcome === 'accepted' && !story.isOwn(other)) {
    const restart = story.restartAfter(other.began);
    return reason(
      'sink/reservation-id-shared',
      { when: restart ? 'before and after a restart' : 'at the same time' },
      story.eventsOf(restart),
    );
  }
  const prepares = story.calls('sink.prepare').filter((each) => each.handleId === handleId);
  const [first, second] = prepares.slice(-2);
  const reserve = story.calls('world.reserve').findLast((each) => each.handleId === handleId);
  if (first === undefined || second === undefined || reserve === undefined || reserve.began < first.began)
    return undefined;
  const isOver = story.own.some(
    ({ method, began }) => began > reserve.began && (method === 'world.release' || method === 'world.post'),
  );
  if (isOver || reserve.params.reservationId === reservationId || story.restartAfter(first.began)) return undefined;
  if (first.outcome !== 'PREPARED' && first.ended < story.now) return undefined;
  const events = story.eventsOf(first, second);
  return reason(first.ended > second.began ? 'sink/overlap-reserved-twice' : 'sink/repeat-reserved-again', {}, events);
}

/** Why a write to the log was wrong; undefined if the last one came in its time. */
export function wrongWrite(story: Story): Reason | undefined {
  const { promise } = story;
  const write = story.log.find(({ method }) => method === 'log.cas');
  if (write === undefined) return undefined;
  if (write.params.value === 'COMMIT') return reason('sink/wrote-commit', {}, write.events);
  const occasion = story.all.findLast(
    ({ method, began, ended, params }) =>
      began < write.began && (method === 'initialize' || (ended > write.began && params.ms !== 0)),
  );
  if (
    occasion === undefined ||
    occasion.method === 'sink.abort' ||
    story.log.some(({ outcome, began }) => began < write.began && isError(outcome))
  )
    return undefined;
  const ttlMs = promise?.params.ttlMs ?? Number.POSITIVE_INFINITY;
  const afterMs = write.at - (promise?.endedAt ?? 0);
  if (afterMs >= ttlMs || story.isHopeless || !story.setting.isDriven) return undefined;
  /** A sibling's timer may have been due. */
  if (
    story.all.some(
      (each) => each.method === 'sink.prepare' && each.compositeId === story.compositeId && !story.isOwn(each),
    )
  )
    return undefined;
  const events = story.eventsOf(occasion, write, promise);
  const isTimer = occasion.method === 'clock.advance' || (occasion.method === 'initialize' && afterMs > 0);
  if (promise === undefined || !isTimer)
    return reason('sink/aborted-on-occasion', { occasion: occasionOf(occasion) }, events);
  return reason(
    promise.endedAt > promise.at ? 'sink/timer-early-after-slow-prepare' : 'sink/timer-early',
    { afterMs, ttlMs },
    events,
  );
}
