/** Collects the events of one run, each with its time, and knows which phase the run is in. */
import { preciseTime } from '../../../../io/clock.ts';
import { CLIENT, type Event, type Phase, PROGRAM } from '../history/events.ts';
import type { Aside } from '../history/history.ts';

export class EventLog {
  readonly events: Event[] = [];
  readonly asides: Aside[] = [];
  /** Undefined while a request or a script is under way. */
  phase: Phase | undefined;
  /** Statements are recorded although no fault is tried and no phase is on. */
  isRecordingStatements = false;

  record(event: Event): void {
    event.at = preciseTime();
    this.events.push(event);
  }

  /** The text follows the name of the party. */
  note(party: string, text: string): void {
    this.record({ type: 'note', kind: 'other', party, text });
  }

  noteInjection(fault: string, how: string, party = CLIENT): void {
    this.record({ type: 'note', kind: 'other', party, text: `injects ${fault}: ${how}`, isInjection: true });
  }

  /** `inPast` is the same text for a cause, where it differs. */
  noteCrash(text: string, inPast = text, party = PROGRAM): void {
    this.record({ type: 'note', kind: 'crash', party, text, retold: `the ${party} ${inPast}` });
  }

  noteRestart(party = PROGRAM): void {
    this.record({ type: 'note', kind: 'restart', party, text: 'is started again' });
  }

  /** Notes how long work of the harness lasts that has just begun. */
  aside<T>(kind: Aside['kind'], work: Promise<T>): Promise<T> {
    const aside = { kind, from: preciseTime(), to: Number.MAX_VALUE };
    this.asides.push(aside);
    return work.finally(() => Object.assign(aside, { to: preciseTime() }));
  }

  /** The calls that come during the work belong to the background, unless `recover` has run. */
  async inBackground(work: () => Promise<void>): Promise<void> {
    const outer = this.phase;
    this.phase ??= 'background';
    await work();
    this.phase = outer;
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
