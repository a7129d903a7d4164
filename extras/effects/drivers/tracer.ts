/**
 * Finds out when a record, such as a book, became wrong. The calls of a run do not show what a write has made of it. So a
 * failure is replayed with a tracer, which reads that record before and after each request, and before each call. Each reading
 * is a *sighting*. `advice/last-change.ts` then names the step between the last two sightings that differ.
 */

import { type EffectSpec, isCommandOrSql } from '../../../conformance/harness/effects-file/spec.ts';
import type { Event } from '../../../conformance/harness/events/events.ts';
import { isSql, type Sighting } from '../../../conformance/harness/events/records.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import { openRequests } from '../history/origins.ts';
import type { Program } from '../sandbox/program.ts';

/** What the tracer needs of the run. */
interface TracerContext {
  readonly events: readonly Event[];
  /** The process that the client drives. */
  readonly target: Program | undefined;
  readonly signal: AbortSignal;
  readonly scheduler: Scheduler;
}

/** After so many sightings, a record that is not read by SQL is read only once more, at the end of the run. */
const MAX_SIGHTINGS = 60;

export class Tracer {
  readonly record: EffectSpec;
  readonly sightings: Sighting[] = [];
  isReading = false;
  /** The program made a call during a reading. The reading may itself have changed the record, so no sighting is used. */
  hasDisturbedProgram = false;
  private readonly context: TracerContext;
  private readonly read: () => Promise<Sighting['values']> | undefined;
  private heldCalls = 0;
  /** A request is running freely, so what a reading finds is chance. This stays set until all requests are answered. */
  private isRacing = false;

  constructor(context: TracerContext, record: EffectSpec, read: Tracer['read']) {
    this.context = context;
    this.record = record;
    this.read = read;
  }

  /** Takes a sighting if that is safe at the moment. An SQL query always is. */
  async readRecordIfSafe(): Promise<void> {
    const { events, target } = this.context;
    if (isSql(this.record)) return this.readRecordNow();
    const openCount = openRequests(events, preciseTime()).length;
    /** Each held call stops one request. Any further open request is running. */
    this.isRacing = this.isRacing ? openCount > 0 : openCount > this.heldCalls;
    /** A server that waits for a call may be unable to answer a query, but a command can read the record without it. */
    const isServerUp = !target?.isKilled && target?.process.exit === undefined;
    const isServerIdle = isServerUp && openCount === 0 && this.heldCalls === 0;
    const isReadByCommand = this.record.routes.some((route) => route.verb === 'list' && isCommandOrSql(route));
    const isReadable = isServerIdle || isReadByCommand;
    if (isReadable && !this.isRacing && this.sightings.length < MAX_SIGHTINGS) await this.readRecordNow();
  }

  /** Holds a call of the program for a sighting, and then for whatever else it must wait for, such as a rival. */
  async pauseCallForReading(furtherHold: () => Promise<void> | undefined): Promise<void> {
    this.hasDisturbedProgram ||= this.isReading && !isSql(this.record);
    this.heldCalls++;
    try {
      await this.readRecordIfSafe();
      await furtherHold();
    } finally {
      this.heldCalls--;
    }
  }

  /** Takes a sighting now. If the query fails, as it may at a locked or half-written file, there is none. */
  async readRecordNow(): Promise<void> {
    if (this.isReading) return;
    this.isReading = true;
    try {
      const [from, values] = [preciseTime(), await this.context.scheduler.withClockHeld(this.read)];
      if (values !== undefined) this.sightings.push({ from, to: preciseTime(), values });
    } catch (error) {
      if (!(error instanceof CouldNotRun) && !this.context.signal.aborted) throw error;
    } finally {
      this.isReading = false;
    }
  }
}
