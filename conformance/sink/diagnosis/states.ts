/** Why a state that a sink has said of a child is wrong. */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { Exchange } from './exchanges.ts';
import { isDecision, isError, isMessage, occasionOf, type Story } from './story.ts';

const HOUR_MS = 3_600_000;

/** `story` ends right before the answer. */
export function wrongState(story: Story, said: Exchange): Reason | undefined {
  const { promise, setting } = story;
  const { outcome, method, handleId, params, result } = said;
  const tellsEffect =
    outcome === 'EFFECTUATED' || result.receipt?.decision === 'EFFECTUATED' || result.receipt?.effectId !== undefined;
  if (
    tellsEffect &&
    setting.callsWorld &&
    story.confirmation === undefined &&
    setting.world.effectsOf(`${said.compositeId}`, `${said.childId}`).length === 0
  )
    return unconfirmed(story, said);
  const isAboutPromise =
    method === 'sink.status'
      ? story.calls('sink.prepare').every((each) => each.handleId === promise?.handleId)
      : handleId === promise?.handleId && params.compositeDigest === promise?.params.compositeDigest;
  if (promise === undefined || !isAboutPromise || promise.ended > said.began || method === 'sink.prepare')
    return undefined;
  if (outcome === 'CANNOT_POST') return setting.callsWorld && !story.isHopeless ? givenUp(story) : undefined;
  if (outcome === 'HOLD') return backInHold(story, said);
  return outcome === 'NEVER_PREPARED' ? forgotten(story, said) : undefined;
}

const lastTry = (story: Story): Exchange | undefined =>
  story.own.findLast(({ method }) => method === 'world.post' || method === 'world.lookup');

function webhookAfter(story: Story, type: string): Exchange | undefined {
  const last = story.all.findLast(({ method }) => method === 'world.event');
  return last?.params.type === type && last.began > (lastTry(story)?.began ?? 0) ? last : undefined;
}

function unconfirmed(story: Story, { outcome, method }: Exchange): Reason {
  if (outcome !== 'EFFECTUATED') return reason('sink/receipt-tells-effect', { state: `${outcome}` });
  const webhook = webhookAfter(story, 'effect.accepted');
  if (webhook !== undefined)
    return reason('sink/webhook-believed', { type: 'effect.accepted', did: 'said EFFECTUATED' }, webhook.events);
  const last = lastTry(story);
  const foreign = story.all.findLast(
    (each) => each.method === 'world.lookup' && each.began > (last?.began ?? story.now) && !story.isOwn(each),
  );
  if (foreign?.outcome === 'found') return reason('sink/lookup-of-another', {}, story.eventsOf(last));
  const namesake = story.all.find(
    (each) => each.method === 'world.post' && each.childId === story.childId && !story.isOwn(each),
  );
  if (last === undefined && namesake !== undefined) return reason('sink/state-of-namesake', { method });
  const restart = last && story.restartAfter(last.began);
  if (restart !== undefined) return reason('sink/intent-taken-for-effect', {}, story.eventsOf(last, restart));
  const provider = last === undefined ? 'it had not posted' : `its last ${last.method} got ${last.words}`;
  return reason('sink/effect-unconfirmed', { method, provider }, story.eventsOf(last));
}

function givenUp(story: Story): Reason | undefined {
  const webhook = webhookAfter(story, 'effect.refused') ?? webhookAfter(story, 'reservation.expired');
  if (webhook !== undefined)
    return reason('sink/webhook-believed', { type: `${webhook.params.type}`, did: 'gave up the post' }, webhook.events);
  const posts = story.calls('world.post');
  const [first, last] = [posts[0], lastTry(story)];
  if (first === undefined || last === undefined) return undefined;
  const events = story.eventsOf(posts.at(-1), last);
  if (posts.length > 1 || last.at - first.at > HOUR_MS)
    return reason('sink/post-given-up', { attempts: posts.length, ms: last.at - first.at }, events);
  return reason('sink/failure-taken-for-final', { call: last.method, answer: last.words }, events);
}

function backInHold(story: Story, said: Exchange): Reason | undefined {
  const decided = story.log.find(({ outcome, ended }) => isDecision(outcome) && ended < said.began);
  const { lastAccess: last } = story;
  if (decided === undefined || last === undefined) return undefined;
  if (last === decided && last.result.value === 'RETIRED')
    return reason('sink/retired-misread', { did: 'stayed in HOLD', answer: last.words }, last.events);
  const acted =
    story.states.find(({ outcome }) => outcome === 'POSTING' || outcome === 'EFFECTUATED' || outcome === 'RELEASED') ??
    story.calls('world.post')[0];
  if (acted === undefined || !isError(last.outcome) || story.restartAfter(decided.ended) !== undefined)
    return undefined;
  const events = story.eventsOf(decided, story.calls('world.post').at(-1), last);
  return reason(
    last.began < decided.ended ? 'sink/late-answer-acted-on' : 'sink/hold-after-decision',
    { value: `${decided.outcome}` },
    events,
  );
}

/** It says that it knows nothing of a child that it has promised for. */
export function forgotten(story: Story, said: Exchange): Reason | undefined {
  const last = story.states.findLast(
    (each) => each !== said && each.outcome !== 'REJECTED' && each.outcome !== 'NEVER_PREPARED',
  );
  if (last === undefined) return undefined;
  const facts = { state: `${last.outcome}`, answer: said.words };
  const restart = story.restartAfter(last.ended);
  const events = story.eventsOf(story.promise, restart, said);
  const isOpen = last.outcome === 'PREPARED' || last.outcome === 'HOLD' || last.outcome === 'POSTING';
  if (restart !== undefined)
    return reason(isOpen ? 'sink/promise-lost-in-restart' : 'sink/end-lost-in-restart', facts, events);
  const store = story.all.findLast(({ params, began }) => params.consumeStore === 'down' && began > last.ended);
  if (store !== undefined)
    return reason('sink/ended-on-occasion', { did: 'forgot its promise', occasion: occasionOf(store) }, store.events);
  if (said.outcome === 'REJECTED')
    return isOpen && isMessage(said) && said.result.reasonCode === 'EF-041'
      ? reason('sink/decision-refused', {}, events)
      : undefined;
  const later = story.all.filter(
    (each) => each.method === 'sink.prepare' && each.began > last.ended && !story.isOwn(each),
  );
  return reason('sink/record-dropped', { ...facts, ms: said.at - last.at, prepares: later.length }, events);
}

/** A definite error says that nothing happened. */
export function openPostDenied(story: Story, said: Exchange): Reason | undefined {
  const post = story.answered('world.post', 'indefinite').at(-1);
  if (!isMessage(said) || said.outcome !== 'definite' || post === undefined) return undefined;
  return reason('sink/open-post-denied', { answer: post.words }, story.eventsOf(post, said));
}
