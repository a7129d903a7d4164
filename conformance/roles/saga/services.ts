/**
 * The services that the steps of one saga call, as the contract describes them. What has really taken effect is known
 * here and nowhere else.
 */

import { sleep } from '../../process/clock.ts';
import type { Check } from '../../trial.ts';
import type { Step, Workflow } from './contract/workflow.ts';
import { type Mishap, type Planned, Script } from './mishaps.ts';
import type { SagaWitness } from './witness.ts';

export interface Reply {
  readonly status: number;
  readonly body: object;
  /** Told once the answer is on its way. */
  readonly sent?: () => void;
}
/** `null`: no answer comes. */
export type Served = Reply | null;

/** Keys that services remember, over all sagas of a trial: the id of what each of them led to. */
export type KnownKeys = Map<string, string>;

export interface ServicesOptions {
  readonly workflow: Workflow;
  readonly mishaps: readonly Planned[];
  readonly witness: SagaWitness;
  readonly keys: KnownKeys;
  readonly check: (check: Check) => void;
  readonly kill: () => void;
  /** It is killed at this call, counted from 1, once that has taken effect. */
  readonly killAt?: number;
  /** Done before a call that asks for an effect is served, while it is open. */
  readonly look: (step: string, key: string) => Promise<void>;
  /** Real ms that what is late or slow takes. */
  readonly lateMs: number;
}

interface StepState {
  /** Ids of all effects that there have been. */
  readonly effects: string[];
  reversed: number;
  /** No call has an effect any more: it was refused, or a final "not found" was said. */
  isClosed: boolean;
  /** It was said to be done, maybe under a key of another saga. */
  isAnswered: boolean;
  readonly tries: { readonly do: number[]; readonly undo: number[] };
  /** When its last effect took place. */
  since: number;
}

/** A call that was sent in time may arrive a little later. */
const ON_ITS_WAY_MS = 100;

/** What is late arrives after so many reads of its step, or after so many times the usual delay. */
const [READS_BEFORE, LATEST] = [2, 10];

const NOT_NOW: Reply = { status: 503, body: { error: 'not now: nothing happened' } };
const refusal = (error: string): Reply => ({ status: 409, body: { error } });

export class Services {
  private readonly options: ServicesOptions;
  private readonly script: Script;
  private readonly steps = new Map<string, StepState>();
  /** What is on its way, and how often the step may still be read before it arrives. */
  private readonly pending = new Map<() => void, { readonly step: string; reads: number }>();
  private readonly since: () => number;
  private isFatal = false;
  /** Calls so far, of every kind. */
  calls = 0;

  constructor(options: ServicesOptions, now: () => number) {
    this.options = options;
    this.script = new Script(options.mishaps);
    this.since = now;
  }

  /** The first mishap that no call has come to. */
  get unused(): Planned | undefined {
    return this.script.unused;
  }

  look(step: string, key: string): Promise<void> {
    return this.options.look(step, key);
  }

  stepNamed(name: string): Step | undefined {
    return this.options.workflow.steps.find(({ step }) => step === name);
  }

  stands(step: string): boolean {
    const { effects, reversed } = this.stateOf(step);
    return effects.length > reversed;
  }

  get standing(): readonly string[] {
    return this.options.workflow.steps.map(({ step }) => step).filter((step) => this.stands(step));
  }

  /** When each POST of the step, or of its inverse, has come, in ms. */
  tries(verb: 'do' | 'undo', step: string): readonly number[] {
    return this.stateOf(step).tries[verb];
  }

  /** What is still on its way arrives now. */
  settle(): void {
    for (const arrive of [...this.pending.keys()]) arrive();
  }

  // ---- calls --------------------------------------------------------------------------------------------------------

  async do(step: Step, key: string): Promise<Served> {
    const { witness, lateMs } = this.options;
    const state = this.stateOf(step.step);
    this.calls++;
    state.tries.do.push(this.since());
    const early = step.after.filter((before) => !this.stateOf(before).isAnswered && !this.stands(before));
    if (early.length > 0 && state.effects.length === 0)
      this.find('CONTRACT-ORDER', `${step.step} is called, and ${early.join(' and ')} has not taken effect`);
    witness.called(step.step, key);
    const mishap = this.mishap('do', step.step);
    switch (mishap) {
      case 'killed at the request':
      case 'request lost':
        return this.unanswered(step.step, mishap);
      case 'arrives late':
        this.later(step, () => void this.takeEffect(step, key));
        return this.unanswered(step.step, mishap);
      case 'not now':
        witness.note(step.step, 'answers: not now');
        return NOT_NOW;
      case 'refused late':
        await sleep(lateMs);
        state.isClosed = true;
        break;
      case 'refused':
        state.isClosed = true;
        break;
    }
    const id = this.takeEffect(step, key);
    state.isAnswered ||= id !== null;
    if (mishap === 'killed at the effect' || mishap === 'reply lost') return this.unanswered(step.step, mishap);
    if (mishap === 'slow') await sleep(lateMs);
    const reply = id === null ? refusal('refused for good') : { status: 200, body: { id } };
    return this.answered(reply, mishap, (isOk) => witness.answered(step.step, isOk ? 'ok' : 'failed'));
  }

  async read(step: Step): Promise<Served> {
    const { witness } = this.options;
    const { step: name, provider } = step;
    const { status } = provider;
    this.calls++;
    const mishap = this.mishap('read', name);
    if (status === 'none') return { status: 501, body: { error: 'this service cannot say' } };
    if (mishap === 'not now' || mishap === 'request lost')
      witness.note(name, 'is asked for its state, and does not say it');
    if (mishap === 'not now') return NOT_NOW;
    if (mishap === 'request lost' || mishap === 'killed at the request' || mishap === 'killed at the effect')
      return this.cut(mishap);
    this.noteRead(name);
    const state = this.stateOf(name);
    const { effects, reversed } = state;
    const answer = (reply: Reply, is: 'committed' | 'absent' | 'unknown' | null) =>
      this.answered(reply, mishap, () => witness.read(name, is));
    if (effects.length > reversed)
      return answer({ status: 200, body: { state: 'committed', id: effects.at(-1) } }, 'committed');
    if (effects.length > 0) return answer({ status: 200, body: { state: 'reversed' } }, null);
    const isFinal = status === 'final';
    state.isClosed ||= isFinal;
    return answer({ status: 404, body: { final: isFinal } }, isFinal || state.isClosed ? 'absent' : 'unknown');
  }

  async undo(step: Step, key: string, id: string | undefined): Promise<Served> {
    const { witness, lateMs } = this.options;
    const state = this.stateOf(step.step);
    this.calls++;
    state.tries.undo.push(this.since());
    this.lookAtUndo(step, id, state);
    witness.undoCalled(step.step, key);
    const mishap = this.mishap('undo', step.step);
    switch (mishap) {
      case 'killed at the request':
      case 'request lost':
        return this.cut(mishap);
      case 'not now':
        witness.note(step.step, 'answers: not now');
        if (state.tries.undo.length < step.retries.attempts) return NOT_NOW;
        await this.letOthersBegin(step);
        witness.undoAnswered(step.step, 'failed');
        return NOT_NOW;
      case 'refused':
        await this.letOthersBegin(step);
        return this.answered(refusal('its state does not allow it'), undefined, () =>
          witness.undoAnswered(step.step, 'failed'),
        );
      case 'done later':
        if (this.acceptsInverse(step, key)) this.later(step, () => this.reverse(step));
        break;
      case 'never done':
        this.acceptsInverse(step, key);
        break;
      default:
        if (this.acceptsInverse(step, key)) this.reverse(step);
    }
    if (mishap === 'killed at the effect' || mishap === 'reply lost') return this.cut(mishap);
    if (mishap === 'slow') await sleep(lateMs);
    return this.answered({ status: 200, body: {} }, mishap, () => witness.undoAnswered(step.step, 'ok'));
  }

  /** The orchestrator has broken a rule that no property looks at. */
  find(clause: string, saw: string): void {
    this.options.check({ clause, ok: false, saw, mayBeLate: true, byMonitor: true });
  }

  // ---- what happens -------------------------------------------------------------------------------------------------

  /**
   * Holds back the failure of an inverse while another one may be on its way. An inverse that arrives meanwhile began
   * before the orchestrator could know of the failure, and does not break SAGA-43.
   */
  private async letOthersBegin(failing: Step): Promise<void> {
    const { workflow, lateMs } = this.options;
    const standing = workflow.steps.filter(({ step }) => this.stands(step));
    const mayBegin = ({ step }: Step) => step !== failing.step && !standing.some(({ after }) => after.includes(step));
    if (standing.some(mayBegin)) await sleep(lateMs);
  }

  /** The id of the effect; null if it is refused. */
  private takeEffect(step: Step, key: string): string | null {
    const { keys, witness } = this.options;
    const name = `${step.provider.name} ${key}`;
    const known = step.provider.remembers_keys ? keys.get(name) : undefined;
    if (known !== undefined) return known;
    const state = this.stateOf(step.step);
    if (state.isClosed) return null;
    const id = `${step.step}-${keys.size + 1}`;
    keys.set(name, id);
    state.effects.push(id);
    state.since = this.since();
    witness.tookEffect(step.step);
    return id;
  }

  /** False if an inverse under this key was accepted before, whether it has taken effect or not. */
  private acceptsInverse(step: Step, key: string): boolean {
    const { keys } = this.options;
    const name = `${step.provider.name} inverse ${key}`;
    if (keys.has(name)) return false;
    keys.set(name, 'accepted');
    return true;
  }

  private reverse(step: Step): void {
    const { witness } = this.options;
    const state = this.stateOf(step.step);
    const wasGone = state.effects.length > 0 && !this.stands(step.step);
    if (wasGone && step.class === 'tentative') return;
    state.reversed++;
    witness.reversed(step.step, wasGone);
  }

  private expire(name: string): void {
    if (!this.stands(name)) return;
    this.stateOf(name).reversed++;
    this.options.witness.note(name, 'expires');
    this.options.witness.reversed(name);
  }

  private lookAtUndo({ step, compensation }: Step, id: string | undefined, { effects, since }: StepState): void {
    if (effects.length > 0 && (id === undefined || !effects.includes(id)))
      this.find('SAGA-34', `the inverse of ${step} names ${id ?? 'no id'}, and the effect is ${effects.at(-1)}`);
    if (compensation === undefined) return;
    const late = this.since() - since - compensation.deadline_ms - ON_ITS_WAY_MS;
    if (effects.length > 0 && late > 0)
      this.find('SAGA-35', `the inverse of ${step} is called ${late} ms after the time in which it is of use`);
  }

  private mishap(verb: 'do' | 'read' | 'undo', step: string): Mishap | undefined {
    const row = this.script.next(verb, step);
    if (row?.expires !== undefined) this.expire(row.expires);
    this.isFatal = this.calls === this.options.killAt;
    return row?.what;
  }

  /** After some reads, so that it does not depend on the speed of anything; or after a while, if there is no read. */
  private later({ step }: Step, happen: () => void): void {
    const arrive = () => {
      if (!this.pending.delete(arrive)) return;
      clearTimeout(timer);
      happen();
    };
    this.pending.set(arrive, { step, reads: READS_BEFORE });
    const timer = setTimeout(arrive, LATEST * this.options.lateMs);
  }

  private noteRead(step: string): void {
    for (const [arrive, wait] of this.pending) if (wait.step === step && wait.reads-- <= 0) arrive();
  }

  private answered(reply: Reply, mishap: Mishap | undefined, tell: (isOk: boolean) => void): Served {
    if (this.isFatal) return this.cut('killed at the effect');
    return {
      ...reply,
      sent: () => {
        tell(reply.status === 200);
        if (mishap === 'killed at the answer') this.options.kill();
      },
    };
  }

  /** A step whose caller hears nothing: it does not know what has become of it. */
  private unanswered(step: string, mishap: Mishap): null {
    this.cut(mishap);
    this.options.witness.heardNothing(step);
    return null;
  }

  private cut(mishap: Mishap): null {
    if (mishap.startsWith('killed')) this.options.kill();
    return null;
  }

  private stateOf(step: string): StepState {
    const known = this.steps.get(step);
    if (known !== undefined) return known;
    const made = {
      effects: [],
      reversed: 0,
      isClosed: false,
      isAnswered: false,
      tries: { do: [], undo: [] },
      since: 0,
    };
    this.steps.set(step, made);
    return made;
  }
}
