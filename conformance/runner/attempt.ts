/** One case while it is played against one implementation: what `one-case.ts` needs of it to make a result. */
import type { ConformanceResult, ScheduleStep } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import type { KnownComposites } from '../played/issuer.ts';
import type { CouldNotRun } from '../process/could-not-run.ts';
import type { Target } from '../process/targets/target.ts';
import type { Transcript } from '../process/transcript.ts';
import type { Violation } from './recorder.ts';

export interface TrialSettings {
  readonly target: Target;
  /** Of the harness. */
  readonly version: string;
  /** Real ms to wait for an answer. */
  readonly patienceMs: number;
  /** A fresh, empty folder. */
  readonly dataDir: () => string;
  /** A command that looks at the real system. */
  readonly probe?: string;
  /** Begins every id, so that an implementation that outlives a run never sees the same id in two runs. */
  readonly nonce?: string;
  /** Composites that were issued before in trials that are alike: signing them costs most of the time. */
  readonly known?: KnownComposites;
  /** Aborted if the run must end before its time; the reason says why, as a clause. */
  readonly signal?: AbortSignal;
  /** Told of each case that failed or could not run. */
  readonly heard?: (id: string, transcript: Transcript) => void;
}

export interface AttemptOptions {
  readonly transcript: Transcript;
  /** ms of the trial at its start. */
  readonly now: number;
  /** In real time it gets so many times the usual time. */
  readonly slower: number;
  /** The implementation is known to have a clock of its own. */
  readonly isReal: boolean;
}

/** One thing that was looked at, and whether it was as its rule says. */
export interface Check {
  readonly clause: string;
  readonly ok: boolean;
  readonly saw: string;
  /** What to change, if that is more certain than the hint of the case. */
  readonly fix?: string;
}

/** How an implementation calls itself. */
export type Identity = NonNullable<ConformanceResult['sink']>;

export interface Attempt {
  readonly checks: readonly Check[];
  /** Answers that broke a rule when they arrived, whatever the case is about. */
  readonly findings: readonly { readonly clause: string; readonly saw: string }[];
  readonly violations: readonly Violation[];
  /** What the implementation said that the contract has no place for. */
  readonly oddities: readonly string[];
  /** Whether the harness drives its time. */
  readonly isDriven: boolean;
  /** Whether no time but that of the harness matters, so that a busy machine cannot be taken for a fault. */
  readonly isExact: boolean;
  /** What people must know although every clause is kept. */
  readonly warning?: string | undefined;
  /** Why no other case can be judged after this one; null if others can. */
  readonly hopeless: string | null;
  now(): number;
  start(): Promise<Identity>;
  /** Returns why the case does not apply, or null once it was played. */
  play(): Promise<string | null>;
  /**
   * Adds the checks that fail because the implementation could not be used any further. `answers`: it does so in other
   * cases.
   */
  brokeOff(error: CouldNotRun, answers: boolean): void;
  /** What happened, as lines for a vendor. */
  schedule(): readonly ScheduleStep[];
  /** The same to be drawn, with everything that was recorded. */
  timeline(): Timeline;
  end(): Promise<void>;
}
