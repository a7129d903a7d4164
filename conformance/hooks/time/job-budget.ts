/**
 * Says how long the jobs of one skip are awaited. The budget is a number of messages at the relays, so that a job gets as far on a busy
 * machine as on an idle one. Real time only ends the wait for a job that hardly moves, as when its statement waits for a lock.
 */
import type { JobWait } from '../pause-points/idle.ts';

/** A statement and its response are two messages. */
const MOST_MESSAGES = 24_000;
const LEAST_WAIT_MS = 20_000;
const FURTHER_MS_PER_MESSAGE = 10;
/** Fewer messages may all come from workers that poll. */
const MESSAGES_OF_LONG_JOB = 1_000;

export class JobBudget implements JobWait {
  private readonly traffic: () => number;
  private readonly trafficBefore: number;
  private readonly began: number;

  /** `traffic` counts all messages so far, and `began` is the present real time. */
  constructor(traffic: () => number, began: number) {
    this.traffic = traffic;
    this.trafficBefore = traffic();
    this.began = began;
  }

  readonly isOver = (): boolean => false;

  get deadline(): number {
    return this.messages >= MOST_MESSAGES ? 0 : this.began + LEAST_WAIT_MS + FURTHER_MS_PER_MESSAGE * this.messages;
  }

  /** Ask this of a job that has not ended. It is true if real time has ended the wait, and a faster machine might have seen more. */
  get isCutShort(): boolean {
    return this.messages >= MESSAGES_OF_LONG_JOB && this.messages < MOST_MESSAGES;
  }

  private get messages(): number {
    return this.traffic() - this.trafficBefore;
  }
}
