/**
 * Runs one saga of the reference orchestrator, from wherever its journal says that it is to its end. It calls the steps in the order of their
 * dependencies, undoes them in reverse if one fails, and escalates whatever cannot be settled. All state is in the journal, and `of(step)` reads a
 * step's status from it. An entry's kind is its field `written`: `accepted` and `again` are the owner's decisions. A POST yields `nothing` if its
 * outcome is unknown. A GET yields `never` or `not yet` for a final or a provisional "not found", `none` if the service cannot say, and `unsure` if it
 * has failed.
 */
import type { Agent } from 'node:http';
import type { SagaEnd } from '../../../../model/saga/observations.ts';
import { type ContractStep, transitiveDependencies } from '../contract/workflow.ts';
import type { VirtualClock } from './clock.ts';
import type { JournalEntryKind, OrchestratorJournal, StartedSaga, StoredEntry } from './journal.ts';
import { type PostResult, ServiceCalls } from './service-calls.ts';
import { isOpen, recordOf, type StepRecord } from './step-record.ts';

export interface SagaResult {
  readonly state: SagaEnd;
  readonly open?: readonly string[];
}

/** Is thrown to escalate the saga. */
export class EscalateToOwner extends Error {}

const hasEffect = (step: ContractStep): boolean => step.class !== 'read-only';

export class SagaRun {
  private readonly begun: StartedSaga;
  private readonly journal: OrchestratorJournal;
  private readonly signal: AbortSignal;
  readonly services: ServiceCalls;
  readonly clock: VirtualClock;
  private readonly deadline: number;

  constructor(
    begun: StartedSaga,
    journal: OrchestratorJournal,
    signal: AbortSignal,
    clock: VirtualClock,
    agent: Agent,
  ) {
    this.clock = clock;
    this.begun = begun;
    this.journal = journal;
    this.signal = signal;
    this.services = new ServiceCalls(begun.url, signal, agent);
    /** The deadline counts anew from an owner's decision. */
    const decided = this.lines.findLast(({ written }) => written === 'accepted' || written === 'again');
    this.deadline = (decided?.at ?? begun.since) + begun.workflow.deadline_ms;
  }

  async run(): Promise<SagaResult> {
    const ended = await this.end();
    this.write('ended', '', '', JSON.stringify(ended));
    return ended;
  }

  async end(): Promise<SagaResult> {
    try {
      if (this.lines.some(({ written }) => written === 'bounced')) throw new EscalateToOwner();
      if (await this.forward()) return { state: 'success' };
      await this.backward();
      const isAccepted = this.steps.some(({ step }) => this.of(step).isAccepted);
      return { state: isAccepted ? 'partially_resolved' : 'compensated' };
    } catch (error) {
      if (!(error instanceof EscalateToOwner)) throw error;
      const open = this.steps.filter((each) => hasEffect(each) && isOpen(this.of(each.step))).map(({ step }) => step);
      return { state: 'escalated', open };
    }
  }

  // ---- forward ------------------------------------------------------------------------------------------------------

  /** Calls the steps. Returns whether all of them are done. */
  async forward(): Promise<boolean> {
    for (;;) {
      if (this.steps.some(({ step }) => ['failed', 'undone'].includes(this.of(step).is))) return false;
      const next = this.steps.find((each) => this.of(each.step).is !== 'done' && this.isReady(each));
      if (next === undefined) return this.holdsStand();
      if (this.steps.some(({ step }) => this.of(step).isAccepted)) return false;
      await this.perform(next);
    }
  }

  isReady(step: ContractStep): boolean {
    return step.after.every((before) => this.of(before).is === 'done');
  }

  /** Tries one step until it is committed or has failed. */
  async perform(step: ContractStep): Promise<void> {
    const { step: name, retries } = step;
    let isUnknown = hasEffect(step) && this.of(name).is !== 'untouched';
    for (let tries = 1; ; tries++) {
      if (isUnknown && (await this.isSettled(step, tries > retries.attempts))) return;
      if (tries > retries.attempts) {
        if (isUnknown) throw new EscalateToOwner();
        return this.write('failed', name);
      }
      this.mustHaveTime();
      const key = this.keyOf(name);
      const response = await this.call(name, key);
      if (response.kind === 'done') return this.write('committed', name, key, response.id);
      if (response.kind === 'refused') return this.write('failed', name, key);
      if (response.kind === 'nothing' && hasEffect(step)) {
        this.write('unknown', name, key);
        isUnknown = true;
      }
      await this.pause(step);
    }
  }

  /** The intent is written to the journal before the service is called. */
  call(step: string, key: string): Promise<PostResult> {
    this.write('intent', step, key);
    return this.services.do(step, key);
  }

  /** Asks the service about a call whose outcome is unknown, and journals the result. Returns false if the step may safely be called once more. */
  async isSettled(step: ContractStep, isLast: boolean): Promise<boolean> {
    const { step: name, provider } = step;
    const mayRepeat = () => provider.remembers_keys && this.isRemembered(step, this.keyOf(name));
    for (; ; await this.pause(step)) {
      this.mustHaveTime();
      const found = await this.services.find(name);
      switch (found.kind) {
        case 'stands':
          this.write('committed', name, '', found.id);
          return true;
        case 'never':
          this.write('failed', name);
          return true;
        case 'reversed':
          this.write('compensated', name);
          return true;
        case 'not yet':
          if (mayRepeat() && !isLast) return false;
          break;
        case 'none':
          if (mayRepeat()) return false;
          throw new EscalateToOwner();
        case 'unsure':
      }
    }
  }

  /** Says whether all holds are still there, since one may have expired while the other steps were done. */
  async holdsStand(): Promise<boolean> {
    let stand = true;
    for (const step of this.steps.filter((each) => each.class === 'tentative')) {
      if (!(await this.hasExpired(step))) continue;
      this.write('compensated', step.step);
      stand = false;
    }
    return stand;
  }

  async hasExpired(step: ContractStep): Promise<boolean> {
    for (; ; await this.pause(step)) {
      this.mustHaveTime();
      const { kind } = await this.services.find(step.step);
      if (kind === 'none') throw new EscalateToOwner();
      if (kind === 'stands' || kind === 'reversed') return kind === 'reversed';
    }
  }

  // ---- backward -----------------------------------------------------------------------------------------------------

  /** Undoes the steps. An inverse that fails stops the others, because they might undo what its effect builds on. */
  async backward(): Promise<void> {
    for (
      const left = new Set(this.steps.filter((each) => hasEffect(each) && this.needsUndo(each.step)));
      left.size > 0;
    ) {
      const next = this.nextToUndo([...left]);
      if (next === undefined) throw new EscalateToOwner();
      left.delete(next);
      await this.undo(next);
    }
  }

  needsUndo(step: string): boolean {
    return isOpen(this.of(step));
  }

  /** Returns a step that none of the others builds on. */
  nextToUndo(left: readonly ContractStep[]): ContractStep | undefined {
    return left.find(
      ({ step }) => !left.some((other) => transitiveDependencies(this.begun.workflow, other).includes(step)),
    );
  }

  async undo(step: ContractStep): Promise<void> {
    const { step: name, compensation, retries } = step;
    const record = this.of(name);
    if (compensation === undefined) throw new EscalateToOwner();
    for (let tries = 1; tries <= retries.attempts; tries++, await this.pause(step)) {
      this.mustHaveTime();
      const key = this.inverseKeyOf(name);
      if (this.clock.now - record.since > compensation.deadline_ms || !this.isRemembered(step, key))
        throw new EscalateToOwner();
      this.write('intent', name, key);
      const response = await this.services.undo(name, key, record.id);
      if (response.kind === 'refused') throw new EscalateToOwner();
      if (response.kind === 'done') return this.confirm(step);
    }
    throw new EscalateToOwner();
  }

  /** An accepted inverse proves nothing, so the service is polled until the effect is gone. */
  async confirm(step: ContractStep): Promise<void> {
    for (;;) {
      this.mustHaveTime();
      const found = await this.services.find(step.step);
      if (found.kind === 'none') throw new EscalateToOwner();
      if (found.kind === 'reversed' || found.kind === 'never') break;
      await this.pause(step);
    }
    this.write('compensated', step.step);
  }

  // ---- journal, keys and time ---------------------------------------------------------------------------------------

  get steps(): readonly ContractStep[] {
    return this.begun.workflow.steps;
  }

  get lines(): readonly StoredEntry[] {
    return this.journal.lines(this.begun.saga);
  }

  of(step: string): StepRecord {
    return recordOf(this.lines, step);
  }

  write(written: JournalEntryKind, step: string, key = '', detail = ''): void {
    this.signal.throwIfAborted();
    this.journal.append(this.begun.saga, { written, step, key, detail, at: this.clock.now });
  }

  /** There is one key for all attempts at a step of this saga, and another for its inverse. */
  keyOf(step: string): string {
    return `${step}/${this.begun.saga}`;
  }

  inverseKeyOf(step: string): string {
    return `undo ${step}/${this.begun.saga}`;
  }

  /** Says whether a key is new, or the service still remembers it. */
  isRemembered({ provider }: ContractStep, key: string): boolean {
    const first = this.lines.find((each) => each.written === 'intent' && each.key === key);
    return (
      first === undefined || this.clock.now - first.at < (provider.forgets_keys_after_ms ?? Number.POSITIVE_INFINITY)
    );
  }

  mustHaveTime(): void {
    if (this.clock.now > this.deadline) throw new EscalateToOwner();
  }

  async pause({ retries }: ContractStep): Promise<void> {
    const wanted = Math.max(retries.backoff_ms, this.services.retryAfterMs);
    const left = this.deadline + 1 - this.clock.now;
    await this.clock.sleep(left > 0 ? Math.min(wanted, left) : wanted);
    this.signal.throwIfAborted();
  }
}
