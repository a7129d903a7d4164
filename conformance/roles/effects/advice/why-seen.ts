/**
 * The cause of a harm that no single answer of a provider explains: which party did the harmful write or call, and what it had
 * read or been told. The faults of the schedule are not asked. A code with a fix is given only if all that the fix needs was seen.
 */

import { lengthText } from '../clock/lengths.ts';
import { passedIn } from '../clock/telling.ts';
import { answerTo } from '../verdict/accesses.ts';
import { type CallEvent, callsIn, type Event, isDelivery, PROGRAM } from '../verdict/events.ts';
import { endOf, GIVEN, isCrash, isTimePassing, kindOfCall, type Lane, sentAt, timeOf } from '../verdict/lanes.ts';
import { undoes } from './evidence.ts';
import { isKnown, producers, shares, withCaller, withRacers } from './parties.ts';
import { type Advice, advise } from './reasons.ts';
import { isReading, isTroubled, type Scene } from './scene.ts';
import { turnsOf } from './turns.ts';

export interface Account extends Advice {
  /** The steps that did the harm, if that is certain. */
  readonly culprits?: readonly CallEvent[];
}

/** A program that takes a lock or a claim has tried what the fixes for races ask for. */
const GUARD = /\bfor (no key )?(update|share)\b|advisory|get_lock|^lock|NX\b|^EVAL/i;
/** A program may pass every repeat on, and leave it to its provider to refuse it. The mock does so only if it is told. */
const GUARDED =
  'If the real provider refuses such a repeat, say so in the file: by its "key", or by "unique" or "balance" of the effect';

const isDouble = ({ harm }: Scene): boolean => harm.rule === 'SAGA-DOUBLE' || harm.rule === 'EFFECT-HINT';
const isMissing = ({ harm }: Scene): boolean => ['SAGA-SUCCESS', 'EFFECT-ACK', 'EFFECT-BOOKS'].includes(harm.rule);
const isCopy = (a: CallEvent | undefined, b: CallEvent | undefined): boolean =>
  a !== undefined &&
  b?.isVaried !== true &&
  (['label', 'subject', 'key', 'effect', 'verb'] as const).every((part) => a[part] === b?.[part]);
/** Nothing but the order of the requests can have led to the harm. */
const isPlain = ({ events, calls }: Scene): boolean => !events.some(isDelay) && !calls.some(isTroubled);
/** The clock holds something up, which it does not do at the end of every run. */
const isDelay = (event: Event): boolean => event.type === 'note' && event.party === 'clock' && !isTimePassing(event);

const KEYS: Readonly<Record<string, string>> = {
  'twice/new-key': 'The two calls had different idempotency keys',
  'twice/no-key': 'Neither call had an idempotency key',
  'twice/same-key': 'The provider carried out both, although they had the same key',
};

export function whySeen(scene: Scene): Account {
  const { harm, writes, calls, events } = scene;
  const { code } = harm.reason;
  const isAboutCalls = /^(twice|left|missing|phantom)\/(?!key-elsewhere|mock|no-fault-)/.test(code);
  const isAmongParties = new Set(writes.map((call) => scene.laneOf(call))).size > 1 && !calls.some(isTroubled);
  /** A provider may rightly refuse what another party has made pointless. */
  const isUnprovoked =
    /^(left|missing)/.test(code) &&
    scene.lanes.length > 1 &&
    calls.every(({ fault }) => fault === null) &&
    overlapIn(scene) !== undefined;
  const isWider =
    isAboutCalls &&
    (isAmongParties ||
      isUnprovoked ||
      events.some(isDelay) ||
      (code === 'twice/same-key' && events.some(isTimePassing)));
  if (code !== 'unexplained' && code !== 'invariant/changed' && !isWider) {
    const cause = !isAboutCalls ? harm.cause : isDouble(scene) ? withRacers(scene) : withCaller(scene);
    return { ...harm, cause: isDouble(scene) && !calls.some(isTroubled) ? cause + producers(scene) : cause };
  }
  const account = withUnsentUndo(
    scene,
    staleRead(scene) ??
      paidLate(scene) ??
      swallowed(scene) ??
      overlap(scene) ??
      repeated(scene) ??
      skipped(scene) ??
      inSequence(scene),
  );
  if (code === 'invariant/changed') return { ...harm, cause: `${account.cause}. The query ${harm.cause}` };
  if (code === 'unexplained' && harm.fix !== '') return { ...account, fix: harm.fix };
  if (code === 'twice/confirmed-no-keys' && account.reason.code === 'twice/repeated')
    return { ...account, fix: `${account.fix}. ${GUARDED}` };
  if (KEYS[code] === undefined) return account;
  /** After a long time a provider has forgotten even a stable key. */
  return {
    ...(account.fix === '' && !events.some(isDelay) ? harm : account),
    cause: `${account.cause}. ${KEYS[code]}`,
  };
}

/** An effect is left, and nothing has tried to take it back. If its own request then refused, other orders do not matter. */
function withUnsentUndo(scene: Scene, account: Account): Account {
  const { harm, calls, writes, lanes, routes, events } = scene;
  const made = writes.findLast((call) => scene.isForHarmed(call));
  const verb = made?.changes.at(-1)?.to === 'held' ? 'abort' : 'undo';
  const [route, other] = routes.filter((each) => each.verb === verb);
  const isTried = calls.some((call) => undoes(call) && call.effect === harm.effect);
  if (harm.rule !== 'SAGA-LEAK' || !harm.isAtProvider || account.fix !== '' || !made || !route || isTried)
    return account;
  const lane = scene.laneOf(made);
  const isApart = (each: Lane) =>
    each === lane || each.name === GIVEN || (each.request !== undefined && !scene.isForHarmed(each.request));
  const own = lane.calls.filter((call) => timeOf(call) >= timeOf(made) && !isReading(call));
  const isAlone = lane.request?.heard === 'refused' && lanes.every(isApart) && isPlain(scene) && !events.some(isCrash);
  const told = isAlone ? `${scene.name(lane)} ${scene.deeds(own, lane.request)}` : account.cause;
  const seen = `${told}. No ${verb}${other || !route.call ? '' : ` (${route.call})`} was sent`;
  return { ...account, cause: seen, reason: { ...account.reason, facts: { ...account.reason.facts, seen } } };
}

const doneAt = (call: CallEvent): number => call.doneAt ?? timeOf(call);

/** One party reads, another changes that, and the first then acts without a second look. */
function staleRead(scene: Scene): Account | undefined {
  const { calls, writes, events } = scene;
  const changing = calls.filter((call) => scene.hasChanged(call));
  const shownAt = (write: CallEvent) => doneAt(scene.commitOf(write));
  /** Once two parties have each added a row, the record is doubled, and a later write is not to blame. */
  const doubling = writes
    .filter(({ label }) => isDouble(scene) && /^insert/i.test(label))
    .findLast((call, _, all) =>
      all.some((each) => shares(each, call) && scene.laneOf(each) !== scene.laneOf(call) && each.label !== call.label),
    );
  for (const act of [
    ...changing.filter(() => writes.length === 0 || scene.harm.isAtProvider),
    ...writes.filter((call) => timeOf(call) <= timeOf(doubling ?? call)),
  ].toReversed()) {
    const lane = scene.laneOf(act);
    const reads = lane.calls.filter((call) => isReading(call) && timeOf(call) < timeOf(act));
    for (const other of changing.filter((call) => doneAt(call) < doneAt(act) && scene.laneOf(call) !== lane)) {
      const [rival, read] = [scene.laneOf(other), reads.findLast((each) => shares(each, other))];
      if (read === undefined || doneAt(read) > shownAt(other) || !isKnown(lane) || !isKnown(rival)) continue;
      /** The lane of a job has all its rounds, and an earlier round's read says nothing. */
      if (
        lane.request === undefined &&
        !lane.calls.some((call) => sentAt(call) < shownAt(other) && timeOf(other) < endOf(call))
      )
        continue;
      const [action, partner] = [scene.name(lane), scene.name(rival)];
      const between =
        timeOf(other) < timeOf(read)
          ? `while ${partner} had not yet committed ${scene.call(other)}`
          : `before ${partner} ${scene.deeds(rival.calls.filter((call) => call === other || (writes.includes(call) && doneAt(read) < doneAt(call) && doneAt(call) < doneAt(act))))}`;
      const acts = lane.calls.filter(
        (call) => changing.includes(call) && doneAt(call) > Math.max(doneAt(other), doneAt(read)),
      );
      const passed = events
        .filter((each) => timeOf(read) < timeOf(each) && timeOf(each) < doneAt(act))
        .reduce((sum, each) => sum + passedIn(each), 0);
      const seen = `${action} ${scene.deed(read)} ${between}; ${action} then${passed > 0 ? `, ${lengthText(passed)} after its read,` : ''} ${scene.deeds(acts)}`;
      const isUnchecked = isDouble(scene) || acts.some((each) => shares(each, read));
      const culprits = isDouble(scene)
        ? twiceIn(scene)
        : acts.filter(
            (each) => shares(each, read) || (isUnchecked && writes.includes(each) && !scene.isBesideHarmed(each)),
          );
      return { ...raced(scene, [lane, rival], seen, isUnchecked, act), culprits };
    }
  }
  return undefined;
}

const twiceIn = (scene: Scene): readonly CallEvent[] =>
  scene.writes.filter(
    (call, _, all) => isDouble(scene) && all.some((other) => other !== call && kindOfCall(other) === kindOfCall(call)),
  );

/** `isUnchecked`: both have acted where only one may. */
function raced(
  scene: Scene,
  [one, other]: readonly [Lane, Lane],
  seen: string,
  isUnchecked: boolean,
  at?: CallEvent,
): Advice {
  const isOpen = isUnchecked && isPlain(scene) && !scene.calls.some(({ label }) => GUARD.test(label));
  const advice = advise(isOpen ? (isCopy(one.request, other.request) ? 'met/copy' : 'met/rival') : 'seen/overlap', {
    seen,
  });
  const facts = { seen, request: one.name, action: one.name, partner: other.name, call: at?.label ?? '' };
  return { ...advice, reason: { ...advice.reason, facts } };
}

/** The news of a payment comes after another request or a job has dealt with its order, and the money stays. */
function paidLate(scene: Scene): Account | undefined {
  const { events, calls, harm, writes } = scene;
  const paid = events.find(
    (event) => event.type === 'late' && event.call.isPage && event.changes.some(({ to }) => to === 'stands'),
  );
  if (paid?.type !== 'late' || paid.call.effect !== harm.effect || isDouble(scene)) return undefined;
  const requests = callsIn(events).filter(({ to, subject }) => to === PROGRAM && subject === paid.call.subject);
  const hook = requests.find((request) => isDelivery(request) && timeOf(request) > timeOf(paid));
  const maker = scene.laneOf(paid.call).request;
  if (!hook || !maker || events.some(isCrash) || calls.some((call) => undoes(call) || isTroubled(call)))
    return undefined;
  const others = requests.filter((each) => each.heard === 'ok' && !isDelivery(each) && each.effect !== maker.effect);
  const closers = [...others, ...writes.filter((call) => scene.laneOf(call).request === undefined)];
  if (closers.length === 0 || !closers.every((call) => timeOf(call) > endOf(maker) && endOf(call) < timeOf(hook)))
    return undefined;
  if (!harm.isAtProvider && writes.some((call) => timeOf(call) > timeOf(hook))) return undefined;
  const seen = `${turnsOf(scene, endOf(maker), endOf(hook))}. The payment of ${scene.call(paid.call)} was neither cancelled nor refunded`;
  return advise('seen/paid-late', { seen, service: paid.call.to });
}

/** A webhook is acknowledged although the last thing that its handler tried has failed. */
function swallowed(scene: Scene): Account | undefined {
  for (const lane of isMissing(scene) ? scene.lanes : []) {
    const [{ request }, last] = [lane, lane.calls.findLast((call) => scene.weightOf(call) > 0)];
    if (
      request?.heard !== 'ok' ||
      !isDelivery(request) ||
      last === undefined ||
      last.heard === 'ok' ||
      last.heard === 'refused' ||
      scene.hasChanged(last)
    )
      continue;
    const seen = `${scene.name(lane)} ${scene.deed(last)}, and acknowledged the event all the same`;
    return { ...advise('seen/swallowed', { seen }), culprits: [request] };
  }
  return undefined;
}

/** The first request that begins while another party is at work. `held`: the call at which that one waits. */
function overlapIn(scene: Scene) {
  const { lanes, events, calls } = scene;
  return lanes.flatMap((second) => {
    const { request } = second;
    if (request === undefined) return [];
    const isDuring = (from: number, to: number) => from < timeOf(request) && timeOf(request) < to;
    const held = calls.find(
      (call) => isDuring(sentAt(call), endOf(call)) && call.life === request.life && !scene.isPoll(call),
    );
    const open = lanes.find((lane) => lane.request && isDuring(timeOf(lane.request), endOf(lane.request)));
    const first = open ?? (held && scene.laneOf(held));
    return first === undefined || events.some(isDelay) ? [] : [{ first, second, request, held }];
  })[0];
}

function overlap(scene: Scene): Account | undefined {
  const found = overlapIn(scene);
  if (found === undefined) return undefined;
  const { first, second, request, held } = found;
  const [one, other] = [scene.name(first), scene.name(second)];
  let seen = `${one} and ${other} were at work at the same time: ${turnsOf(scene, timeOf(first.request ?? held ?? request))}`;
  if (held !== undefined && first.calls.includes(held) && endOf(request) < endOf(held)) {
    const before = scene.deeds(first.calls.filter((call) => doneAt(call) < timeOf(request) && !scene.isPoll(call)));
    const during = turnsOf(scene, timeOf(request), endOf(request));
    const after = scene.deeds(
      first.calls.filter((call) => doneAt(call) > timeOf(request)),
      first.request,
    );
    const later = scene.writes.some(
      (call) => ![first, second].includes(scene.laneOf(call)) && timeOf(call) > endOf(held),
    );
    seen = `${before && `${one} ${before}; `}while ${one} waited at ${scene.call(held)}, ${during}; ${one} then ${after || 'went on'}${later ? `; then ${turnsOf(scene, endOf(first.request ?? held))}` : ''}`;
  }
  const isBoth = isDouble(scene) && isCopy(first.request, request);
  return { ...raced(scene, [first, second], seen, isBoth, held), culprits: twiceIn(scene) };
}

/** A request or an event that had succeeded comes again, and nothing else has gone wrong. */
function repeated(scene: Scene): Account | undefined {
  const { lanes, events, writes } = scene;
  const requests = lanes.flatMap(({ request }) => request ?? []);
  const earlier = (call: CallEvent) =>
    requests.find((each) => timeOf(each) < timeOf(call) && each.heard === 'ok' && isCopy(each, call));
  const again = requests.findLast(earlier);
  const first = again && earlier(again);
  if (!isPlain(scene) || !again || !first) return undefined;
  /** After an undo, a second effect is the only one that stands. */
  const isRemade = scene.harm.rule === 'SAGA-LEAK' && first.id && again.id && first.id !== again.id;
  if (!isDouble(scene) && !isRemade) return undefined;
  if (writes.slice(-1).some((last) => scene.laneOf(last).request !== again)) return undefined;
  const between = events.slice(events.indexOf(first) + 1, events.indexOf(again));
  const isLater = requests.some((each) => between.includes(each) && !isDelivery(each));
  const code = between.some(isCrash) ? 'twice/restart' : isLater ? 'twice/repeat-late' : 'twice/repeated';
  const seen = `${scene.laneOf(again).name}, a repeat of ${scene.laneOf(first).name}, was carried out anew: ${turnsOf(scene, timeOf(first), endOf(again))}`;
  const identity = again.key === null ? 'identifying field (such as the id of the order or refund)' : 'key';
  return { ...advise(isDelivery(again) ? 'webhook/twice' : code, { seen, identity }), culprits: twiceIn(scene) };
}

/** A try that failed has left a row outside the harmed record. Its repeat looks there last, does nothing, and succeeds. */
function skipped(scene: Scene): Account | undefined {
  const { lanes, calls, events } = scene;
  const left = calls.findLast((call) => scene.hasChanged(call));
  if (!isMissing(scene) || !left || scene.isOnHarmed(left) || events.some(isDelay)) return undefined;
  const first = scene.laneOf(left);
  const again = lanes.find(({ request }) => request?.heard === 'ok' && isCopy(first.request, request));
  const look = again?.calls.findLast((call) => scene.weightOf(call) > 0);
  if (!again || !look || first.request?.heard === 'ok' || timeOf(look) < timeOf(left) || !shares(look, left))
    return undefined;
  const isFound = isReading(look) !== /^(no row|nil|0)/.test(answerTo(look));
  if (!isFound || calls.some((call) => isTroubled(call) && !first.calls.includes(call))) return undefined;
  const tried = scene.deeds(
    first.calls.filter((call) => call === left || isTroubled(call)),
    first.request,
  );
  const isKilled = events.slice(events.indexOf(left), events.indexOf(look)).some(isCrash);
  const seen = `${scene.name(first)} ${tried}; then ${isKilled ? 'the program was killed; then ' : ''}${scene.name(again)} ${scene.deed(look)} and ${scene.deeds([], again.request)}`;
  return { ...advise('seen/sequence', { seen }), culprits: [left] };
}

/** It begins with the last change of what is harmed, if that came from the last party to act and followed another's. */
function inSequence(scene: Scene): Account {
  const { writes, lanes, events, harm } = scene;
  const last = writes.at(-1);
  const lane = last && scene.laneOf(last);
  const isFinal =
    last &&
    lanes.every(({ request }) => !request || timeOf(request) < timeOf(last)) &&
    !scene.calls.some((call) => isTroubled(call) && timeOf(call) > timeOf(last));
  if (isFinal && lane && isKnown(lane) && writes.some((each) => scene.laneOf(each) !== lane) && !events.some(isDelay)) {
    const own = lane.calls.filter((call) => timeOf(call) <= timeOf(last) && !scene.isPoll(call));
    const read = own.findLast(isReading);
    const before = turnsOf(
      scene,
      0,
      sentAt(own.findLast((call, index) => scene.calls[scene.calls.indexOf(call) - 1] !== own[index - 1]) ?? last),
    );
    const seen = `${scene.name(lane)} ${scene.deed(last)}${read ? ` after it had ${scene.deed(read).replace(/^ran/, 'run')}` : ''}. Before that, ${before}`;
    return { ...advise('seen/sequence', { seen }), culprits: isDouble(scene) ? twiceIn(scene) : [] };
  }
  const books = events.findLast((event) => event.type === 'note' && /^has in its books /.test(event.text));
  const end = books?.type === 'note' && !harm.isAtProvider ? `. After that the program ${books.text}` : '';
  const seen = `${turnsOf(scene, 0) || 'the program made no call that shows why'}${end}`;
  return { ...advise('seen/sequence', { seen }), culprits: twiceIn(scene) };
}
