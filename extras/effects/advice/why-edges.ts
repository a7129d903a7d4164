/**
 * Explains a failure of a system of several services. A cause has up to three parts: what each fault did, the pattern that followed it,
 * and how the lasting writes differ from those of the run without faults. A pattern is named only if the trace shows it.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  isCrash,
  isUnclear,
} from '../../../conformance/harness/events/events.ts';
import type { Violation } from '../check/check.ts';
import { orderCountIn } from '../history/calls.ts';
import {
  isLastingWrite,
  type LastingWrite,
  nameOfWrite,
  saySame,
  senderOf,
  writesFor,
  writesShownAt,
} from '../history/edges.ts';
import type { History } from '../history/history.ts';
import { shareTable } from '../history/statements.ts';
import { endOf, isDelay, isDuringDelay, passingText, sentAt, timeOf } from '../history/time.ts';
import type { EDGES } from './edge-causes.ts';
import { type FailureContext, faultText } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

/** A sentence names at most so many writes. */
const MAX_WRITES = 2;
/** The first screen of a report has so many calls and deliveries, and so many writes, beside those of the cause. */
const MAX_MESSAGES = 8;

interface Pattern {
  readonly code: Exclude<keyof typeof EDGES, 'invariant/sum'>;
  /** Whole sentences, or nothing. */
  readonly text: string;
  /** The one that has to change. */
  readonly service?: string;
  readonly culprits: readonly CallEvent[];
}

/** What the patterns look at. */
interface Trace {
  readonly events: readonly Event[];
  readonly calls: readonly CallEvent[];
  /** The last message that got a fault. */
  readonly hit: CallEvent | undefined;
  readonly writes: readonly CallEvent[];
  /** Of a sum, the writes that can have moved its terms. Of any other check, all. */
  readonly suspects: readonly CallEvent[];
  /** The writes that the run without faults has, and this one lacks. */
  readonly missing: readonly LastingWrite[];
  /** The writes that come more often than there. */
  readonly surplus: readonly CallEvent[];
}

/** `usualWrites` are those of this action without faults. */
export function whyAcrossEdges(
  failure: FailureContext,
  usualWrites: readonly LastingWrite[],
  { movedAt }: Violation,
  history: History,
): Explanation {
  const { events, calls, finding } = failure;
  const writes = calls.filter((call) => isLastingWrite(call, events));
  const moving = movedAt?.flatMap((place) => writesShownAt(place, writes, history.events)) ?? writes;
  const suspects = writes.filter((write) => moving.includes(write));
  const changing = writes.filter((write) => !overwritesWithSame(write, writes));
  const made = changing.map(nameOfWrite);
  const missing = usualWrites.filter(({ name }) => !made.includes(name));
  const usual = usualWrites.map(({ name }) => name);
  const isSurplus = (name: string) => usual.length > 0 && timesIn(made, name) > timesIn(usual, name);
  const surplus = changing.filter((write) => isSurplus(nameOfWrite(write)));
  const hit = calls.findLast(({ fault }) => fault !== null);
  const trace: Trace = { events, calls, hit, writes, suspects, missing, surplus };
  const pattern =
    raced(trace) ??
    overtaken(trace) ??
    carriedOutTwice(trace) ??
    forgotten(trace) ??
    neverRedelivered(trace) ??
    neverPublished(trace) ??
    actedMeanwhile(trace) ??
    keepsFailing(trace) ??
    halfDone(trace) ??
    unknownPattern(trace);

  const tries = calls.filter(({ place }) => place === trace.hit?.place).slice(0, 2);
  const betweenServices = firstTwoOfEach(calls.filter(({ sort }) => sort === 'call' || sort === 'deliver'));
  const shown = [...betweenServices.slice(0, MAX_MESSAGES), ...firstTwoOfEach(writes).slice(-MAX_MESSAGES)];
  const rejections = firstTwoOfEach(calls.filter(isRejection));
  for (const call of [...pattern.culprits, ...tries, ...rejections, ...shown]) failure.mentioned.add(call);
  const lacks =
    missing.length === 0 ? '' : `Unlike without faults, ${listOf(missing.map(({ name }) => name))} never took effect`;
  const terms = finding.reason.code === 'invariant/sum' ? `. Of the sum's terms, ${finding.cause}` : '';
  const sentences = [
    faultsIn(events) || (pattern.code === 'edge/keeps-failing' ? '' : 'no fault was injected'),
    pattern.text,
    lacks,
  ];
  const seen = sentences.filter((sentence) => sentence !== '').join('. ');
  const advice = advise(pattern.code, { seen, service: pattern.service ?? '' });
  return { ...advice, cause: `${seen}${terms}`, culprits: pattern.culprits };
}

/** It sets a key of Redis to what the last write of that key has set it to. */
function overwritesWithSame(write: CallEvent, writes: readonly CallEvent[]): boolean {
  if (write.fields === undefined || !/^(H?M?SET|SETEX) [^;]*$/.test(write.label)) return false;
  const previous = writes.slice(0, writes.indexOf(write)).findLast((each) => shareTable(each, write));
  return previous?.label === write.label && isDeepStrictEqual(previous.fields, write.fields);
}

const isRejection = ({ sort, label }: CallEvent): boolean => sort === 'ack' && /^(nack|reject)/.test(label);

const timesIn = (names: readonly string[], name: string): number => names.filter((each) => each === name).length;

/** So that a heartbeat does not fill the screen. */
const firstTwoOfEach = (calls: readonly CallEvent[]): readonly CallEvent[] =>
  calls.filter((call) => calls.filter(({ place }) => place === call.place).indexOf(call) < 2);

function listOf(all: readonly string[]): string {
  const names = [...new Set(all)];
  const shown =
    names.length > MAX_WRITES ? [...names.slice(0, MAX_WRITES), `${names.length - MAX_WRITES} more`] : names;
  return shown.length < 2 ? shown.join() : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

function messageText({ sort, from, to, label, isStatement, exchange }: CallEvent): string {
  /** The label of an exchange at a port names its server already. */
  if (exchange !== undefined) return `${from} ${exchange === 'push' ? 'was sent' : 'sent'} ${label}`;
  if (sort === 'deliver') return `${to} sent "${label}" to ${from}`;
  return `${from} sent ${isStatement || (sort !== 'call' && sort !== 'read') ? `"${label}"` : label} to ${to}`;
}

/** An outage is told once. */
function faultsIn(events: readonly Event[]): string {
  const sentences = events.flatMap((event) => {
    if (event.type === 'note' && isDelay(event))
      return `the clock ${event.text} while ${passingText(event.delayMs ?? 0)}`;
    if (event.type === 'note') return event.isInjection ? `the ${event.party} ${event.text}` : [];
    if (event.type === 'late' || event.fault === null) return [];
    const response = event.status === undefined || event.fault === 'late' ? '' : `, which answered ${event.status}`;
    return `${messageText(event)}${response}, and ${faultText(event)}`;
  });
  return [...new Set(sentences)].join('. Then ');
}

const isHandled = ({ sort }: CallEvent): boolean => sort === 'call' || sort === 'read' || sort === 'deliver';

/** Its handler has made one of these writes, or has passed work on to another service before one of them. */
function leadsTo(writes: readonly CallEvent[], message: CallEvent, events: readonly Event[]): boolean {
  const own = writesFor(message, events);
  const handler = message.sort === 'deliver' ? message.from : message.receiver;
  const passesWorkOn = (call: CallEvent) =>
    call.from === handler && (call.sort === 'call' || call.sort === 'publish') && timeOf(call) > timeOf(message);
  const onward = callsIn(events).find(passesWorkOn);
  return writes.some((write) => own.includes(write) || (onward !== undefined && timeOf(write) > timeOf(onward)));
}

/** A call has taken effect after a later one: it was `late`, or it was lost, and the client's next request came before its retry. */
function overtaken({ events, calls, hit, suspects }: Trace): Pattern | undefined {
  if (hit === undefined) return undefined;
  const isSequel = (event: Event) => event.type === 'note' && event.isInjection && timeOf(event) > timeOf(hit);
  const sequel = writesFor(hit, events).length === 0 ? events.find(isSequel) : undefined;
  const retry = sequel && calls.find((call) => timeOf(call) > timeOf(sequel) && saySame(call, hit));
  const culprits = retry !== undefined || hit.fault === 'late' ? writesFor(retry ?? hit, events) : [];
  const [write] = culprits;
  if (write === undefined || !leadsTo(suspects, retry ?? hit, events)) return undefined;
  const isBetween = (call: CallEvent) => timeOf(call) > timeOf(hit) && timeOf(call) < timeOf(write);
  const later = calls.find((call) => isBetween(call) && call.sort === 'call' && call.to === hit.to);
  if (later === undefined || saySame(later, hit)) return undefined;
  const text = `${retry === undefined ? 'It' : 'The retry'} arrived after ${later.label}, and ${nameOfWrite(write)} still took effect`;
  return { code: 'edge/overtaken', text, service: hit.to, culprits };
}

/**
 * A service that repeats its work also repeats its messages, so the first write that comes again is the one to prevent. With two
 * customers, the same write rightly comes twice.
 */
function carriedOutTwice({ events, calls, suspects, surplus }: Trace): Pattern | undefined {
  if (orderCountIn(events) > 1) return undefined;
  const harmful = surplus.filter((write) => suspects.includes(write));
  const handled = calls
    .filter(isHandled)
    .flatMap((message) => writesFor(message, events).map((write) => ({ message, write })))
    .filter(({ write }) => write.isStatement && surplus.includes(write))
    .toSorted((one, other) => timeOf(one.write) - timeOf(other.write));
  for (const [index, { message, write }] of handled.entries()) {
    const isEarlierTry = (other: CallEvent) => other !== message && saySame(other, message);
    const isSameWrite = (other: CallEvent) => other !== write && nameOfWrite(other) === nameOfWrite(write);
    const first = handled.slice(0, index).find((each) => isEarlierTry(each.message) && isSameWrite(each.write));
    if (first === undefined || !leadsTo(harmful, message, events)) continue;
    const text = `${senderOf(write)} got "${message.label}" more than once, and ${nameOfWrite(write)} took effect again`;
    return { code: 'edge/carried-out-twice', text, service: senderOf(write), culprits: [first.write, write] };
  }
  return undefined;
}

function forgotten({ events, hit }: Trace): Pattern | undefined {
  const isRestartAfterCall = hit?.fault === 'restart' && hit.sort !== 'deliver';
  if (!isRestartAfterCall || hit.outcome !== 'ok' || writesFor(hit, events).length > 0) return undefined;
  return {
    code: 'edge/forgotten',
    text: 'It had written nothing to a store by then',
    service: hit.to,
    culprits: [hit],
  };
}

function neverRedelivered({ calls, hit, missing }: Trace): Pattern | undefined {
  if (hit === undefined || missing.length === 0) return undefined;
  const isEarlierDelivery = (call: CallEvent) =>
    call.sort === 'deliver' && call.from === hit.from && timeOf(call) <= timeOf(hit);
  const delivery = calls.findLast(isEarlierDelivery);
  const later = calls.filter((call) => timeOf(call) > timeOf(hit));
  if (delivery === undefined || later.some((call) => saySame(call, delivery))) return undefined;
  const service = senderOf(delivery);
  if (!missing.some(({ sender, isPublication }) => sender === service && !isPublication)) return undefined;
  const receipt = later.find(({ sort, from }) => sort === 'ack' && from === delivery.from);
  if (receipt !== undefined && isRejection(receipt)) {
    const text = `${messageText(receipt)}, and "${delivery.label}" never came again`;
    return { code: 'edge/rejected', text, service, culprits: [receipt] };
  }
  const code = hit.fault === 'restart' ? 'edge/lost-by-broker' : 'edge/never-redelivered';
  return { code, text: `"${delivery.label}" never came again`, service, culprits: [delivery] };
}

function neverPublished({ hit, writes, missing }: Trace): Pattern | undefined {
  const service = hit && senderOf(hit);
  const lacksPublication = missing.some(({ sender, isPublication }) => sender === service && isPublication);
  const write = writes.findLast((each) => senderOf(each) === service);
  if (service === undefined || !lacksPublication) return undefined;
  const code = 'edge/never-published';
  if (write !== undefined) return { code, text: `${nameOfWrite(write)} took effect`, service, culprits: [write] };
  return hit?.sort === 'publish' ? { code, text: '', service, culprits: [hit] } : undefined;
}

/** An instance has read from a store and was held there. A concurrent request has made a write, and the instance then the same. */
function raced({ events, calls, hit, writes }: Trace): Pattern | undefined {
  const injection = events.find((event) => event.type === 'note' && event.party === CLIENT && event.isInjection);
  if (hit !== undefined || injection === undefined) return undefined;
  const held = calls.find((call) => sentAt(call) < timeOf(injection) && timeOf(call) > timeOf(injection));
  const writesSince = writes.filter((write) => write.to === held?.to && timeOf(write) > timeOf(injection));
  for (const second of writesSince.filter(({ from }) => from === held?.from)) {
    const first = writesSince.find(
      (each) => timeOf(each) < timeOf(second) && nameOfWrite(each) === nameOfWrite(second),
    );
    const isEarlierRead = (call: CallEvent) =>
      call.access?.kind === 'read' &&
      call.from === second.from &&
      call.to === second.to &&
      timeOf(call) < timeOf(injection);
    const read = calls.findLast(isEarlierRead);
    if (first === undefined || read === undefined) continue;
    const text = `${second.from} had read "${read.label}" before ${first.from} sent "${first.label}" to ${first.to}, and then sent that too`;
    return { code: 'edge/race', text, culprits: [read, first, second] };
  }
  return undefined;
}

/** A timeout or a timer has written while a message was held. */
function actedMeanwhile({ events, writes }: Trace): Pattern | undefined {
  const culprits = writes.filter((write) => isDuringDelay(write, events));
  const last = culprits.at(-1);
  const later = writes.filter((write) => last !== undefined && timeOf(write) > timeOf(last));
  if (later.length === 0) return undefined;
  const text = `Meanwhile ${listOf(culprits.map(nameOfWrite))} took effect, and after the wait ${listOf(later.map(nameOfWrite))}`;
  return { code: 'edge/acted-meanwhile', text, culprits: firstTwoOfEach(culprits) };
}

/** A service answers a call with an error of its own in every try, so the saga never gets past that call. */
function keepsFailing({ calls, hit }: Pick<Trace, 'calls' | 'hit'>): Pattern | undefined {
  const isOwnError = (call: CallEvent) => call.fault === null && call.status !== undefined && isUnclear(call);
  const betweenServices = calls.filter(({ sort }) => sort === 'call' || sort === 'read');
  /** An inner call comes after the call that passes its error on. */
  for (const last of betweenServices.filter(isOwnError).toReversed()) {
    const tries = betweenServices.filter(({ place }) => place === last.place);
    const hasOutlastedFault = hit === undefined || tries.filter((call) => timeOf(call) > timeOf(hit)).length > 1;
    if (!hasOutlastedFault || !tries.every(isOwnError)) continue;
    const text = `${messageText(last)}, which answered ${last.status}${tries.length > 1 ? ' in every try' : ''}, without a fault at that call`;
    return { code: 'edge/keeps-failing', text, service: last.to, culprits: [last] };
  }
  return undefined;
}

/** For a run without faults. */
export const isStuckAtCall = (calls: readonly CallEvent[]): boolean =>
  keepsFailing({ calls, hit: undefined }) !== undefined;

function halfDone(trace: Trace): Pattern | undefined {
  const { hit, suspects, missing } = trace;
  if (hit === undefined || missing.length === 0 || suspects.length === 0) return undefined;
  const text = `${listOf(suspects.map(nameOfWrite).toReversed())} took effect`;
  return { code: mistakeAt(hit, trace), text, service: senderOf(hit), culprits: suspects.slice(-1) };
}

/** Why the work stayed half done after the fault at `hit`. If the trace shows none of these mistakes, the code has no fix. */
function mistakeAt(hit: CallEvent, { events, calls, writes, suspects, missing }: Trace): Pattern['code'] {
  const earlier = suspects.filter((write) => timeOf(write) <= timeOf(hit));
  const later = calls.filter((call) => timeOf(call) > timeOf(hit));
  /** It need not be a suspect: a mark moves no term of a sum. */
  const last = writes.findLast((write) => timeOf(write) <= timeOf(hit));
  const staysAtStore = (from: CallEvent) =>
    calls.every((call) => timeOf(call) < timeOf(from) || timeOf(call) > timeOf(hit) || call.to === hit.to);
  const lacksWriteThere = missing.some(
    ({ name, sender }) => sender === senderOf(hit) && name.endsWith(` at ${hit.to}`),
  );
  if (hit.isStatement && last?.from === hit.from && staysAtStore(last) && lacksWriteThere)
    return 'edge/separate-writes';

  const isSettled = later.some((call) => saySame(call, hit) && call.fault === null && !isUnclear(call));
  const isLeftStanding = (write: CallEvent) =>
    write.isStatement === true && !writes.some((each) => timeOf(each) > timeOf(hit) && shareTable(each, write));
  if (events.some(isCrash)) return isSettled ? 'edge/half-done' : 'edge/not-resumed';
  if (isSettled) return 'edge/half-done';
  const hasTakenEffect = hit.changes.length > 0 || writes.includes(hit) || writesFor(hit, events).length > 0;
  if (isUnclear(hit) && hasTakenEffect) return 'edge/taken-for-failed';
  /** A program that has reported success has overlooked the error, and has not given up. */
  const hasReportedSuccess = callsIn(events).some(
    (call) => call.from === CLIENT && call.outcome === 'ok' && call.status !== 202 && timeOf(hit) < endOf(call),
  );
  return !hasReportedSuccess && earlier.some(isLeftStanding) ? 'edge/not-undone' : 'edge/half-done';
}

/** It names the writes that came more often than without faults. */
function unknownPattern({ surplus, suspects }: Trace): Pattern {
  const harmful = surplus.filter((write) => suspects.includes(write));
  const names = harmful.map(nameOfWrite);
  const counted = names.map((name) => (timesIn(names, name) > 1 ? `${name} (${timesIn(names, name)} times)` : name));
  const text = names.length === 0 ? '' : `${listOf(counted)} took effect`;
  return { code: 'edge/seen', text, culprits: harmful.slice(-2) };
}
