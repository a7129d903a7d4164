/**
 * Relays the calls between the processes during one schedule, and injects the faults that the injector chooses. deployment.ts hands it each call (`called`)
 * and each matching request to a store (`storeCalled`). It reports requests and responses to their `WatchedComposite`, which writes the trace. Saved schedules
 * contain the names of the fault points that are built here, such as "c1 bank commit".
 *
 * `execute(fault, steps)` calls those of `wait`, `carryOut`, `kill` and `answer` that the fault needs. A fault's `reply` is `'true'` for the real response and
 * `'none'` for a lost one, and with `lasts` the link stays cut for `outageMs`.
 */

import { executeFault } from '../../../../conformance/harness/search/executor.ts';
import { NO_FAULT } from '../../../../conformance/harness/search/faults.ts';
import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { Bystanders } from './bystanders.ts';
import { errorResponse, NOT_JSON_RPC_SUFFIX, type RpcAnswer, type RpcFields } from './calls.ts';
import type { Listener } from './deployment.ts';
import type { Member } from './member.ts';
import type { Probes } from './probes.ts';
import {
  CALL_FAULTS,
  STORE_FAULTS,
  type SystemFault,
  type SystemFaultName,
  type SystemScenario,
  TIMES,
} from './scenario.ts';
import type { StoreKill } from './store-link.ts';
import type { SystemTrial } from './trial.ts';
import type { WatchedComposite } from './watched-composite.ts';

/** Faults are limited, since retries make calls without end, and closure can be checked only after the last fault. */
const MAX_FAULTS = 8;
const AT_CALLS = Object.keys(CALL_FAULTS) as (keyof typeof CALL_FAULTS)[];
const AT_STORES = Object.keys(STORE_FAULTS) as (keyof typeof STORE_FAULTS)[];
const VERBS: ReadonlyMap<string, string> = new Map([
  ['sink.prepare', 'prepare'],
  ['sink.commit', 'commit'],
  ['sink.abort', 'abort'],
  ['log.read', 'reads'],
  ['log.cas', 'writes'],
]);
const NO_REPLY = errorResponse(ERROR_CODES.noReply, 'no reply');
const ODD_ERROR = errorResponse(-32603, 'internal error');

interface RelayedCall {
  readonly composite: WatchedComposite;
  readonly from: Member;
  readonly to: Member;
  readonly method: string;
  readonly params: RpcFields;
}

export class SystemNetwork implements Listener {
  /** The calls that have no response yet and can change something. */
  readonly open = new Set<RelayedCall>();
  lastCallAt = 0;
  /** The time at which the last fault ends. */
  faultsEndAt = 0;
  /** The coordinator has died, and is not to be started before the sinks have ended their promises. */
  isCoordinatorAway = false;
  hasKilledStore = false;
  private readonly trial: SystemTrial;
  private readonly composites: readonly WatchedComposite[];
  private readonly probes: Probes;
  private readonly injector: Injector<string>;
  private readonly scenario: SystemScenario;
  private readonly bystanders: Bystanders;
  private readonly partitionEnds = new Map<string, number>();
  private readonly outageMs: number;

  constructor(
    trial: SystemTrial,
    composites: readonly WatchedComposite[],
    probes: Probes,
    injector: Injector<string>,
    scenario: SystemScenario,
    bystanders: Bystanders,
  ) {
    this.trial = trial;
    this.composites = composites;
    this.probes = probes;
    this.injector = injector;
    this.scenario = scenario;
    this.bystanders = bystanders;
    this.outageMs = TIMES.outage * trial.ttlMs;
  }

  warn(what: string): void {
    this.trial.remark('outside-contract', what);
  }

  called(from: Member, to: Member, method: string, params: RpcFields): Promise<RpcAnswer> | undefined {
    const composite = this.composites.find(
      ({ register }) =>
        register.compositeId === params.compositeId && register.compositeDigest === params.compositeDigest,
    );
    if (composite === undefined && this.scenario.hanging !== undefined)
      return this.bystanders.withholdResponse(from, to, method, params);
    if (composite === undefined || !VERBS.has(method)) return undefined;
    const call = { composite, from, to, method, params };
    if (method !== 'log.read') this.open.add(call);
    return this.relay(call).finally(() => {
      this.open.delete(call);
      this.lastCallAt = this.trial.now();
    });
  }

  storeCalled(user: string, store: Member, call: string): StoreKill | undefined {
    const fault = this.at(`${user} ${store.name} ${call}`, AT_STORES);
    if (fault === undefined) return undefined;
    const { when } = STORE_FAULTS[fault];
    const { incarnation } = store;
    const kill = (): void => {
      if (store.incarnation !== incarnation || this.trial.deployment.listener !== this) return;
      this.hasKilledStore = true;
      this.recordForAll(user, { type: 'fault', fault: `its store dies ${when} ${call}` });
      this.kill(store);
    };
    return { when, kill };
  }

  recordForAll(...args: Parameters<WatchedComposite['say']>): void {
    for (const each of this.composites) each.say(...args);
  }

  private at<Name extends SystemFaultName>(call: string, faults: readonly Name[]): Name | undefined {
    return this.injector.injected.length < MAX_FAULTS ? this.injector.at(call, faults) : undefined;
  }

  private kill(member: Member): void {
    if (member.state === 'down' || this.trial.deployment.listener !== this) return;
    this.trial.deployment.kill(member);
    this.recordForAll(member.name, { type: 'crashed' });
  }

  private async relay(call: RelayedCall): Promise<RpcAnswer> {
    const { composite, from, to, method, params } = call;
    const { trial } = this;
    const { incarnation } = from;
    trial.options.transcript?.note('<', { from: from.name, to: to.name, method, params });
    composite.recordRequestSent(from.name, to.name, method, params);
    const answer = await this.chooseFaultAndSend(call);
    /** The probe is read first, since what a sink has done before it learns the decision must be recorded before that response. */
    const asking = composite.child(from.name);
    if (asking !== undefined) await this.probes.readSink(asking.sink);
    if (from.incarnation !== incarnation) return NO_REPLY;
    trial.options.transcript?.note('>', { to: from.name, answers: method, ...answer });
    composite.recordResponseReceived(from.name, to.name, method, answer);
    return answer;
  }

  private async chooseFaultAndSend(call: RelayedCall): Promise<RpcAnswer> {
    const { composite, from, to, method, params } = call;
    const { trial, outageMs } = this;
    const link = `${from.name} ${to.name}`;
    const unreachable = errorResponse(ERROR_CODES.definite, `${to.name} is not reachable`);
    if (to.state !== 'up' || trial.now() < (this.partitionEnds.get(link) ?? 0)) return unreachable;
    const value = method === 'log.cas' ? ` ${params.value === 'COMMIT' ? 'COMMIT' : 'ABORT'}` : '';
    const name = `${composite.name} ${to.name === 'log' ? from.name : to.name} ${VERBS.get(method)}${value}`;
    /** Killing all processes is slow, so it is offered only after a crowd. Only the coordinator's own calls can meet its death. */
    const isUsual = (each: SystemFaultName) =>
      each === 'all-killed'
        ? this.scenario.crowd !== undefined
        : from.name === 'coordinator' || each !== 'coordinator-dies';
    const chosen = this.at(name, AT_CALLS.filter(isUsual));
    const fault: SystemFault = chosen === undefined ? NO_FAULT : CALL_FAULTS[chosen];
    const lasts = fault.lasts === true || fault.delay !== undefined;
    if (chosen !== undefined) this.faultsEndAt = Math.max(this.faultsEndAt, trial.now() + (lasts ? outageMs : 0));
    if (chosen !== undefined && fault.kills !== true)
      composite.say(from.name, { type: 'fault', fault: `${chosen} (${method} at ${to.name})` });
    if (fault.lasts === true) this.partitionEnds.set(link, trial.now() + outageMs);
    return this.sendWithFault(call, fault);
  }

  private async sendWithFault(call: RelayedCall, fault: SystemFault): Promise<RpcAnswer> {
    const { composite, from, to } = call;
    const asked = composite.child(to.name);
    /** The probe reads what the call has done before its answer can lead to more, but it must not delay a kill. */
    const look = () => asked !== undefined && fault.effect === 'now' && this.probes.readSink(asked.sink);
    let answer = NO_REPLY;
    await executeFault(fault, {
      wait: () => this.trial.pause(this.outageMs),
      carryOut: async ({ arrivesTwice, kills }) => {
        [answer] = await Promise.all([this.deliver(call), arrivesTwice && this.deliver(call)]);
        if (kills !== true) await look();
      },
      kill: ({ victim }) => {
        const all = [...this.trial.deployment.members.values()].filter(({ options }) => !options.isStore);
        this.isCoordinatorAway ||= victim === 'coordinator';
        for (const each of victim === 'all' ? all : [victim === 'callee' ? to : from]) this.kill(each);
        return look();
      },
      answer: ({ reply }) => {
        if (reply !== 'true') answer = reply === 'none' ? NO_REPLY : ODD_ERROR;
      },
    });
    return answer;
  }

  private async deliver({ composite, to, method, params }: RelayedCall): Promise<RpcAnswer> {
    const child = composite.child(to.name);
    const before = composite.log;
    if (child !== undefined && to.state === 'up') composite.recordArrivalAtSink(child, method, params);
    const answer = await this.trial.deployment.send(to, method, params);
    if (answer.kind === 'error' && answer.error.message.endsWith(NOT_JSON_RPC_SUFFIX))
      this.trial.remark('call-timed-out', `${to.name} answers ${method} with ${answer.error.message}`);
    if (child === undefined) composite.recordLogResponse(answer, before);
    else if (method === 'sink.prepare') composite.recordVote(child, answer);
    return answer;
  }
}
