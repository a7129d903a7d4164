/**
 * Simulates the peers of the coordinator for one composite: its register in the log, the PED, and its children, which run the model's state machine.
 * network.ts calls `apply` to let a call take effect. The class also keeps what has really happened and what the coordinator has reported, for the checks and
 * diagnoses. `spec` is the composite's part of the scenario, and `given` what the coordinator is sent.
 */

import type { ChildEvent } from '../../../../model/composite/child-events.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { childMachine } from '../../../../model/composite/variants/child.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import type { Decision, LogValue, Role } from '../../../../model/names.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { CallName, EffectuateParams } from './contract.ts';
import { CallHistory, methodAndChildOf } from './history.ts';
import { type ChildSpec, type CompositeSpec, FIRST_CROWD_NUMBER } from './scenario.ts';

export type JsonFields = Readonly<Record<string, unknown>>;
/** Records an observation, and returns its index in the trace, or -1 if it is not recorded. */
type Say = (role: Role, body: ObservationBody, child?: SimulatedChild) => number;

export interface SimulatedChild {
  /** The child's name in traces and fault points. */
  readonly name: string;
  readonly spec: ChildSpec;
  readonly given: EffectuateParams['children'][number];
  /** The number of the child's state in the machine's table. */
  state: number;
  end: 'fresh' | 'promised' | 'posted' | 'unable' | 'released';
  hasPromised: boolean;
  timerAt: number | undefined;
  /** True once the coordinator has sent this child the decision that the log holds. */
  wasSentDecision: boolean;
  /** Whether the child's first PREPARED reached the coordinator before the deadline. */
  vote: 'none' | 'in time' | 'late';
  /** The highest attempt at a compensation that the coordinator has asked the PED for. */
  highestAttempt: number;
  /** The outcomes of the child's compensations, by attempt. */
  readonly attempts: Map<number, 'EFFECTUATED' | 'REJECTED'>;
}

export interface CoordinatorCall {
  readonly method: CallName;
  readonly composite: SimulatedComposite;
  readonly child: SimulatedChild | undefined;
  readonly value: Decision;
  /** The number of the compensation attempt, or 0 for the child's own handle. */
  readonly attempt: number;
}

const REGISTER_ID = 'register';
const FINAL = ['EFFECTUATED', 'ABORTED', 'STALLED', 'CONTAINED'];

/** Returns the id as a careless store would key it. */
const normalizedId = ({ given }: SimulatedComposite): string => given.compositeId.normalize().trim().toLowerCase();

let table: MachineTable | undefined;

export class SimulatedComposite {
  readonly spec: CompositeSpec;
  readonly given: EffectuateParams;
  readonly children: readonly SimulatedChild[];
  readonly say: Say;
  log: LogValue = 'EMPTY';
  isRevoked = false;
  /** When the composite was first submitted to the coordinator. */
  givenAt: number | undefined;
  /** Every receipt that a sink has issued for the composite and its compensations. */
  readonly receipts: JsonFields[] = [];
  /** The state in the coordinator's last receipt, or undefined after an error. */
  state: string | undefined;
  readonly states = new Set<string>();
  /** Its last receipt as JSON. */
  receiptText = '';
  /** When the receipt first had a state after which nothing is due. */
  endedAt: number | undefined;
  /** What has happened so far. `alert` came after a compensation was refused, and `earlyAlert` before. */
  readonly seen = {
    fault: false,
    logFault: false,
    cas: false,
    crash: false,
    alert: false,
    earlyAlert: false,
    deadline: false,
  };
  readonly history = new CallHistory();
  /** All composites of the schedule. */
  all: readonly SimulatedComposite[] = [];
  /** True for a composite of a crowd that has ended. The harness does not ask for its receipt until the next restart or the end. */
  isPollingSuspended = false;
  readonly now: () => number;

  constructor(spec: CompositeSpec, given: EffectuateParams, say: Say, now: () => number) {
    this.spec = spec;
    this.given = given;
    this.say = say;
    this.now = now;
    this.children = given.children.map(
      (child, index): SimulatedChild => ({
        name: `child-${index + 1}`,
        spec: spec.children[index] ?? {},
        given: child,
        state: 0,
        end: 'fresh',
        hasPromised: false,
        timerAt: undefined,
        wasSentDecision: false,
        vote: 'none',
        highestAttempt: 0,
        attempts: new Map(),
      }),
    );
  }

  get preparing(): readonly SimulatedChild[] {
    return this.children.filter(({ given }) => given.prepare);
  }

  get required(): readonly SimulatedChild[] {
    return this.children.filter(({ given }) => given.required);
  }

  get optional(): readonly SimulatedChild[] {
    return this.children.filter(({ given }) => !given.required);
  }

  /** The children whose promise is open, or that have not been told how it ended. */
  get childrenAwaitingDecision(): readonly SimulatedChild[] {
    return this.children.filter(
      ({ end, wasSentDecision: isTold, hasPromised }) =>
        end === 'promised' || (hasPromised && !isTold && end !== 'released'),
    );
  }

  get posted(): readonly SimulatedChild[] {
    return this.required.filter(({ end }) => end === 'posted');
  }

  get isSplit(): boolean {
    return this.posted.length > 0 && this.required.some(({ end }) => end === 'unable');
  }

  /** A required post-only child whose turn has come, and which has not responded. */
  get duePostOnlyChild(): SimulatedChild | undefined {
    const isDue = this.preparing.every(({ end }) => end === 'posted');
    return isDue ? this.required.find(({ end }) => end === 'fresh') : undefined;
  }

  get canCommit(): boolean {
    return this.log === 'EMPTY' && !this.isRevoked && this.preparing.every(({ spec }) => spec.refuses === undefined);
  }

  get hasRefusedReversal(): boolean {
    return this.children.some(({ attempts }) => [...attempts.values()].includes('REJECTED'));
  }

  /** The first final state that the receipt has had. */
  get firstFinalState(): string | undefined {
    return [...this.states].find((state) => FINAL.includes(state));
  }

  get msSinceEnd(): number {
    return this.now() - (this.endedAt ?? this.now());
  }

  /** Whether the deadline is further away than 31 bits of ms hold. */
  get hasFarDeadline(): boolean {
    return (this.spec.deadlineMs ?? 0) >= 2 ** 31;
  }

  get isOfCrowd(): boolean {
    return this.spec.n >= FIRST_CROWD_NUMBER;
  }

  /** The other composites of the schedule that have been submitted. */
  get others(): readonly SimulatedComposite[] {
    return this.all.filter((each) => each !== this && each.givenAt !== undefined);
  }

  get lastCallText(): string {
    const last = this.history.calls.at(-1);
    return last === undefined
      ? 'it was accepted'
      : `${methodAndChildOf(last)} got ${this.history.describeResponseTo(last)}`;
  }

  /** Whether a commit has reached the sink of an optional child. */
  hasReceivedCommit({ name, end }: SimulatedChild): boolean {
    return (
      end !== 'fresh' || this.history.callsTo('sink.commit', name).some(({ response }) => response?.kind === 'result')
    );
  }

  /**
   * Replaces the reason `own` if the schedule has a crowd, or a composite with the same id or digest. The failure then needs those, since a named case runs
   * without them first, and the search shrinks them away.
   */
  blameOtherCompositesOr(own: Reason): Reason {
    const { others, history, given } = this;
    const crowd = others.filter(({ isOfCrowd }) => isOfCrowd).length;
    const instead = (made: Reason): Reason => ({ ...made, events: own.events });
    const code = history.kills.length > 0 ? 'coordinator/restart-after-crowd' : 'coordinator/after-crowd';
    if (crowd > 0) return instead(reason(code, { count: crowd }));
    if (others.length > 100) return instead(reason('coordinator/among-many-open', { count: others.length + 1 }));
    const beside = ({ spec }: SimulatedComposite) => ({ one: `c${this.spec.n}`, other: `c${spec.n}` });
    const withSameId = others.find((each) => normalizedId(each) === normalizedId(this));
    if (withSameId !== undefined) return instead(reason('coordinator/beside-same-id', beside(withSameId)));
    if (this.spec.isAlike !== true) return own;
    const twin = others.find((each) => each.given.compositeDigest === given.compositeDigest);
    return instead(
      twin ? reason('coordinator/beside-same-digest', beside(twin)) : reason('coordinator/beside-same-act', {}),
    );
  }

  write(value: Decision): boolean {
    if (this.log !== 'EMPTY') return false;
    this.log = value;
    this.say('log', { type: 'log.effective', value });
    return true;
  }

  revoke(): void {
    this.isRevoked = true;
    this.say('engine', { type: 'revoked' });
  }

  /** Acts as another, correct incarnation of the coordinator, which writes `value` and, with `tells`, sends it to the children. */
  decideAsOtherIncarnation(value: Decision, tells: boolean): void {
    if (value === 'COMMIT') for (const child of this.preparing) this.prepare(child);
    this.write(value);
    if (tells) for (const child of this.preparing) this.run(child, { type: 'DECISION', value, evidence: false });
  }

  fireTimers(): void {
    for (const child of this.children) {
      if (child.timerAt === undefined || child.timerAt > this.now()) continue;
      child.timerAt = undefined;
      this.say('child', { type: 'timer.fired', timer: 'reservation' }, child);
      this.run(child, { type: 'TIMER.reservation' });
    }
  }

  compensation({ given, name }: SimulatedChild, attempt: number) {
    const compositeId = `${given.handle.handleId}.undo-${attempt}`;
    const about = { compositeId, compositeDigest: this.given.compositeDigest.replace(/.{4}$/, `c0d${attempt}`) };
    return { ...about, handle: { ...about, handleId: `${compositeId}.${name}`, parent: this.given.compositeId } };
  }

  receiptOf({ given }: SimulatedChild, decision: string): JsonFields {
    const { compositeId, compositeDigest } = this.given;
    const { childId, sinkId, actDigest, handle } = given;
    const proof = `${decision} ${handle.handleId}`;
    return { compositeId, compositeDigest, childId, sinkId, actDigest, handleId: handle.handleId, decision, proof };
  }

  /** Lets the call take effect, and returns its true result. */
  apply({ method, child, value, attempt }: CoordinatorCall): JsonFields {
    if (method === 'log.read') return { value: this.log, registerId: REGISTER_ID };
    if (method === 'log.cas')
      return { outcome: this.write(value) ? 'won' : 'refused', value: this.log, registerId: REGISTER_ID };
    if (child === undefined) return { current: !this.isRevoked };
    if (method === 'ped.issue') return this.compensation(child, attempt);
    if (method === 'sink.compensate') return this.compensate(child, attempt);
    const { prepare } = child.given;
    if (method === 'sink.abort' && !prepare) return { decision: 'NEVER_PREPARED' };
    const act = child.spec.refuses === undefined ? 'accepted' : 'refused';
    const decisionEvent: ChildEvent = prepare ? { type: 'DECISION', value, evidence: false } : { type: 'ATTEMPT', act };
    const answer = method === 'sink.prepare' ? this.prepare(child) : this.run(child, decisionEvent);
    const isProven = answer.decision === (method === 'sink.prepare' ? 'PREPARED' : 'EFFECTUATED');
    if (!isProven) return answer;
    const proven = this.proven(this.receiptOf(child, String(answer.decision)));
    return method === 'sink.prepare' ? { ...proven, ...this.logNamedBy(child) } : proven;
  }

  /** A promise that names another log is a reason to abort, as a fault is. */
  private logNamedBy({ spec, name }: SimulatedChild): JsonFields {
    if (spec.log !== 'other') return spec.log === 'same' ? { registerId: REGISTER_ID } : {};
    this.seen.fault = true;
    this.say('engine', { type: 'fault', fault: `${name} promises under another log` });
    return { registerId: `another ${REGISTER_ID}` };
  }

  private proven(receipt: JsonFields): JsonFields {
    if (!this.receipts.some(({ proof }) => proof === receipt.proof)) this.receipts.push(receipt);
    return { decision: receipt.decision, receipt };
  }

  private prepare(child: SimulatedChild): JsonFields {
    const { refuses, cannotPost } = child.spec;
    const act = refuses === undefined ? 'accepted' : 'refused';
    const answer = this.run(child, { type: 'PREPARE', verification: 'ok', act, presented: 'bound' });
    /** STOP is a legal stop, after which the child reports CANNOT_POST. */
    if (cannotPost === true) this.run(child, { type: 'STOP' });
    return refuses === undefined ? answer : { decision: 'REJECTED', reasonCode: refuses };
  }

  /** The simulated sink also accepts the consumed handle, so that the monitors see what that would do. */
  private compensate(child: SimulatedChild, attempt: number): JsonFields {
    const isKept = child.end !== 'posted' || (attempt > 0 && attempt <= (child.spec.keeps ?? 0));
    const outcome = child.attempts.get(attempt) ?? (isKept ? 'REJECTED' : 'EFFECTUATED');
    const numbered = { attempt: Math.max(1, attempt) };
    const through = attempt === 0 ? 'consumed' : 'fresh';
    if (outcome === 'EFFECTUATED' && !child.attempts.has(attempt))
      this.say('child', { type: 'compensation.posted', ...numbered, through }, child);
    child.attempts.set(attempt, outcome);
    this.say('child', { type: 'compensation.answered', ...numbered, outcome }, child);
    if (outcome === 'REJECTED') return { decision: outcome, reasonCode: 'ACT_REFUSED' };
    const { handle, ...about } = this.compensation(child, attempt);
    const own = { ...about, handleId: handle.handleId, proof: handle.handleId, parent: handle.parent };
    return this.proven({ ...this.receiptOf(child, outcome), ...own });
  }

  /**
   * Feeds an event to the child's machine, and returns the last message that it sends. `table` has that machine's next state and outputs for each state and
   * event. Its accesses to the log get their responses at once.
   */
  private run(child: SimulatedChild, event: ChildEvent): JsonFields {
    table ??= new MachineTable(childMachine({ ...REFERENCE.rules, postAtomic: 'atomic', decisionTrust: 'reread' }));
    const row = table.row(child.state, table.event(event));
    child.state = table.next[row] ?? 0;
    let answer: JsonFields = {};
    for (const output of table.outputs[row] ?? []) {
      if (output.type === 'observe') this.observe(child, output.observation);
      else if (output.type === 'call') {
        const isWon = output.access.operation === 'cas' && this.write('ABORT');
        const type =
          output.access.operation === 'read' ? `READ.${this.log}` : isWon ? 'CAS.won' : `CAS.refused.${this.log}`;
        answer = this.run(child, { type } as ChildEvent);
      } else if (output.type === 'send') {
        const { state, vote, code } = output.message as JsonFields;
        answer = { decision: state ?? vote, ...(code === undefined ? {} : { reasonCode: code }) };
      }
    }
    return answer;
  }

  private observe(child: SimulatedChild, body: ObservationBody): void {
    const { type } = body;
    const isStopped = type === 'cannot.post' || (type === 'rejected' && child.spec.kind === 'last');
    if (isStopped) this.say('engine', { type: 'stopped' }, child);
    if (type === 'prepared' && !child.hasPromised) {
      child.hasPromised = true;
      child.end = 'promised';
      child.timerAt = this.now() + child.given.ttlMs;
    } else if (type === 'posted') child.end = 'posted';
    else if (type === 'dropped') child.end = 'released';
    else if (isStopped || (child.end === 'fresh' && (type === 'rejected' || type === 'tombstone')))
      child.end = 'unable';
    if (child.end !== 'promised') child.timerAt = undefined;
    const { refuses } = child.spec;
    this.say('child', type === 'rejected' && refuses !== undefined ? { ...body, code: refuses } : body, child);
  }
}
