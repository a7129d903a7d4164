/**
 * Builds one composite for a system, and translates what the harness sees of it into observations for the monitors (`say`). network.ts reports each call:
 * `recordRequestSent`, `recordArrivalAtSink` at a sink, `recordVote` or `recordLogResponse` when the callee responds, and `recordResponseReceived` when the
 * caller gets that. probes.ts reports its readings to `recordProbeReading`.
 *
 * A probe shows an effect or a release later than it happened. That is the safe side: the monitors then know of more reads of the log, never of fewer. A
 * child's `end` is `fresh` before its promise, and `dropped` once it has released.
 */

import { keyRing } from '../../../../conformance/harness/simulated/keys.ts';
import { wallTime } from '../../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import { valueInLogResponse } from '../../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import { signHandle } from '../../../../model/composite/handle.ts';
import { signatureOf } from '../../../../model/json/signature.ts';
import type { CompositeState, LogValue } from '../../../../model/names.ts';
import { nearestNameAdvice } from '../../../../model/nearest-name.ts';
import type { ObservationBody } from '../../../../model/observation.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import type { RpcAnswer, RpcFields } from './calls.ts';
import type { Sink } from './deployment.ts';
import type { SystemScenario } from './scenario.ts';
import type { SystemTrial } from './trial.ts';

const A_DAY_MS = 86_400_000;
/** States that stay true, so that they can be judged after the probes were read. */
const OUTCOMES: readonly CompositeState[] = [
  'EFFECTUATED',
  'ABORTED',
  'COMPENSATING',
  'STALLED',
  'CONTAINED',
  'UNKNOWN',
];

export interface Child {
  readonly sink: Sink;
  /** `act` was approved, and `staged` is what the sink is given. */
  readonly act: RpcFields;
  readonly staged: RpcFields;
  end: 'fresh' | 'promised' | 'posted' | 'dropped';
  hasPromised: boolean;
  isReserved: boolean;
  effects: number;
  /** The earliest time at which its timer may fire; infinite if the timer no longer matters. */
  timerAt: number | undefined;
  /** Since when the probe has shown neither its reservation nor its effect. */
  missingSince: number | undefined;
}

/** What a probe has shown of one child. The reading started at the time `began`, and `wasPromised` is the child's state before that. */
export interface ProbeReading {
  readonly began: number;
  readonly wasPromised: boolean;
  readonly isReserved: boolean;
  readonly digests: readonly string[];
}

const withId = (act: RpcFields, id: string): RpcFields =>
  JSON.parse(JSON.stringify(act), (_, value) => (typeof value === 'string' ? value.replaceAll('{id}', id) : value));

const codeIn = ({ reasonCode }: RpcFields) => (typeof reasonCode === 'string' ? { code: reasonCode.slice(0, 64) } : {});

const logValueIn = (answer: RpcAnswer) => (answer.kind === 'result' ? valueInLogResponse(answer.result) : undefined);

export class WatchedComposite {
  /** The composite's name in fault points, such as `c1`. */
  readonly name: string;
  readonly register: { readonly compositeId: string; readonly compositeDigest: string };
  readonly children: readonly Child[];
  readonly isAltered: boolean;
  log: LogValue = 'EMPTY';
  isAccepted = false;
  /** The last outcome in the coordinator's receipt. `outcome` is the last one that the monitors were given. */
  claimed: { readonly state: CompositeState; readonly code?: string; readonly at: number } | undefined;
  outcome: CompositeState | undefined;
  private readonly trial: SystemTrial;
  private readonly ttlMs: number;
  private readonly isWatched: boolean;
  /** The `registerId`s in the log's responses. `namedLogs` has the one in each sink's promise. */
  private readonly registerIds = new Set<unknown>();
  private readonly namedLogs = new Map<string, string>();
  private effectuateParams: object | undefined;

  constructor(
    trial: SystemTrial,
    { n, altered }: SystemScenario['composites'][number],
    ttlMs: number,
    isWatched = true,
  ) {
    const compositeId = `${trial.prefix}.composite-${n}`;
    const alterable = trial.deployment.sinks.flatMap((sink) => (sink.altered === undefined ? [] : sink.name));
    if (altered !== undefined && !alterable.includes(altered))
      throw new CouldNotRun(
        'target',
        `the schedule alters the act of "${altered}", and the file has no such sink with "altered": ${nearestNameAdvice(altered, alterable)}`,
      );
    this.isWatched = isWatched;
    this.trial = trial;
    this.ttlMs = ttlMs;
    this.name = `c${n}`;
    this.children = trial.deployment.sinks.map((sink) => ({
      sink,
      act: withId(sink.act, compositeId),
      staged: withId({ ...sink.act, ...(sink.name === altered && sink.altered) }, compositeId),
      end: 'fresh',
      hasPromised: false,
      isReserved: false,
      effects: 0,
      timerAt: undefined,
      missingSince: undefined,
    }));
    this.isAltered = this.children.some(isAltered);
    this.register = { compositeId, compositeDigest: compositeDigest('ALL_REQUIRED', this.children.map(digestEntryOf)) };
    const children = this.children.map(({ sink }) => ({ child: sink.name, required: true }));
    this.say('engine', { type: 'composite.issued', children, joinRule: 'ALL_REQUIRED' });
    for (const { sink } of this.children.filter(isAltered))
      this.say(sink.name, {
        type: 'fault',
        fault: `its act gets another ${Object.keys(sink.altered ?? {})}`.slice(0, 64),
      });
  }

  get hasOpenPromise(): boolean {
    return this.children.some(({ end }) => end === 'promised');
  }

  /** The params of `coordinator.effectuate`. The time until the deadline begins with the first call. */
  get given(): object {
    const { register, ttlMs } = this;
    const common = { ...register, issuer: 'ped', generation: 1, expiresAt: wallTime() + ttlMs + A_DAY_MS };
    const own = {
      ...common,
      handleType: 'COMPOSITE',
      handleId: `${register.compositeId}.0`,
      coordinatorId: 'coordinator',
    };
    this.effectuateParams ??= {
      ...register,
      profile: 'ef-composite-strict',
      joinRule: 'ALL_REQUIRED',
      deadlineAt: wallTime() + ttlMs,
      handle: { ...own, signature: signatureOf(own, keyRing('HS256').ped) },
      children: this.children.map((child, index) => {
        const { required, ...names } = digestEntryOf(child);
        const claims = {
          ...common,
          ...names,
          handleId: `${register.compositeId}.${index + 1}`,
          reusePolicy: 'SINGLE_USE',
        };
        const handle = signHandle(claims, keyRing(child.sink.algorithm).ped);
        return { ...names, required, prepare: true, ttlMs, act: child.act, handle };
      }),
    };
    return this.effectuateParams;
  }

  child(name: string): Child | undefined {
    return this.children.find(({ sink }) => sink.name === name);
  }

  /** Records an observation of a party. `about` is the child that a message of the coordinator is about. */
  say(party: string, body: ObservationBody, about?: Child): void {
    if (!this.isWatched) return;
    const { recorder } = this.trial;
    const childId = (this.child(party) ?? about)?.sink.name;
    const isRole = party === 'engine' || party === 'coordinator' || party === 'log';
    const role = isRole ? party : this.child(party) === undefined ? 'world' : 'child';
    const { compositeId } = this.register;
    recorder.record(this.trial.now(), role, { compositeId, party, ...(childId !== undefined && { childId }) }, body);
  }

  recordRequestSent(from: string, to: string, method: string, params: RpcFields): void {
    const child = this.child(from) ?? this.child(to);
    if (to !== 'log')
      this.say(from, method === 'sink.prepare' ? { type: 'prepare.sent' } : decisionObservation('sent', method), child);
    else {
      if (child !== undefined) this.noteTimer(child);
      const value = params.value === 'COMMIT' ? 'COMMIT' : 'ABORT';
      this.say(from, {
        type: 'log.invoked',
        ...(method === 'log.cas' ? { operation: 'cas', value } : { operation: 'read' }),
      });
    }
  }

  recordArrivalAtSink(child: Child, method: string, { decisionEvidence }: RpcFields): void {
    const { name, trustsCertificates } = child.sink;
    if (method === 'sink.prepare') {
      child.timerAt ??= this.trial.now() + this.ttlMs;
      this.say(name, { type: 'prepare.received', truth: 'ok', ...(isAltered(child) && ANOTHER_ACT) });
      return;
    }
    this.say(name, decisionObservation('received', method));
    if (trustsCertificates && this.log !== 'EMPTY' && Object(decisionEvidence).value === this.log)
      this.say(name, { type: 'certificate.accepted', value: this.log });
  }

  /** A vote counts from the moment in which it leaves the sink, also if it is lost afterwards. */
  recordVote(child: Child, answer: RpcAnswer): void {
    const { name } = child.sink;
    if (answer.kind !== 'result' || child.hasPromised) return;
    if (answer.result.decision === 'REJECTED')
      this.say(name, { type: 'rejected', code: 'no code', ...codeIn(answer.result), handleUsable: true });
    if (answer.result.decision !== 'PREPARED') return;
    child.hasPromised = true;
    if (child.end === 'fresh') child.end = 'promised';
    this.say(name, { type: 'prepared' });
    const { registerId } = answer.result;
    if (typeof registerId === 'string' && registerId !== '') this.namedLogs.set(name, registerId);
    this.compareLogs();
    if (isAltered(child))
      this.trial.fail(
        'CEF-PRE-03',
        `${name} answers PREPARED for an act that was altered`,
        reason('system/altered-act-promised', {
          party: name,
          members: Object.keys(child.sink.altered ?? {}).join(', '),
        }),
      );
  }

  /**
   * Records the value in a response of the log, and returns whether it has one. `before` is the known value when the access began: an older EMPTY may arrive
   * after a decision.
   */
  recordLogResponse(answer: RpcAnswer, before: LogValue): boolean {
    const value = logValueIn(answer);
    if (value === undefined) return false;
    if (answer.kind === 'result') this.registerIds.add(answer.result.registerId);
    this.compareLogs();
    if (value === this.log || (value === 'EMPTY' && before === 'EMPTY')) return true;
    this.log = value;
    this.say('log', { type: 'log.effective', value });
    return true;
  }

  /** The answer has reached the caller. */
  recordResponseReceived(from: string, to: string, method: string, answer: RpcAnswer): void {
    const result = answer.kind === 'result' ? answer.result : {};
    if (to !== 'log') {
      const vote = result.decision;
      if (method === 'sink.prepare' && (vote === 'PREPARED' || vote === 'REJECTED'))
        this.say(from, { type: 'vote.received', vote, ...codeIn(result) }, this.child(to));
      return;
    }
    const operation = method === 'log.cas' ? 'cas' : 'read';
    const value = logValueIn(answer);
    const isRefused =
      answer.kind === 'error' ? answer.error.code === ERROR_CODES.refusedWithoutValue : result.outcome === 'refused';
    const outcome = operation === 'read' ? 'value' : isRefused ? 'refused' : 'won';
    const child = this.child(from);
    if (child !== undefined && value === 'ABORT') child.timerAt = Number.POSITIVE_INFINITY;
    if (value !== undefined) this.say(from, { type: 'log.answered', operation, outcome, value });
    else this.say(from, { type: 'log.answered', operation, outcome: isRefused ? 'refused_no_value' : 'unknown' });
  }

  recordProbeReading(child: Child, { began, wasPromised, isReserved, digests }: ProbeReading): void {
    const { name, settleMs } = child.sink;
    child.isReserved = isReserved;
    if (digests.length < child.effects)
      this.trial.fail(
        'SYSTEM-EFFECT',
        `an effect of ${name} is gone from its store`,
        reason('system/effect-gone', { party: name }),
      );
    for (const digest of digests.slice(child.effects)) {
      const isChanged = digest !== '' && digest !== actDigest(child.act);
      child.effects++;
      child.end = 'posted';
      this.say(name, { type: 'posted', ...(isChanged && { changed: true }) });
      if (isChanged)
        this.trial.fail(
          'SYSTEM-EFFECT',
          `the effect of ${name} is not the act that was approved`,
          reason('system/effect-differs', { party: name }),
        );
    }
    const isMissing = wasPromised && child.end === 'promised' && !isReserved;
    child.missingSince = isMissing ? (child.missingSince ?? this.trial.now()) : undefined;
    if (child.missingSince === undefined || (settleMs > 0 && began < child.missingSince + settleMs)) return;
    this.noteTimer(child);
    child.end = 'dropped';
    this.say(name, { type: 'dropped' });
  }

  noteClaimedOutcome(receipt: RpcFields): void {
    const state = OUTCOMES.find((each) => each === receipt.state);
    if (state !== undefined && state !== this.claimed?.state)
      this.claimed = { state, ...codeIn(receipt), at: this.trial.now() };
  }

  /** Gives the monitors the receipt, once the log and all probes were read (from `began` on) at least `settleMs` after it, which is how far a probe may lag. */
  recordClaimedOutcome(began: number): void {
    const settleMs = Math.max(...this.children.map(({ sink }) => sink.settleMs));
    if (this.claimed === undefined || this.claimed.state === this.outcome || began < this.claimed.at + settleMs) return;
    const { at: _, ...receipt } = this.claimed;
    this.outcome = receipt.state;
    this.say('coordinator', { type: 'receipt', ...receipt });
  }

  private compareLogs(): void {
    for (const [party, registerId] of this.namedLogs)
      if (this.registerIds.size > 0 && !this.registerIds.has(registerId))
        this.trial.fail(
          'SYSTEM-LOG',
          `the promise of ${party} names another log than that of the system`,
          reason('system/names-another-log', { party }),
        );
  }

  /** The timer itself cannot be seen. It is noted when the child acts after the time of its promise. */
  private noteTimer(child: Child): void {
    if (child.end !== 'promised' || child.timerAt === undefined || this.trial.now() < child.timerAt) return;
    child.timerAt = Number.POSITIVE_INFINITY;
    this.say(child.sink.name, { type: 'timer.fired', timer: 'reservation' });
  }
}

const ANOTHER_ACT = { truth: 'EF-023', presented: 'a handle for another act' } as const;

const isAltered = ({ act, staged }: Child): boolean => actDigest(act) !== actDigest(staged);

const digestEntryOf = ({ sink, act }: Child) => ({
  childId: sink.name,
  sinkId: sink.sinkId,
  actDigest: actDigest(act),
  required: true,
});

const decisionObservation = (how: 'sent' | 'received', method: string): ObservationBody => ({
  type: `decision.${how}`,
  value: method === 'sink.commit' ? 'COMMIT' : 'ABORT',
});
