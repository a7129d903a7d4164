/**
 * Caches the output of the commands that read the program's records, such as `psql -c "select …"`. Such a command may be slow, and the waits of a
 * run ask for the records again and again. So in the middle of a run (`faults.isQuerying`), it is run only if something may have changed since its
 * last output. The reading at the end is always made anew, since the passing of time may change a record too.
 */

import { callsIn, type Event } from '../../../conformance/harness/events/events.ts';
import { fileStampsIn } from '../clock/turns.ts';
import { hasFoundNothing } from '../history/statements.ts';
import type { RunParts } from './run-parts.ts';

/**
 * A note counts if it is a crash, a restart or the start of a job. So does a `late` event, which is the delayed effect of a call. A call without `access` is
 * no statement, and counts unless it is a read between services (its `sort`). A statement counts if it commits or writes, unless the idle program repeats it
 * (`isRoutine`) and it found nothing.
 */
function mayChangeRecords(event: Event): boolean {
  if (event.type !== 'call') return event.type === 'late' || event.kind !== 'other' || event.job !== undefined;
  const { access, sort, isRoutine } = event;
  if (access === undefined) return sort !== 'read';
  const isIdlePoll = isRoutine === true && hasFoundNothing(event);
  return access.kind === 'commit' || (access.kind === 'write' && !isIdlePoll);
}

export class CommandOutputs {
  /** Counts the statements that have passed without an event, since any of them may have been a write. */
  unrecordedCount = 0;
  private readonly run: RunParts;
  private readonly latest = new Map<string, { readonly state: string; readonly output: string }>();

  constructor(run: RunParts) {
    this.run = run;
  }

  /** Returns the command's output, from the cache if possible. `key` identifies the command with the values of its placeholders. */
  async outputOf(key: string, runIt: () => Promise<string>): Promise<string> {
    const { faults, events, spec } = this.run;
    if (!faults.isQuerying) return runIt();
    const stateBefore = this.state;
    const known = this.latest.get(key);
    if (known?.state === stateBefore) return known.output;
    const firstEvent = events.length;
    const output = await runIt();
    /** Only a command that read a store is cached, unless there is no server: any other may ask a server for what it has in its memory. */
    const readsStore = callsIn(events.slice(firstEvent)).some(
      (call) => call.access?.kind === 'read' && !call.isOfWorker && !call.isRoutine,
    );
    const hasNoServer = spec.ownServices.every(({ kind }) => kind !== 'server') && spec.allow === undefined;
    if (readsStore || hasNoServer) this.latest.set(key, { state: stateBefore, output });
    return output;
  }

  /** Empties the cache. */
  clearCache(): void {
    this.latest.clear();
  }

  /** A text that is equal at two moments if no write, no request and no change of a file lies between them. */
  private get state(): string {
    const { events, deployment } = this.run;
    return JSON.stringify([
      events.filter(mayChangeRecords).length,
      this.unrecordedCount,
      [...fileStampsIn(deployment.dir)],
    ]);
  }
}
