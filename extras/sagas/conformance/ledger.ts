/** What is true of one saga at its services, and what its orchestrator has been told. Nothing else knows the real effects. */
import { builtOn, isSkipped, type Step, type Workflow } from './contract/workflow.ts';
import type { ServiceFault } from './faults.ts';

export type CallVerb = 'do' | 'read' | 'undo';

/** The calls of one kind about one step. An owner's decision and a bounce begin new ones. */
export class Calls {
  count = 0;
  /** Since the last restart. */
  inThisLife = 0;
  firstAt: number | undefined;
  /** When the first one came that was accepted, or whose outcome is unknown. */
  mayHaveActedAt: number | undefined;
  /** The last one in this life that calls for a pause; `status` 0: it had no answer. */
  failed: { readonly at: number; readonly status: number } | undefined;
  /** The end of a Retry-After in this life. */
  notBefore = 0;
  /** One of them has an outcome that the orchestrator cannot know yet. */
  isUnknown = false;
  /** One of them was answered with 200. */
  isAccepted = false;
  /** The service has said that none of them has an effect, or will have one. */
  isDenied = false;
  lasting: { readonly fault: ServiceFault; readonly key: string; left: number } | undefined;
}

export class StepLedger {
  readonly step: Step;
  readonly name: string;
  readonly isSkipped: boolean;
  readonly isReadOnly: boolean;
  /** The steps that must be done before it, and undone after it. */
  readonly builtOn: readonly string[];
  /** Ids of all effects that there have been. */
  readonly effects: string[] = [];
  reversed = 0;
  /** When its last effect took place. */
  since = 0;
  /** No call has an effect any more. */
  isClosed = false;
  /** Keys of its POSTs, and whether a final "not found" has closed them. */
  readonly keys = new Map<string, boolean>();
  readonly inverseKeys = new Set<string>();
  /** Keys of inverses that have bounced. */
  readonly spentKeys = new Set<string>();
  /** The `input` in the body of its first POST. */
  passed: { readonly input: unknown } | undefined;
  hasExpired = false;
  /** Its effect has changed, and no GET has shown that. */
  isUnread = false;
  /** An owner has accepted that its effect stays. */
  isAccepted = false;
  /** GETs that have settled nothing. */
  unclearReads = 0;
  /** GETs since its last POST, or since the last restart. */
  polls = 0;
  do = new Calls();
  read = new Calls();
  undo = new Calls();

  constructor(step: Step, isLeftOut: boolean, before: readonly string[]) {
    this.step = step;
    this.name = step.step;
    this.isSkipped = isLeftOut;
    this.isReadOnly = step.class === 'read-only';
    this.builtOn = before;
  }

  get stands(): boolean {
    return this.effects.length > this.reversed;
  }
}

/** A request that takes effect later. */
export interface Pending {
  readonly of: StepLedger;
  readonly verb: 'do' | 'undo';
  readonly key: string;
  readonly at: number;
  /** It is at the service, where its key is in use meanwhile. */
  readonly isRunning: boolean;
  questions: number;
}

export class Ledger {
  readonly workflow: Workflow;
  readonly steps: readonly StepLedger[];
  readonly pending = new Set<Pending>();
  /** When the saga was first started; after a decision or a bounce, when that was. */
  since: number;
  /** Kills since then. Each may have lost the last answer, or a POST that was counted and never sent. */
  kills = 0;
  /** The last answer calls for a pause; `retryAfterMs` is the longest that was asked for. */
  isPausing = false;
  retryAfterMs = 0;
  calls = 0;

  constructor(workflow: Workflow, input: Readonly<Record<string, unknown>>, since: number) {
    this.workflow = workflow;
    this.since = since;
    const skipped = workflow.steps.filter((step) => isSkipped(step, input)).map(({ step }) => step);
    this.steps = workflow.steps.map((step) => {
      const taken = builtOn(workflow, step).filter((name) => !skipped.includes(name));
      return new StepLedger(step, skipped.includes(step.step), taken);
    });
  }

  of(name: string): StepLedger | undefined {
    return this.steps.find((each) => each.name === name);
  }

  get standing(): readonly string[] {
    return this.steps.filter(({ stands }) => stands).map(({ name }) => name);
  }

  /** The longest pause that the contract allows, apart from its 5 seconds. */
  get longestPauseMs(): number {
    return Math.max(this.retryAfterMs, ...this.steps.map(({ step }) => 100 * step.retries.backoff_ms));
  }

  /** The orchestrator waits for something that the services will never say. */
  get isBlocked(): boolean {
    /** A kill may have come between the intent in its journal and the POST, which the service then never saw. */
    const isCutOff = (each: StepLedger) => this.kills > 0 && each.polls > 0 && each.effects.length === 0;
    const isAwaited = (each: StepLedger) => each.do.isUnknown || isCutOff(each) || (each.stands && each.undo.count > 0);
    return this.pending.size === 0 && this.steps.some(isAwaited);
  }

  /** The orchestrator was killed, and has made no call about the saga since. */
  get isIdleSinceKill(): boolean {
    return (
      this.kills > 0 &&
      this.steps.every((each) => each.do.inThisLife + each.read.inThisLife + each.undo.inThisLife === 0)
    );
  }

  /** The orchestrator may have forgotten its tries and pauses. */
  killed(): void {
    this.kills++;
    for (const each of this.steps) {
      each.polls = 0;
      for (const calls of [each.do, each.read, each.undo])
        Object.assign(calls, { inThisLife: 0, failed: undefined, notBefore: 0 });
    }
  }

  /** After a decision or a bounce, the deadline and all tries count anew. */
  reopen(now: number): void {
    this.since = now;
    this.isPausing = false;
    for (const { undo, do: forward } of this.steps)
      for (const calls of [undo, forward]) Object.assign(calls, { inThisLife: 0, failed: undefined });
  }
}
