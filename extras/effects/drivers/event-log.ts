/**
 * Collects the events of one run, each with its time. It also keeps, as `asides`, the spans of time in which the harness itself
 * ran a step, a query or `recover`. They tell a report that a call during such a span may not belong to any request.
 */

import { CLIENT, type Event, type Phase, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { isToStoreOrOwnService } from '../history/calls.ts';
import type { HarnessSpan } from '../history/history.ts';
import type { Instance } from '../sandbox/instance.ts';

const THE_PROGRAM = { name: PROGRAM, title: 'the program', isWorker: false };

const isSignificant = (event: Event): boolean =>
  event.type === 'late' || (event.type === 'call' && (event.fault !== null || !isToStoreOrOwnService(event)));

export class EventLog {
  readonly events: Event[] = [];
  /**
   * The requests, the calls to providers with their late effects, and the calls that got a fault. A poller adds thousands of statements
   * to `events`, so a question that is asked at each step of time reads this list.
   */
  readonly significantEvents: Event[] = [];
  readonly asides: HarnessSpan[] = [];
  /** Each call of the program is marked with this phase, `background` or `recover`. It is undefined while a request or a script is under way. */
  phase: Phase | undefined;
  /**
   * Usually statements are recorded only while faults are tried or `phase` is set. While this is true, they are recorded
   * anyway.
   */
  isRecordingStatements = false;
  private readonly readClock: () => number;

  /** `readClock` gives the time that the program sees. */
  constructor(readClock: () => number) {
    this.readClock = readClock;
  }

  record(event: Event): void {
    event.at = preciseTime();
    event.clockMs = this.readClock();
    this.events.push(event);
    if (isSignificant(event)) this.significantEvents.push(event);
  }

  /** A report prints the party and then the text, as in "client waits 500 ms". */
  note(party: string, text: string): void {
    this.record({ type: 'note', kind: 'other', party, text });
  }

  noteInjection(fault: string, how: string, party = CLIENT): void {
    this.record({ type: 'note', kind: 'other', party, text: `injects ${fault}: ${how}`, isInjection: true });
  }

  /** `inPast` is the text in the past tense, as the cause of a failure retells it: "was killed" for "is killed". */
  noteCrash(text: string, inPast = text, { name: party, title, isWorker } = THE_PROGRAM): void {
    this.record({ type: 'note', kind: 'crash', party, isOfWorker: isWorker, text, retold: `${title} ${inPast}` });
  }

  noteAbout({ name, isWorker }: Instance, text: string, kind: 'restart' | 'other' = 'other'): void {
    this.record({ type: 'note', kind, party: name, isOfWorker: isWorker, text });
  }

  /** Records a span in `asides`, from now until the work ends. */
  recordHarnessSpan<T>(kind: HarnessSpan['kind'], work: Promise<T>): Promise<T> {
    const aside = { kind, from: preciseTime(), to: Number.MAX_VALUE };
    this.asides.push(aside);
    return work.finally(() => Object.assign(aside, { to: preciseTime() }));
  }

  /** The calls that come during the work belong to the background, unless `recover` has run. */
  async inBackground<T>(work: () => Promise<T>): Promise<T> {
    const outer = this.phase;
    this.phase ??= 'background';
    const result = await work();
    this.phase = outer;
    return result;
  }

  async recordingStatements<T>(work: () => Promise<T>): Promise<T> {
    const outer = this.isRecordingStatements;
    this.isRecordingStatements = true;
    try {
      return await work();
    } finally {
      this.isRecordingStatements = outer;
    }
  }
}
