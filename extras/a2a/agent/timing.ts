/**
 * Tells whether a cancel, a kill or a question came at the moment that its case is about. The harness cannot hold an agent, so on a
 * busy machine the agent may have moved on. A check that fails counts all the same, but a case that has missed its moment cannot pass.
 */
import type { SeenTask } from './a2a-client.ts';
import type { Moment } from './cases/case.ts';
import type { SeenEffect } from './effects-probe.ts';
import type { AgentTrial } from './trial.ts';

/** A step that is later than this may find the agent in another call, or between two. */
export const LATENESS_TOLERANCE_MS = 100;

/** At any other moment, a late cancel does as well as a prompt one, as long as it stops the task. */
const EXACT: readonly Moment[] = [
  'in a pause',
  'before its first effect',
  'before its last effect',
  'at its last effect',
];

const reversedIn = (effects: readonly SeenEffect[]): number => effects.filter(({ standing }) => !standing).length;

/** What `MomentTracker` needs of its `TaskSequence`. */
interface Watched {
  readonly trial: AgentTrial;
  readonly taskId: string;
  poll(taskId: string): Promise<SeenTask | undefined>;
  effects(): Promise<readonly SeenEffect[]>;
}

export class MomentTracker {
  /** The awaited moment has not come before this time. */
  dueAt = 0;
  /** The moment that the last step has waited for, if it matters how soon the next step comes. */
  moment: Moment | undefined;
  private readonly sequence: Watched;
  /** Each step that may have missed its moment. Whether it has may show only at the end of the case. */
  private readonly doubts: { readonly why: string; readonly isMissed: () => Promise<boolean> }[] = [];

  constructor(sequence: Watched) {
    this.sequence = sequence;
  }

  beforeCancel(): void {
    const { moment, sequence } = this;
    if (moment === undefined || !this.isLate()) return;
    const isExact = sequence.trial.hasProbe && EXACT.includes(moment);
    this.notePossibleMiss('the cancel came late', isExact ? undefined : this.completion());
  }

  /** `startedAt` is when the harness began to kill the agent. A kill that takes long counts if the task had not completed. */
  afterKill(startedAt: number): void {
    const { trial } = this.sequence;
    if (this.moment === undefined) return;
    if (trial.hasProbe && this.isLate(startedAt)) this.notePossibleMiss('the kill came late');
    else if (this.isLate(trial.killedAt))
      this.notePossibleMiss('the task had completed before the kill', this.completion());
  }

  /** `atTheKill` is what the probe saw while the agent was down. An agent that reverses nothing has no such moment. */
  afterKillInReversal(startedAt: number, atTheKill: readonly SeenEffect[]): void {
    const { sequence } = this;
    const reversed = reversedIn(atTheKill);
    if (reversed === 0) return;
    if (this.isLate(startedAt)) this.notePossibleMiss('the kill came late');
    else if (this.isLate(sequence.trial.killedAt))
      this.notePossibleMiss(
        'every reversal was over before the kill',
        async () => reversedIn(await sequence.effects()) === reversed,
      );
  }

  notePossibleMiss(why: string, isMissed = () => Promise.resolve(true)): void {
    this.doubts.push({ why, isMissed });
  }

  /** Call this at the end of the case. */
  async whyMissed(): Promise<string | undefined> {
    for (const { why, isMissed } of this.doubts) if (await isMissed()) return why;
    return undefined;
  }

  /** A moment is noticed between two polls, and the time that those take at best is no lateness. */
  private isLate(time = this.sequence.trial.now()): boolean {
    return time - this.dueAt > LATENESS_TOLERANCE_MS + 2 * this.sequence.trial.quickestPollMs;
  }

  private completion(): () => Promise<boolean> {
    const { sequence } = this;
    const { taskId } = sequence;
    return async () => (await sequence.poll(taskId))?.state === 'completed';
  }
}
