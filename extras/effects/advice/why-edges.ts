/**
 * Explains a failure of a system of several services, for `explanation.ts`. The reason codes begin with `edge/`, where an *edge* is a caller with its callee.
 * A cause has up to three parts: what each fault did, the pattern that followed it, and how the lasting writes (those that were not rolled back) differ from
 * those of the run without faults. The first pattern that the trace shows is named. A call's `sort` is `call` or `read` between services, and `publish`,
 * `deliver` or `ack` at a broker. `writesFor` gives the writes that a message's handler made, and `areTriesOfOneMessage` whether two messages are tries of the
 * same one.
 *
 * A note with `isInjection` tells of a fault that belongs to no call, such as a concurrent request. A violation's `movedAt` names the services and stores
 * whose terms of a `sum` have changed. A delivery is recorded `from` its consumer `to` the broker.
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
  areTriesOfOneMessage,
  isLastingWrite,
  type LastingWrite,
  nameOfWrite,
  senderOf,
  writesFor,
  writesShownAt,
} from '../history/edges.ts';
import type { RunHistory } from '../history/history.ts';
import { shareTable } from '../history/statements.ts';
import { endOf, isDelay, isDuringDelay, passingText, sentAt, timeOf } from '../history/time.ts';
import type { BETWEEN_SERVICES_REASONS } from './edge-causes.ts';
import { type FailureContext, faultText } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

/** A sentence names at most this many writes. */
const MAX_WRITES = 2;
/** The first screen of a report has at most this many calls and deliveries, and this many writes, beside those of the cause. */
const MAX_MESSAGES = 8;

interface Pattern {
  readonly code: Exclude<keyof typeof BETWEEN_SERVICES_REASONS, 'invariant/sum'>;
  /** What followed the fault, in whole sentences. It may be empty. */
  readonly text: string;
  /** The service that has to change. */
  readonly service?: string;
  readonly culprits: readonly CallEvent[];
}

/** What the patterns look at. */
interface Trace {
  readonly events: readonly Event[];
  readonly calls: readonly CallEvent[];
  /** The last message that got a fault. */
  readonly faulted: CallEvent | undefined;
  readonly writes: readonly CallEvent[];
  /** The writes that can have caused the violation. For a `sum` these are the writes that can have moved its terms, and otherwise all. */
  readonly suspects: readonly CallEvent[];
  /** The writes that the run without faults has, and this one lacks. */
  readonly missing: readonly LastingWrite[];
  /** The writes that come more often than in the run without faults. */
  readonly surplus: readonly CallEvent[];
}

/** `usualWrites` are the lasting writes of this action without faults. */
export function whyFailsAcrossServices(
  failure: FailureContext,
  usualWrites: readonly LastingWrite[],
  { movedAt }: Violation,
  history: RunHistory,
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
  const faulted = calls.findLast(({ fault }) => fault !== null);
  const trace: Trace = { events, calls, faulted, writes, suspects, missing, surplus };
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

  const tries = calls.filter(({ place }) => place === trace.faulted?.place).slice(0, 2);
  const betweenServices = firstTwoOfEach(calls.filter(({ sort }) => sort === 'call' || sort === 'deliver'));
  const shown = [...betweenServices.slice(0, MAX_MESSAGES), ...firstTwoOfEach(writes).slice(-MAX_MESSAGES)];
  const rejections = firstTwoOfEach(calls.filter(isRejection));
  for (const call of [...pattern.culprits, ...tries, ...rejections, ...shown]) failure.eventsToShow.add(call);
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

/** Whether the write sets a key of Redis to what the last write of that key has set it to. */
function overwritesWithSame(write: CallEvent, writes: readonly CallEvent[]): boolean {
  if (write.fields === undefined || !/^(H?M?SET|SETEX) [^;]*$/.test(write.label)) return false;
  const previous = writes.slice(0, writes.indexOf(write)).findLast((each) => shareTable(each, write));
  return previous?.label === write.label && isDeepStrictEqual(previous.fields, write.fields);
}

const isRejection = ({ sort, label }: CallEvent): boolean => sort === 'ack' && /^(nack|reject)/.test(label);

const timesIn = (names: readonly string[], name: string): number => names.filter((each) => each === name).length;

/** Keeps the first two of each kind of call, so that a heartbeat does not fill the screen. */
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

/** Describes the faults of the run. An outage is described once. */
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

const hasHandler = ({ sort }: CallEvent): boolean => sort === 'call' || sort === 'read' || sort === 'deliver';

/** Whether the message's handler has made one of these writes, or has passed work on to another service before one of them. */
function leadsTo(writes: readonly CallEvent[], message: CallEvent, events: readonly Event[]): boolean {
  const own = writesFor(message, events);
  const handler = message.sort === 'deliver' ? message.from : message.receiver;
  const passesWorkOn = (call: CallEvent) =>
    call.from === handler && (call.sort === 'call' || call.sort === 'publish') && timeOf(call) > timeOf(message);
  const onward = callsIn(events).find(passesWorkOn);
  return writes.some((write) => own.includes(write) || (onward !== undefined && timeOf(write) > timeOf(onward)));
}

/** Pattern: a call has taken effect after a later one. It was `late`, or it was lost, and the client's next request came before its retry. */
function overtaken({ events, calls, faulted, suspects }: Trace): Pattern | undefined {
  if (faulted === undefined) return undefined;
  const isNextRequest = (event: Event) => event.type === 'note' && event.isInjection && timeOf(event) > timeOf(faulted);
  const nextRequest = writesFor(faulted, events).length === 0 ? events.find(isNextRequest) : undefined;
  const retry =
    nextRequest && calls.find((call) => timeOf(call) > timeOf(nextRequest) && areTriesOfOneMessage(call, faulted));
  const culprits = retry !== undefined || faulted.fault === 'late' ? writesFor(retry ?? faulted, events) : [];
  const [write] = culprits;
  if (write === undefined || !leadsTo(suspects, retry ?? faulted, events)) return undefined;
  const isBetween = (call: CallEvent) => timeOf(call) > timeOf(faulted) && timeOf(call) < timeOf(write);
  const later = calls.find((call) => isBetween(call) && call.sort === 'call' && call.to === faulted.to);
  if (later === undefined || areTriesOfOneMessage(later, faulted)) return undefined;
  const text = `${retry === undefined ? 'It' : 'The retry'} arrived after ${later.label}, and ${nameOfWrite(write)} still took effect`;
  return { code: 'edge/overtaken', text, service: faulted.to, culprits };
}

/**
 * A service that repeats its work also repeats its messages, so the first write that comes again is the one to prevent. With two
 * customers, the same write rightly comes twice.
 */
function carriedOutTwice({ events, calls, suspects, surplus }: Trace): Pattern | undefined {
  if (orderCountIn(events) > 1) return undefined;
  const harmful = surplus.filter((write) => suspects.includes(write));
  const handled = calls
    .filter(hasHandler)
    .flatMap((message) => writesFor(message, events).map((write) => ({ message, write })))
    .filter(({ write }) => write.isStatement && surplus.includes(write))
    .toSorted((one, other) => timeOf(one.write) - timeOf(other.write));
  for (const [index, { message, write }] of handled.entries()) {
    const isEarlierTry = (other: CallEvent) => other !== message && areTriesOfOneMessage(other, message);
    const isSameWrite = (other: CallEvent) => other !== write && nameOfWrite(other) === nameOfWrite(write);
    const first = handled.slice(0, index).find((each) => isEarlierTry(each.message) && isSameWrite(each.write));
    if (first === undefined || !leadsTo(harmful, message, events)) continue;
    const text = `${senderOf(write)} got "${message.label}" more than once, and ${nameOfWrite(write)} took effect again`;
    return { code: 'edge/carried-out-twice', text, service: senderOf(write), culprits: [first.write, write] };
  }
  return undefined;
}

/** Pattern: a service has responded with a success without a write that the harness has seen, and was then restarted. */
function forgotten({ events, calls, faulted, missing }: Trace): Pattern | undefined {
  const isRestartAfterCall = faulted?.fault === 'restart' && faulted.sort !== 'deliver';
  if (!isRestartAfterCall || faulted.outcome !== 'ok' || writesFor(faulted, events).length > 0) return undefined;
  const [service, culprits] = [faulted.to, [faulted]];
  const usualWrites = missing.filter(({ sender, isPublication }) => sender === service && !isPublication);
  const stores = [
    ...calls.flatMap((call) => (call.isStatement && senderOf(call) === service ? call.to : [])),
    ...usualWrites.flatMap(({ name }) => name.split(' at ').slice(-1)),
  ];
  return stores.length === 0
    ? { code: 'edge/restarted', text: `The harness has seen no store of ${service}`, service, culprits }
    : { code: 'edge/forgotten', text: `It had written nothing to ${listOf(stores)} by then`, service, culprits };
}

/** Pattern: a consumer's writes are missing, and the message for which it should have made them never came again. */
function neverRedelivered({ calls, faulted, missing }: Trace): Pattern | undefined {
  if (faulted === undefined || missing.length === 0) return undefined;
  const isEarlierDelivery = (call: CallEvent) =>
    call.sort === 'deliver' && call.from === faulted.from && timeOf(call) <= timeOf(faulted);
  const delivery = calls.findLast(isEarlierDelivery);
  const later = calls.filter((call) => timeOf(call) > timeOf(faulted));
  if (delivery === undefined || later.some((call) => areTriesOfOneMessage(call, delivery))) return undefined;
  const service = senderOf(delivery);
  if (!missing.some(({ sender, isPublication }) => sender === service && !isPublication)) return undefined;
  const receipt = later.find(({ sort, from }) => sort === 'ack' && from === delivery.from);
  if (receipt !== undefined && isRejection(receipt)) {
    const text = `${messageText(receipt)}, and "${delivery.label}" never came again`;
    return { code: 'edge/rejected', text, service, culprits: [receipt] };
  }
  const code = faulted.fault === 'restart' ? 'edge/lost-by-broker' : 'edge/never-redelivered';
  return { code, text: `"${delivery.label}" never came again`, service, culprits: [delivery] };
}

/** Pattern: the service that met the fault never published a message that it publishes without faults. */
function neverPublished({ faulted, writes, missing }: Trace): Pattern | undefined {
  const service = faulted && senderOf(faulted);
  const lacksPublication = missing.some(({ sender, isPublication }) => sender === service && isPublication);
  const write = writes.findLast((each) => senderOf(each) === service);
  if (service === undefined || !lacksPublication) return undefined;
  const code = 'edge/never-published';
  if (write !== undefined) return { code, text: `${nameOfWrite(write)} took effect`, service, culprits: [write] };
  return faulted?.sort === 'publish' ? { code, text: '', service, culprits: [faulted] } : undefined;
}

/** Pattern: an instance has read from a store and was paused there. A concurrent request has made a write, and the instance then the same. */
function raced({ events, calls, faulted, writes }: Trace): Pattern | undefined {
  const injection = events.find((event) => event.type === 'note' && event.party === CLIENT && event.isInjection);
  if (faulted !== undefined || injection === undefined) return undefined;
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

/** Pattern: a timeout or a timer has written while a message was delayed. */
function actedMeanwhile({ events, writes }: Trace): Pattern | undefined {
  const culprits = writes.filter((write) => isDuringDelay(write, events));
  const last = culprits.at(-1);
  const later = writes.filter((write) => last !== undefined && timeOf(write) > timeOf(last));
  if (later.length === 0) return undefined;
  const text = `Meanwhile ${listOf(culprits.map(nameOfWrite))} took effect, and after the wait ${listOf(later.map(nameOfWrite))}`;
  return { code: 'edge/acted-meanwhile', text, culprits: firstTwoOfEach(culprits) };
}

/** Pattern: a service answers a call with an error of its own in every try, so the saga never gets past that call. */
function keepsFailing({ calls, faulted }: Pick<Trace, 'calls' | 'faulted'>): Pattern | undefined {
  const isOwnError = (call: CallEvent) => call.fault === null && call.status !== undefined && isUnclear(call);
  const betweenServices = calls.filter(({ sort }) => sort === 'call' || sort === 'read');
  /** An inner call comes after the call that passes its error on. */
  for (const last of betweenServices.filter(isOwnError).toReversed()) {
    const tries = betweenServices.filter(({ place }) => place === last.place);
    const hasOutlastedFault =
      faulted === undefined || tries.filter((call) => timeOf(call) > timeOf(faulted)).length > 1;
    if (!hasOutlastedFault || !tries.every(isOwnError)) continue;
    const text = `${messageText(last)}, which answered ${last.status}${tries.length > 1 ? ' in every try' : ''}, without a fault at that call`;
    return { code: 'edge/keeps-failing', text, service: last.to, culprits: [last] };
  }
  return undefined;
}

/** Whether a run without faults has a call between services that fails in every try. */
export const hasAlwaysFailingCall = (calls: readonly CallEvent[]): boolean =>
  keepsFailing({ calls, faulted: undefined }) !== undefined;

/** Pattern: some writes took effect, and others are missing. */
function halfDone(trace: Trace): Pattern | undefined {
  const { faulted, suspects, missing } = trace;
  if (faulted === undefined || missing.length === 0 || suspects.length === 0) return undefined;
  const text = `${listOf(suspects.map(nameOfWrite).toReversed())} took effect`;
  return { code: mistakeAt(faulted, trace), text, service: senderOf(faulted), culprits: suspects.slice(-1) };
}

/** Returns the code for why the work stayed half done after the fault at `faulted`. If the trace shows none of these mistakes, the code has no fix. */
function mistakeAt(faulted: CallEvent, { events, calls, writes, suspects, missing }: Trace): Pattern['code'] {
  const earlier = suspects.filter((write) => timeOf(write) <= timeOf(faulted));
  const later = calls.filter((call) => timeOf(call) > timeOf(faulted));
  /** This write need not be a suspect: one that only marks a step as done moves no term of a sum. */
  const last = writes.findLast((write) => timeOf(write) <= timeOf(faulted));
  const staysAtStore = (from: CallEvent) =>
    calls.every((call) => timeOf(call) < timeOf(from) || timeOf(call) > timeOf(faulted) || call.to === faulted.to);
  const lacksWriteThere = missing.some(
    ({ name, sender }) => sender === senderOf(faulted) && name.endsWith(` at ${faulted.to}`),
  );
  if (faulted.isStatement && last?.from === faulted.from && staysAtStore(last) && lacksWriteThere)
    return 'edge/separate-writes';

  const isSettled = later.some(
    (call) => areTriesOfOneMessage(call, faulted) && call.fault === null && !isUnclear(call),
  );
  const isLeftStanding = (write: CallEvent) =>
    write.isStatement === true && !writes.some((each) => timeOf(each) > timeOf(faulted) && shareTable(each, write));
  if (events.some(isCrash)) return isSettled ? 'edge/half-done' : 'edge/not-resumed';
  if (isSettled) return 'edge/half-done';
  const hasTakenEffect =
    faulted.changes.length > 0 || writes.includes(faulted) || writesFor(faulted, events).length > 0;
  if (isUnclear(faulted) && hasTakenEffect) return 'edge/taken-for-failed';
  /** A program that has reported success has overlooked the error, and has not given up. */
  const hasReportedSuccess = callsIn(events).some(
    (call) => call.from === CLIENT && call.outcome === 'ok' && call.status !== 202 && timeOf(faulted) < endOf(call),
  );
  return !hasReportedSuccess && earlier.some(isLeftStanding) ? 'edge/not-undone' : 'edge/half-done';
}

/** This is the fallback. It names the writes that came more often than without faults. */
function unknownPattern({ surplus, suspects }: Trace): Pattern {
  const harmful = surplus.filter((write) => suspects.includes(write));
  const names = harmful.map(nameOfWrite);
  const counted = names.map((name) => (timesIn(names, name) > 1 ? `${name} (${timesIn(names, name)} times)` : name));
  const text = names.length === 0 ? '' : `${listOf(counted)} took effect`;
  return { code: 'edge/seen', text, culprits: harmful.slice(-2) };
}
