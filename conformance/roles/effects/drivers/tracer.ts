/** In a replay of a failure, reads the harmed record at each step, since no call shows what a write has made of it. */
import { preciseTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { type Effect, isLocal } from '../file/spec.ts';
import type { Event } from '../history/events.ts';
import { openRequests } from '../history/lanes.ts';
import { isSql, type Sighting } from '../history/records.ts';
import type { Program } from '../sandbox/program.ts';

/** What the tracer needs of the run. */
interface Host {
  readonly events: readonly Event[];
  readonly target: Program | undefined;
  readonly signal: AbortSignal;
}

/** After so many, only the end is read. */
const MAX_SIGHTINGS = 60;

export class Tracer {
  readonly record: Effect;
  readonly sightings: Sighting[] = [];
  isReading = false;
  /** A call came during a reading, so the reading itself may have changed the record. */
  isSpoilt = false;
  private readonly context: Host;
  private readonly read: () => Promise<Sighting['values']> | undefined;
  private heldCalls = 0;
  /** Requests have run side by side, and what a reading finds is chance until all are answered. */
  private isRacing = false;

  constructor(context: Host, record: Effect, read: Tracer['read']) {
    this.context = context;
    this.record = record;
    this.read = read;
  }

  /** Reads the record if no request can go on meanwhile. A server that waits for a call may be unable to answer a query. */
  async step(): Promise<void> {
    const { events, target } = this.context;
    if (isSql(this.record)) return this.look();
    const open = openRequests(events, preciseTime()).length;
    this.isRacing = open > (this.isRacing ? 0 : this.heldCalls);
    const isIdle = open + this.heldCalls === 0 && !target?.isKilled && target?.process.exit === undefined;
    const isReadable = isIdle || this.record.routes.some((route) => route.verb === 'list' && isLocal(route));
    if (isReadable && !this.isRacing && this.sightings.length < MAX_SIGHTINGS) await this.look();
  }

  /** A call of the program waits for a reading, and then for the meeting. */
  async holding(meeting: () => Promise<void> | undefined): Promise<void> {
    this.isSpoilt ||= this.isReading && !isSql(this.record);
    this.heldCalls++;
    try {
      await this.step();
      await meeting();
    } finally {
      this.heldCalls--;
    }
  }

  /** A query that fails, as at a locked or half-written file, has seen nothing. */
  async look(): Promise<void> {
    if (this.isReading) return;
    this.isReading = true;
    try {
      const [from, values] = [preciseTime(), await this.read()];
      if (values !== undefined) this.sightings.push({ from, to: preciseTime(), values });
    } catch (error) {
      if (!(error instanceof CouldNotRun) && !this.context.signal.aborted) throw error;
    } finally {
      this.isReading = false;
    }
  }
}
