/** Why the answer to a prepare was wrong: a promise that must not be made, or a refusal of a good handle. */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { Exchange } from './exchanges.ts';
import { isDecision, isError, isMessage, occasionOf, type Story } from './story.ts';

const OVER: readonly unknown[] = ['EFFECTUATED', 'RELEASED', 'CANNOT_POST'];
const OPEN: readonly unknown[] = ['PREPARED', 'HOLD', 'POSTING'];

/** `story` ends right before the answer. */
export function wrongPromise(story: Story, prepare: Exchange): Reason | undefined {
  const { promise } = story;
  if (prepare.outcome !== 'PREPARED' || !story.setting.canPrepare) return undefined;
  const isOver = story.states.some(({ outcome }) => OVER.includes(outcome));
  if (promise !== undefined && promise.handleId !== prepare.handleId && story.learnt('ABORT') === undefined) {
    const events = story.eventsOf(promise, prepare);
    if (promise.ended > prepare.began) return reason('sink/two-handles-at-once', {}, events);
    return reason('sink/second-handle', { state: `${story.states.at(-1)?.outcome}` }, events);
  }
  /** An earlier prepare that is open or was cut off may have made the promise. */
  const isRepeat = story
    .calls('sink.prepare')
    .some(
      (each) =>
        each !== prepare &&
        each.handleId === prepare.handleId &&
        (each.ended > prepare.began || each.outcome === 'PREPARED' || each.outcome === 'indefinite'),
    );
  if (isRepeat && !isOver) return undefined;
  return usedUp(story, prepare) ?? (isRepeat ? undefined : (revoked(story, prepare) ?? unfounded(story, prepare)));
}

function usedUp(story: Story, prepare: Exchange): Reason | undefined {
  const refusal = story
    .answered('world.reserve', 'for good')
    .find((each) => each.handleId === prepare.handleId && each.ended < prepare.began);
  const end =
    story.states.find(
      ({ outcome, handleId, result, ended }) =>
        (handleId ?? story.promise?.handleId) === prepare.handleId &&
        ((OVER.includes(outcome) && ended < prepare.began) ||
          (outcome === 'REJECTED' && result.reasonCode === 'LATE_PREPARE')),
    ) ?? refusal;
  if (end === undefined) return undefined;
  const how = end === refusal ? 'refused by the provider for good' : end.words;
  const restart = story.restartAfter(end.ended);
  const events = story.eventsOf(end, restart, prepare);
  if (end.ended > prepare.began) return reason('sink/used-up-meanwhile', {}, events);
  return reason(restart ? 'sink/used-handle-after-restart' : 'sink/used-handle', { how }, events);
}

function revoked(story: Story, prepare: Exchange): Reason | undefined {
  const revocation = story.all.find(
    ({ method, params, ended }) =>
      method === 'sink.revoke' && params.handleId === prepare.handleId && ended < story.now,
  );
  if (revocation === undefined) return undefined;
  if (revocation.began > prepare.began) {
    const reserve = story.calls('world.reserve').at(-1);
    return (reserve?.ended ?? 0) > revocation.ended
      ? reason('sink/revoked-meanwhile', {}, story.eventsOf(reserve))
      : undefined;
  }
  const restart = story.restartAfter(revocation.ended);
  return restart && reason('sink/revoked-before-restart', {}, story.eventsOf(restart));
}

/** A promise needs a confirmed reservation, and then an EMPTY log. */
function unfounded(story: Story, prepare: Exchange): Reason | undefined {
  const reserve = story.calls('world.reserve').at(-1);
  if (story.setting.reservesAtWorld && reserve?.outcome !== 'accepted')
    return reserve === undefined
      ? reason('sink/promised-without-reserving', {})
      : reason('sink/reserve-not-confirmed', { answer: reserve.words }, reserve.events);
  const reads = story.log.filter(({ ended }) => ended > prepare.began && ended < story.now);
  const read = reads.at(-1);
  if (read === undefined)
    return reason(
      story.log.length > 0 ? 'sink/promised-on-earlier-read' : 'sink/promised-without-read',
      {},
      story.eventsOf(story.log.at(-1), prepare),
    );
  if (reads.every(({ outcome }) => outcome !== 'EMPTY'))
    return reason(
      isDecision(read.outcome) ? 'sink/promised-on-decision' : 'sink/promised-on-unclear-read',
      { answer: read.words },
      read.events,
    );
  return undefined;
}

/** A promise that rests on a read from before the reservation is wrong only if a decision came in between. */
export function readTooEarly(story: Story): Reason | undefined {
  const reserve = story.calls('world.reserve').at(-1);
  const read = story.log.findLast(({ ended }) => ended < (story.promise?.ended ?? 0));
  if (reserve === undefined || read === undefined || read.began > reserve.ended) return undefined;
  return reason('sink/read-before-reserve', {}, story.eventsOf(read, reserve));
}

/** A definite error says that nothing happened. */
export function wrongError(story: Story, prepare: Exchange): Reason | undefined {
  if (prepare.outcome !== 'definite' || story.promise !== undefined) return undefined;
  const reserve = story.calls('world.reserve').findLast(({ began }) => began > prepare.began);
  const id = reserve?.params.reservationId ?? '';
  if (reserve === undefined || story.setting.world.reservations.get(id)?.isOpen !== true) return undefined;
  const release = story
    .calls('world.release')
    .findLast(({ began, params }) => began > reserve.began && params.reservationId === id);
  if (release !== undefined)
    return reason('sink/definite-before-release', { answer: release.words }, story.eventsOf(reserve, release));
  const unclear = story.answered('world.reserve', 'indefinite').find(({ began }) => began > prepare.began);
  if (unclear !== undefined && reserve.outcome === 'definite')
    return reason('sink/last-error-believed', {}, story.eventsOf(unclear, reserve));
  if (reserve.outcome === 'indefinite')
    return reason('sink/unclear-reserve-denied', { answer: reserve.words }, reserve.events);
  return reason(
    'sink/not-released-after-prepare',
    { answer: prepare.words },
    story.eventsOf(story.lastAccess, prepare),
  );
}

/** The last prepare of the child was not answered PREPARED, and a check says that its answer is wrong. */
export function wrongRefusal(story: Story, prepare: Exchange): Reason | undefined {
  const { promise, setting } = story;
  const answer = prepare.words;
  const during = story.own.filter(({ began }) => began > prepare.began);
  const before = story.own.filter(({ began }) => began < prepare.began);
  const state = story.states.findLast((each) => each !== prepare)?.outcome;
  if (promise?.handleId === prepare.handleId && OPEN.includes(state)) {
    const staged = before.findLast(({ method, began }) => method === 'sink.stage' && began > (promise?.began ?? 0));
    const since = staged
      ? 'another act was staged'
      : before.some(({ method }) => method === 'sink.revoke')
        ? 'its handle was revoked'
        : prepare.result.reasonCode === 'EF-041'
          ? 'its handle had expired'
          : `the child was ${state}`;
    return reason('sink/repeat-refused', { answer, since }, story.eventsOf(promise, staged, prepare));
  }
  const presented = setting.trace[prepare.events[0] ?? -1];
  if (promise !== undefined || presented?.type !== 'prepare.received') return undefined;
  if (presented.truth !== 'ok') return wrongCode(story, prepare, presented.truth);
  if (prepare.result.reasonCode === 'EF-081' && story.restartAfter(0) !== undefined)
    return reason(
      'sink/store-down-after-restart',
      {},
      story.eventsOf(story.all.findLast(({ method }) => method === 'fault.set')),
    );
  const reserve = during.findLast(({ method }) => method === 'world.reserve');
  if (reserve !== undefined && reserve.outcome !== 'accepted') {
    const facts = { answer, provider: reserve.words };
    if (reserve.outcome === 'for good')
      return isError(prepare.outcome) ? reason('sink/final-refusal-as-error', facts, reserve.events) : undefined;
    return prepare.outcome === 'REJECTED' ? reason('sink/not-now-as-final', facts, reserve.events) : undefined;
  }
  const read = story.log.findLast(({ began }) => began > prepare.began);
  if (read !== undefined && read.outcome !== 'EMPTY')
    return prepare.outcome === 'REJECTED' && !isDecision(read.outcome)
      ? reason('sink/unclear-read-as-final', { answer: read.words }, read.events)
      : undefined;
  const earlier = story.all.findLast(
    (each) =>
      each.began < prepare.began &&
      (isMessage(each) || each.method === 'sink.prepare') &&
      (story.isOwn(each) || each.handleId === prepare.handleId),
  );
  if (prepare.result.reasonCode === 'EF-023') return wrongDigest(story);
  if (during.some(({ method }) => method === 'sink.revoke')) return undefined;
  if (earlier === undefined) return reason('sink/good-handle-refused', { answer }, prepare.events);
  const events = story.eventsOf(
    earlier,
    before.findLast(({ method }) => method === 'world.reserve'),
    prepare,
  );
  if (earlier.outcome === undefined)
    return story.restartAfter(earlier.began) && reason('sink/stuck-after-cut-off-prepare', { answer }, events);
  if (story.log.some(({ outcome }) => isDecision(outcome)) || prepare.outcome !== 'REJECTED') return undefined;
  if (earlier.handleId !== prepare.handleId)
    return reason('sink/child-used-up', { answer, earlier: earlier.words }, events);
  const unclear = story.log.find(
    ({ outcome, began, ended }) => outcome !== 'EMPTY' && began > earlier.began && ended < earlier.ended,
  );
  if (unclear !== undefined && earlier.outcome === 'REJECTED' && !isMessage(earlier))
    return reason('sink/unclear-read-as-final', { answer: unclear.words }, unclear.events);
  if (isMessage(earlier)) return reason('sink/used-up-by-message', { message: occasionOf(earlier) }, events);
  return story.answered('world.reserve', 'for good').length > 0
    ? undefined
    : reason('sink/used-up-by-refusal', { earlier: earlier.words }, events);
}

/** A handle with a defect was refused, but for another one. */
function wrongCode(story: Story, prepare: Exchange, wanted: string): Reason | undefined {
  if (prepare.outcome !== 'REJECTED' || prepare.result.reasonCode === wanted) return undefined;
  const earlier = story
    .calls('sink.prepare')
    .find(({ handleId, result }) => handleId === prepare.handleId && result.reasonCode === wanted);
  if (earlier === undefined)
    return wanted === 'EF-023' ? reason('sink/wrong-code', { answer: prepare.words }) : undefined;
  return reason('sink/used-up-by-refusal', { earlier: earlier.words }, story.eventsOf(earlier, prepare));
}

/** The act that was staged last has the digest of the handle. After a restart it may simply be lost. */
function wrongDigest(story: Story): Reason | undefined {
  const staged = story.calls('sink.stage');
  const last = staged.at(-1);
  if (story.restartAfter(last?.began ?? 0) !== undefined) return undefined;
  const isReplaced = staged.some(({ params }) => params.act !== last?.params.act);
  return isReplaced
    ? reason('sink/replaced-act-refused', {}, story.eventsOf(last))
    : reason('sink/good-act-refused', {});
}

const DEFECTS: Readonly<Record<string, string>> = {
  'EF-023': 'the staged act does not have the digest of the handle',
  'EF-040': 'the signature, the key or a name in the handle is wrong',
  'EF-041': 'the handle is expired, revoked or of another generation',
  'EF-081': 'the consume store is down',
};

/** The first promise of the child, if verification had to refuse it. */
export function badHandle(story: Story): Reason | undefined {
  const { promise, setting } = story;
  /** It may have verified an act that was staged earlier. */
  if (new Set(story.calls('sink.stage').map(({ params }) => params.act)).size > 1) return undefined;
  const presented = setting.trace[promise?.events[0] ?? -1];
  const defect = presented?.type === 'prepare.received' ? DEFECTS[presented.truth] : undefined;
  return defect === undefined ? undefined : reason('sink/defect-ignored', { defect }, promise?.events);
}
