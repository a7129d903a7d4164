/** The base of every trial: one case, played once against one implementation, and the checks that it made. */

import type { WorkflowDocument } from '../../model/saga/workflow-document.ts';
import type { Reason } from '../../properties/results/reasons/index.ts';
import { type Remark, type RemarkDetails, type RemarkName, remark } from '../../properties/results/remarks/index.ts';
import type { ConformanceResult, ScheduleStep } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import type { KnownComposites } from './played/issuer.ts';
import type { PowerLoss, PowerSupply } from './power/supply.ts';
import type { Target, TargetBase } from './process/targets/target.ts';
import type { Transcript } from './process/transcript.ts';
import type { Spare } from './search/spare.ts';

/** What all trials of a run have in common. */
export interface TrialSettings<Tested extends TargetBase = TargetBase> {
  readonly target: Tested;
  /** Of the harness. */
  readonly version: string;
  /** Real ms to wait for an answer. */
  readonly patienceMs: number;
  /** A fresh, empty folder. */
  readonly dataDir: () => string;
  /** For the role saga: the workflow that is searched, in place of the suite's. */
  readonly workflow?: WorkflowDocument;
  /** A command that looks at the real system. */
  readonly probe?: string;
  /** Begins every id, so that an implementation that outlives a run never sees the same id in two runs. */
  readonly nonce?: string;
  /** Composites that were issued before in trials that are alike: signing them costs most of the time. */
  readonly known?: KnownComposites;
  /** Aborted if the run must end before its time; the reason says why, as a clause. */
  readonly signal?: AbortSignal;
  /** With `--power-loss`, if it can run. */
  readonly powerLoss?: PowerLoss | undefined;
  /** Told of each case that failed or could not run. */
  readonly heard?: (id: string, transcript: Transcript) => void;
}

export interface TrialOptions<Tested extends TargetBase = Target> extends TrialSettings<Tested> {
  /** Begins the ids that the harness chooses in this trial, after the nonce. */
  readonly name: string;
  readonly transcript?: Transcript;
  /** In real time the implementation gets so many times the usual time; absent: 1. */
  readonly slower?: number;
  /** ms of the trial at its start; absent: 0. */
  readonly now?: number;
  /** The implementation is known to have a clock of its own. */
  readonly isReal?: boolean;
  /**
   * Given to generated schedules only: `start` may take the process that the schedule before has left, and `end` may leave
   * it. Folders of `dataDir` last until the run ends. A failure is shrunk and confirmed without it.
   */
  readonly spare?: Spare;
  /** With `--power-loss`: it supervises the folders of `dataDir`, and must be told of each kill. There is no `spare` then. */
  readonly power?: PowerSupply | undefined;
}

/** One thing that was looked at, and whether it was as its rule says. */
export interface Check {
  /** Id of a clause of the draft, a rule of the contract, or a property. */
  readonly clause: string;
  readonly ok: boolean;
  readonly saw: string;
  /** Why it failed, if more is known than the rule. Advice is keyed on it. */
  readonly reason?: Reason | undefined;
  /** What to change, if that is more certain than the hint of the case. */
  readonly fix?: string | undefined;
  /** More time could make it hold. A case is played again only if this is true of all its failed checks. */
  readonly mayBeLate?: boolean | undefined;
  /** A monitor that watches every case made it. Reports put it after the checks of the case itself. */
  readonly byMonitor?: boolean;
  /** The length of the trace when this was seen; absent: when the check is made. */
  readonly after?: number | undefined;
}

/** How an implementation calls itself. */
export type Identity = NonNullable<ConformanceResult['sink']>;

const MAX_REMARKS = 100;

export abstract class Trial<Tested extends TargetBase = TargetBase> {
  readonly options: TrialOptions<Tested>;
  /** Begins every id that the harness chooses. */
  readonly name: string;
  readonly slower: number;
  private readonly made: Check[] = [];
  /** The report lists each of these once for the whole run. */
  readonly remarks: Remark[] = [];
  /** The report shows this warning with the timeline of the case, if the case passes. */
  caseWarning: Remark | undefined;
  /** The result has its timeline, also if it passes. */
  isDrawn = false;
  /** Why no other case can be judged after this one, so that one failure is reported and not its hundred consequences. */
  hopeless: string | null = null;

  constructor(options: TrialOptions<Tested>) {
    this.options = options;
    this.name = options.nonce === undefined ? options.name : `${options.nonce}.${options.name}`;
    this.slower = options.slower ?? 1;
  }

  /** The only way to a verdict: a case fails if one check does, and passes if there are checks and all hold. */
  check(check: Check): void {
    this.made.push(check);
  }

  /** Runs the work, and returns its failed checks, which then do not count for the verdict. */
  protected async withoutVerdict(work: () => Promise<void>): Promise<readonly Check[]> {
    const before = this.made.length;
    await work();
    return this.made.splice(before).filter(({ ok }) => !ok);
  }

  /** For failed checks that a control has shown to be no fault of the implementation. */
  withdrawFailures(): void {
    this.made.splice(0, this.made.length, ...this.made.filter(({ ok }) => ok));
  }

  /** A program can cause any number of remarks, so there is a limit. The first remark of each id is always kept. */
  remark(name: RemarkName, text: string, details?: RemarkDetails): void {
    const added = remark(name, text, details);
    const isFirstOfItsId = !this.remarks.some(({ id }) => id === added.id);
    if (isFirstOfItsId || this.remarks.length < MAX_REMARKS) this.remarks.push(added);
  }

  get checks(): readonly Check[] {
    return this.made;
  }

  get failures(): readonly Check[] {
    return this.made.filter(({ ok }) => !ok);
  }

  /** Why a check failed. It is asked when the trial is over, so a role can add what it reads from the whole trace. */
  reasonsFor({ reason }: Check): readonly Reason[] {
    return reason === undefined ? [] : [reason];
  }

  /** Whether the harness drives the implementation's clock. */
  get isDriven(): boolean {
    return false;
  }

  /** Whether real time has had no part in the trial, so that no check can have failed for being late. */
  get isExact(): boolean {
    return false;
  }

  /**
   * For `--power-loss`, asked at each sync of the target in a generated schedule: what kills it at once, in such a way that the
   * play starts it again. Undefined if the play cannot take a kill now.
   */
  interruption: () => (() => void) | undefined = () => undefined;

  abstract start(): Promise<unknown>;
  /** Known once it has started. */
  abstract readonly identity: Identity;
  /** What was asked last: the step at which a checkup broke off. */
  abstract readonly lastAsked: string | undefined;
  abstract now(): number;
  /** What happened, as lines for a vendor. */
  abstract schedule(): readonly ScheduleStep[];
  /** The same to be drawn, with everything that was recorded. */
  abstract timeline(): Timeline;
  abstract end(): Promise<void>;
}
