/**
 * Records the truth about one saga at its simulated services, and what its orchestrator has been told. `services.ts` and `effects.ts` write it, and
 * the checks read it. Nothing else knows the real effects.
 */
import { type ContractStep, isSkipped, transitiveDependencies, type Workflow } from './contract/workflow.ts';
import type { ServiceFault } from './faults.ts';

export type CallVerb = 'do' | 'read' | 'undo';

/** Counts the calls of one kind about one step. An owner's decision and a bounce replace the record of the inverse with a new one. */
export class StepCallRecord {
  count = 0;
  /** The number of calls since the last restart. */
  countSinceRestart = 0;
  firstAt: number | undefined;
  /** When the first call came that was accepted, or whose outcome is unknown. */
  mayHaveActedAt: number | undefined;
  /** The last call since the last restart, if it has failed in a way that calls for a pause. The `status` 0 means that it had no response. */
  failed: { readonly at: number; readonly status: number } | undefined;
  /** The time at which a Retry-After ends. A restart clears it. */
  retryAfterEndsAt = 0;
  /** True if a call has an outcome that the orchestrator cannot know yet. */
  isOutcomeUnknown = false;
  /** True if a call has got a 200. */
  hasGot200 = false;
  /** True if the service has said that no call has had an effect, or will have one. */
  isDefinitelyRefused = false;
  /** A fault that goes on to hit the next `left` calls. */
  persistentFault: { readonly fault: ServiceFault; readonly key: string; left: number } | undefined;
}

export class StepLedger {
  readonly step: ContractStep;
  readonly name: string;
  readonly isSkipped: boolean;
  readonly isReadOnly: boolean;
  /** The steps that must be done before this one, and undone after it. */
  readonly dependencies: readonly string[];
  /** The ids of all effects that the step has had. `reversed` counts how many were undone. */
  readonly effects: string[] = [];
  reversed = 0;
  /** When the last effect took place. */
  lastEffectAt = 0;
  /** True if no further call can have an effect. */
  refusesNewEffects = false;
  /** The keys of the step's POSTs, each with whether a final "not found" has closed it. */
  readonly keys = new Map<string, boolean>();
  readonly inverseKeys = new Set<string>();
  /** The keys of inverses that have bounced, which means that they were taken back after their confirmation. */
  readonly bouncedKeys = new Set<string>();
  /** The `input` in the body of the first POST. */
  firstPostBody: { readonly input: unknown } | undefined;
  hasExpired = false;
  /** True if the effect has changed, and no GET has shown that yet. */
  hasUnreadChange = false;
  /** True if an owner has accepted that the effect stays. */
  isAcceptedByOwner = false;
  /** The number of GETs that have settled nothing. */
  inconclusiveReads = 0;
  /** The number of GETs since the last POST or restart. */
  polls = 0;
  do = new StepCallRecord();
  read = new StepCallRecord();
  undo = new StepCallRecord();

  constructor(step: ContractStep, isLeftOut: boolean, before: readonly string[]) {
    this.step = step;
    this.name = step.step;
    this.isSkipped = isLeftOut;
    this.isReadOnly = step.class === 'read-only';
    this.dependencies = before;
  }

  /** True if an effect is applied, and has not been reversed. */
  get isEffectApplied(): boolean {
    return this.effects.length > this.reversed;
  }
}

/** A request that takes effect later. */
export interface LateRequest {
  readonly of: StepLedger;
  readonly verb: 'do' | 'undo';
  readonly key: string;
  readonly at: number;
  /** True if the request is already at the service, where its key is in use meanwhile. */
  readonly isRunning: boolean;
  /** The number of calls about the step that have counted towards the request's arrival. */
  questions: number;
}

export class Ledger {
  readonly workflow: Workflow;
  readonly steps: readonly StepLedger[];
  readonly pending = new Set<LateRequest>();
  /** When the saga was first started, or when a decision or a bounce last reopened it. */
  deadlineCountsFrom: number;
  /** The number of kills since the saga's start. Each may have lost the last response, or a POST that was counted and never sent. */
  kills = 0;
  /** True if the last response calls for a pause. `retryAfterMs` is the longest pause that was asked for. */
  isBackoffDue = false;
  retryAfterMs = 0;
  calls = 0;

  constructor(workflow: Workflow, input: Readonly<Record<string, unknown>>, since: number) {
    this.workflow = workflow;
    this.deadlineCountsFrom = since;
    const skipped = workflow.steps.filter((step) => isSkipped(step, input)).map(({ step }) => step);
    this.steps = workflow.steps.map((step) => {
      const taken = transitiveDependencies(workflow, step).filter((name) => !skipped.includes(name));
      return new StepLedger(step, skipped.includes(step.step), taken);
    });
  }

  stepNamed(name: string): StepLedger | undefined {
    return this.steps.find((each) => each.name === name);
  }

  get appliedSteps(): readonly string[] {
    return this.steps.filter(({ isEffectApplied: stands }) => stands).map(({ name }) => name);
  }

  /** The longest pause that the contract allows, unless that is below the 5 seconds that it always allows. */
  get longestPauseMs(): number {
    return Math.max(this.retryAfterMs, ...this.steps.map(({ step }) => 100 * step.retries.backoff_ms));
  }

  /** True if the orchestrator waits for something that the services will never say. */
  get waitsInVain(): boolean {
    /** A kill may have come between the intent in the journal and the POST, which the service then never saw. */
    const isCutOff = (each: StepLedger) => this.kills > 0 && each.polls > 0 && each.effects.length === 0;
    const isAwaited = (each: StepLedger) =>
      each.do.isOutcomeUnknown || isCutOff(each) || (each.isEffectApplied && each.undo.count > 0);
    return this.pending.size === 0 && this.steps.some(isAwaited);
  }

  /** True if the orchestrator was killed, and has made no call about the saga since. */
  get isIdleSinceKill(): boolean {
    return (
      this.kills > 0 &&
      this.steps.every(
        (each) => each.do.countSinceRestart + each.read.countSinceRestart + each.undo.countSinceRestart === 0,
      )
    );
  }

  /** Notes a kill, after which the orchestrator may have forgotten its tries and pauses. */
  killed(): void {
    this.kills++;
    for (const each of this.steps) {
      each.polls = 0;
      for (const calls of [each.do, each.read, each.undo])
        Object.assign(calls, {
          countSinceRestart: 0,
          failed: undefined,
          retryAfterEndsAt: 0,
        } satisfies Partial<StepCallRecord>);
    }
  }

  /** After a decision or a bounce, the deadline and all tries count anew. */
  reopen(now: number): void {
    this.deadlineCountsFrom = now;
    this.isBackoffDue = false;
    for (const { undo, do: forward } of this.steps)
      for (const calls of [undo, forward])
        Object.assign(calls, { countSinceRestart: 0, failed: undefined } satisfies Partial<StepCallRecord>);
  }
}
