/**
 * One saga, from wherever its journal says that it is to its end. Forward by dependency; if a step fails, backward by
 * dependency; and to a person with whatever cannot be settled.
 */
import type { SagaEnd } from '../../../../model/saga/observations.ts';
import { sleep, wallTime } from '../../../process/clock.ts';
import type { Step } from '../contract/workflow.ts';
import type { Ways } from '../mutants/ways.ts';
import type { Begun, Journal, Line, Written } from './journal.ts';
import { ServiceCalls } from './service-calls.ts';
import { isOpen, recordOf, type StepRecord } from './step-record.ts';

export interface Ended {
  readonly state: SagaEnd;
  readonly open?: readonly string[];
}

/** Only a person can go on. */
class NeedsPerson extends Error {}

export class SagaRun {
  private readonly begun: Begun;
  private readonly journal: Journal;
  private readonly ways: Ways;
  private readonly signal: AbortSignal;
  private readonly services: ServiceCalls;
  private deadline: number;

  constructor(begun: Begun, journal: Journal, ways: Ways, signal: AbortSignal) {
    this.begun = begun;
    this.journal = journal;
    this.ways = ways;
    this.signal = signal;
    this.services = new ServiceCalls(begun.url, signal);
    this.deadline = begun.since + begun.workflow.deadline_ms;
  }

  async run(): Promise<Ended> {
    const ended = await this.end();
    this.write('ended', '', '', JSON.stringify(ended));
    return ended;
  }

  /** An owner has decided, and has taken the time that it takes. */
  goOn(): Promise<Ended> {
    this.deadline = wallTime() + this.begun.workflow.deadline_ms;
    return this.run();
  }

  private async end(): Promise<Ended> {
    try {
      if (await this.forward()) return { state: 'success' };
      await this.backward();
      const isAccepted = this.steps.some(({ step }) => this.of(step).isAccepted);
      return {
        state: isAccepted && this.ways.accepted === 'is partially resolved' ? 'partially_resolved' : 'compensated',
      };
    } catch (error) {
      if (!(error instanceof NeedsPerson)) throw error;
      const open = this.steps.map(({ step }) => step).filter((step) => isOpen(this.of(step)));
      return this.ways.openSteps === 'are named' ? { state: 'escalated', open } : { state: 'escalated' };
    }
  }

  // ---- forward ------------------------------------------------------------------------------------------------------

  /** Whether every step stands. */
  private async forward(): Promise<boolean> {
    for (;;) {
      if (this.steps.some(({ step }) => ['failed', 'undone'].includes(this.of(step).is))) return false;
      const next = this.steps.find((each) => this.of(each.step).is !== 'done' && this.isReady(each));
      if (next === undefined) return this.holdsStand();
      if (this.steps.some(({ step }) => this.of(step).isAccepted)) return false;
      await this.perform(next);
    }
  }

  private isReady({ after }: Step): boolean {
    return this.ways.calls === 'by the list' || after.every((before) => this.of(before).is === 'done');
  }

  private async perform(step: Step): Promise<void> {
    const { noAnswer, intention } = this.ways;
    const { step: name, retries } = step;
    let isUnknown = this.of(name).is !== 'untouched';
    for (let tries = 1; ; tries++) {
      if (isUnknown && (await this.isSettled(step))) return;
      if (tries > retries.attempts && this.ways.tries === 'are counted') {
        if (isUnknown) throw new NeedsPerson();
        return this.write('failed', name);
      }
      this.mustHaveTime();
      const key = this.keyOf(name, tries);
      if (intention === 'comes before the call') this.write('intent', name, key);
      const heard = await this.services.do(name, key);
      if (intention === 'comes after it') this.write('intent', name, key);
      if (heard.kind === 'done') return this.write('committed', name, key, heard.id);
      if (heard.kind === 'refused') return this.write('failed', name, key);
      if (heard.kind === 'nothing') {
        if (noAnswer !== 'is unknown') return this.giveUp(step, key);
        this.write('unknown', name, key);
        isUnknown = true;
      }
      await this.pause(step);
    }
  }

  /** Without an answer: false if the step may be called once more. */
  private async isSettled(step: Step): Promise<boolean> {
    const { step: name, provider } = step;
    if (this.ways.repeats === 'everywhere') return false;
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
          if (this.ways.notFound === 'is final') {
            this.write('failed', name);
            return true;
          }
          if (provider.remembers_keys) return false;
          break;
        case 'none':
          if (provider.remembers_keys) return false;
          throw new NeedsPerson();
        case 'unsure':
      }
    }
  }

  /** What a wrong orchestrator makes of silence. */
  private async giveUp({ step }: Step, key: string): Promise<void> {
    if (this.ways.noAnswer === 'is undone at once') await this.services.undo(step, `${key}/undo`, undefined);
    this.write('failed', step, key);
  }

  /** A hold may have expired while the other steps were done. */
  private async holdsStand(): Promise<boolean> {
    if (this.ways.holds === 'are trusted') return true;
    let stand = true;
    for (const step of this.steps.filter((each) => each.class === 'tentative')) {
      if (!(await this.hasExpired(step))) continue;
      this.write('compensated', step.step);
      stand = false;
    }
    return stand;
  }

  private async hasExpired(step: Step): Promise<boolean> {
    for (; ; await this.pause(step)) {
      this.mustHaveTime();
      const { kind } = await this.services.find(step.step);
      if (kind === 'none') throw new NeedsPerson();
      if (kind === 'stands' || kind === 'reversed') return kind === 'reversed';
    }
  }

  // ---- backward -----------------------------------------------------------------------------------------------------

  private async backward(): Promise<void> {
    let hasRefused = false;
    for (const left = new Set(this.toUndo); left.size > 0; ) {
      const next = this.nextToUndo([...left]);
      if (next === undefined) throw new NeedsPerson();
      left.delete(next);
      try {
        await this.undo(next);
      } catch (error) {
        if (this.ways.refusedInverse === 'stops the others' || !(error instanceof NeedsPerson)) throw error;
        hasRefused = true;
      }
    }
    if (hasRefused) throw new NeedsPerson();
  }

  private get toUndo(): readonly Step[] {
    const { undoes } = this.ways;
    return this.steps.filter(({ step }) => {
      const record = this.of(step);
      return isOpen(record) || (undoes === 'every step that was called' && record.is === 'failed');
    });
  }

  /** One that none of the others builds on. */
  private nextToUndo(left: readonly Step[]): Step | undefined {
    if (this.ways.inverses === 'by the list') return left.at(-1);
    return left.find(({ step }) => !left.some(({ after }) => after.includes(step)));
  }

  private async undo(step: Step): Promise<void> {
    const { step: name, compensation, retries } = step;
    const record = this.of(name);
    if (compensation === undefined) {
      if (this.ways.withoutInverse === 'is forgotten') return this.write('compensated', name);
      throw new NeedsPerson();
    }
    for (let tries = 1; tries <= retries.attempts; tries++, await this.pause(step)) {
      this.mustHaveTime();
      const isLate = wallTime() - record.since > compensation.deadline_ms;
      if (isLate && this.ways.lateInverse === 'is left to a person') throw new NeedsPerson();
      const key = this.inverseKeyOf(name, tries);
      this.write('intent', name, key);
      const heard = await this.services.undo(name, key, this.ways.idOfEffect === 'is sent' ? record.id : undefined);
      if (heard.kind === 'refused') throw new NeedsPerson();
      if (heard.kind === 'done') return this.confirm(step);
    }
    throw new NeedsPerson();
  }

  /** An accepted inverse proves nothing: the service is asked until the effect is gone. */
  private async confirm(step: Step): Promise<void> {
    while (this.ways.reversed === 'once it was read') {
      this.mustHaveTime();
      const found = await this.services.find(step.step);
      if (found.kind === 'none') throw new NeedsPerson();
      if (found.kind === 'reversed' || found.kind === 'never') break;
      await this.pause(step);
    }
    this.write('compensated', step.step);
  }

  // ---- journal, keys and time ---------------------------------------------------------------------------------------

  private get steps(): readonly Step[] {
    return this.begun.workflow.steps;
  }

  private get lines(): readonly Line[] {
    return this.journal.lines(this.begun.saga);
  }

  private of(step: string): StepRecord {
    return recordOf(this.lines, step);
  }

  private write(written: Written, step: string, key = '', detail = ''): void {
    this.signal.throwIfAborted();
    this.journal.append(this.begun.saga, { written, step, key, detail, at: wallTime() });
  }

  private keyOf(step: string, tries: number): string {
    switch (this.ways.keyOfStep) {
      case 'one a saga':
        return `${step}/${this.begun.saga}`;
      case 'a new one each time':
        return `${step}/${this.begun.saga}/${this.lines.length}/${tries}`;
      case 'one for all sagas':
        return step;
    }
  }

  private inverseKeyOf(step: string, tries: number): string {
    switch (this.ways.keyOfInverse) {
      case 'one a saga':
        return `undo ${step}/${this.begun.saga}`;
      case 'a new one each time':
        return `undo ${step}/${this.begun.saga}/${this.lines.length}/${tries}`;
      case 'that of the step':
        return this.keyOf(step, tries);
    }
  }

  private mustHaveTime(): void {
    if (this.ways.deadline === 'ends it' && wallTime() > this.deadline) throw new NeedsPerson();
  }

  private async pause({ retries }: Step): Promise<void> {
    await sleep(retries.backoff_ms);
    this.signal.throwIfAborted();
  }
}
