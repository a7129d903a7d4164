/** Estimates how often the file's worker polls, from the moment when its first job began. All times are on the program's clock. */
import type { Event } from '../history/events.ts';
import { firstJobCallIn } from '../history/jobs.ts';

/** A worker that begins its job so soon after the response is woken by its queue, and does not poll. */
const PROMPT_MS = 100;

/** A call of the worker that is not its routine. Its event does not tell when it came, since it may be held before it is recorded. */
interface WorkerCall {
  readonly label: string;
  readonly at: number;
  /** The number of events before it came. */
  readonly eventCount: number;
}

export class PollInterval {
  /** When the worker first went idle. */
  readyAt: number | undefined;
  /** When the harness first waited for the worker, so a job had been queued by then. */
  firstWaitAt: number | undefined;
  readonly calls: WorkerCall[] = [];

  /**
   * It is 0 if the worker began its first job at once, or had none. Otherwise the worker has slept from the moment when it was
   * ready until that job, and this is taken for one interval.
   */
  msIn(events: readonly Event[]): number {
    const { readyAt, firstWaitAt } = this;
    const firstJobAt = this.firstJobIn(events)?.at;
    if (readyAt === undefined || firstWaitAt === undefined || firstJobAt === undefined) return 0;
    const wasPrompt = firstJobAt - firstWaitAt <= PROMPT_MS;
    return wasPrompt ? 0 : firstJobAt - readyAt;
  }

  private firstJobIn(events: readonly Event[]): WorkerCall | undefined {
    const firstCall = firstJobCallIn(events);
    const index = firstCall === undefined ? -1 : events.indexOf(firstCall);
    const itsArrival = this.calls.findLast(
      ({ label, eventCount }) => label === firstCall?.label && eventCount <= index,
    );
    return itsArrival ?? this.calls[0];
  }
}
