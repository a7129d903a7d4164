/** The model's head and legs as a running coordinator, which notes each state and transition that it passes. */
import type { EventObject } from 'xstate';
import type { CreateTarget } from '../../../../../conformance/harness/process/targets/in-process.ts';
import type { Answer, Child, Composite } from '../../../../../extras/production/coordinator/ports.ts';
import { builtInFoldsOf, foldHolds } from '../../../../../model/composite/coordinator.ts';
import { REFERENCE } from '../../../../../model/composite/draft.ts';
import { headMachine } from '../../../../../model/composite/variants/head.ts';
import { legMachine } from '../../../../../model/composite/variants/leg.ts';
import { dottedPathOfStateKey } from '../../../../../model/machine/statechart.ts';
import { MachineTable } from '../../../../../model/machine/table.ts';
import {
  type ChildGroup,
  type CompositeMessage,
  childGroupsOfOrder,
  type LogAccess,
  type Output,
} from '../../../../../model/outputs.ts';

const RETRY_MS = 1_000;

export const CHARTS = (['strict', 'mitigation_cdl'] as const).map((profile) => {
  const rules = { ...REFERENCE.rules, profile };
  return {
    head: new MachineTable(headMachine(rules)),
    leg: new MachineTable(legMachine(rules)),
    folds: builtInFoldsOf(rules),
  };
});

/** States that differ only in their context or in the code of a refusal count as one. */
export const placeOf = ({ role, keys }: MachineTable, state: number): string =>
  `${role.replace('coordinator-', '')} ${dottedPathOfStateKey(keys[state] ?? '').replace(/^REFUSED.*/, 'REFUSED')}`;

export interface Passed {
  readonly states: Set<string>;
  readonly transitions: Set<string>;
}

interface Actor {
  /** The model stops repeating the commit of an optional child once it has its receipt. The contract asks for repeats until that child responds. */
  unanswered?: CompositeMessage | undefined;
  readonly table: MachineTable;
  state: number;
  /** Of a leg. */
  readonly child?: Child;
}

interface Join {
  readonly given: Composite;
  readonly charts: (typeof CHARTS)[number];
  readonly head: Actor;
  readonly legs: readonly Actor[];
  readonly receipts: Map<unknown, unknown>;
  outcome: object;
}

const groupOf = ({ child }: Actor): ChildGroup =>
  child?.prepare ? 'preparing' : child?.required ? 'unprepared' : 'optional';

/** It takes one composite. The states of the machines stay on the disk, because the event CRASH says what is lost. */
export const chartCoordinator =
  (passed: Passed): CreateTarget =>
  (host) => {
    let join = host.disk.get('join') as Join;
    let now = 0;
    const timers = new Map<string, number>();
    const waiting = new Set<string>();
    const about = () => ({ compositeId: join.given.compositeId, compositeDigest: join.given.compositeDigest });
    const call = (method: string, params: object) => host.call(method, { ...about(), ...params }) as Promise<Answer>;

    function step(actor: Actor, event: EventObject): boolean {
      const { table, state } = actor;
      const row = table.row(state, table.event(event));
      if (table.ignored[row] === 1) return false;
      actor.state = table.next[row] ?? 0;
      passed.states.add(placeOf(table, state)).add(placeOf(table, actor.state));
      passed.transitions.add(
        `${placeOf(table, state)} on ${event.type} to ${placeOf(table, actor.state).split(' ')[1]}`,
      );
      for (const output of table.outputs[row] ?? []) carryOut(actor, output);
      return true;
    }

    function hear<Event extends EventObject>(actor: Actor, event: Event): void {
      step(actor, event);
      for (let isMoving = true; isMoving;) {
        const tags = (group: ChildGroup) =>
          join.legs
            .filter((leg) => groupOf(leg) === group)
            .map(({ table, state }) => table.tags[state] ?? new Set<string>());
        const legs = { preparing: tags('preparing'), unprepared: tags('unprepared'), optional: tags('optional') };
        isMoving = join.charts.folds.some((fold) => foldHolds(fold, legs) && step(join.head, fold.event));
      }
    }

    function carryOut(actor: Actor, output: Output): void {
      if (output.type === 'arm')
        timers.set(output.timer, output.timer === 'deadline' ? join.given.deadlineAt : now + RETRY_MS);
      else if (output.type === 'disarm') timers.delete(output.timer);
      else if (output.type === 'tell') {
        const addressed = join.legs.filter((leg) => childGroupsOfOrder(output.order).includes(groupOf(leg)));
        for (const leg of addressed) step(leg, { type: output.order });
      } else if (output.type === 'call') void replyTo(output.access).then((type) => hear(actor, { type }));
      else if (output.type === 'send') void send(actor, output.message);
      else if (output.type === 'observe') {
        const { observation: seen } = output;
        if (seen.type === 'alert') host.notify('alert', { ...about(), reasonCode: seen.code });
        if (seen.type !== 'receipt') return;
        /** The contract keeps the code of the split in CONTAINED; the model gives none there. */
        const reasonCode = seen.state === 'CONTAINED' ? 'EF-047' : seen.code;
        join.outcome = { state: seen.state, reasonCode, consume: 'CONSUMED' };
      }
    }

    /** The contract has no guarded CAS, so `ped.check` stands in for the guard. */
    async function replyTo(access: LogAccess): Promise<string> {
      try {
        if (access.operation === 'read') return `READ.${(await call('log.read', {})).value}`;
        const { value } = access;
        if (value === 'COMMIT' && !(await call('ped.check', { handle: join.given.handle })).current)
          return 'CAS.refused_handle';
        const answer = await call('log.cas', { value, writer: 'statecharts' });
        return answer.outcome === 'won' ? 'CAS.won' : `CAS.refused.${answer.value}`;
      } catch (error) {
        if (access.operation === 'read') return 'READ.unknown';
        return Object(error).code === -32021 ? 'CAS.refused_no_value' : 'CAS.unknown';
      }
    }

    /** A message is not repeated while it waits for its answer. */
    async function send(leg: Actor, message: CompositeMessage): Promise<void> {
      const key = `${leg.child?.childId} ${message.type}`;
      if (waiting.has(key)) return;
      waiting.add(key);
      if (groupOf(leg) === 'optional') leg.unanswered = message;
      const event = await answerTo(leg.child as Child, message).catch(() => undefined);
      waiting.delete(key);
      if (event === undefined) return;
      leg.unanswered = undefined;
      hear(leg, event);
    }

    async function answerTo({ childId, sinkId, handle, ttlMs }: Child, message: CompositeMessage) {
      const named = { childId, sinkId, handle };
      if (message.type === 'PREPARE') {
        const { decision, reasonCode } = await call('sink.prepare', { ...named, ttlMs });
        return { type: `VOTE.${decision}`, ...(decision === 'REJECTED' && { code: reasonCode }) };
      }
      const isAbort = message.type === 'DECISION' && message.value === 'ABORT';
      const { decision, receipt } = await (message.type === 'COMPENSATE'
        ? call('sink.compensate', { ...named, ...(await call('ped.issue', { childId, attempt: message.attempt })) })
        : call(isAbort ? 'sink.abort' : 'sink.commit', named));
      if (receipt !== undefined) join.receipts.set(receipt.handleId, receipt);
      return message.type === 'COMPENSATE'
        ? { type: 'COMPENSATION', attempt: message.attempt, outcome: decision }
        : { type: 'REPORT', state: decision };
    }

    function accept(given: Composite): void {
      const charts = CHARTS[Number(given.profile !== 'ef-composite-strict')] as Join['charts'];
      const legs = given.children.map((child) => ({ table: charts.leg, state: 0, child }));
      const head = { table: charts.head, state: 0 };
      join = { given, charts, head, legs, receipts: new Map(), outcome: { state: 'NON_EFFECTIVE' } };
      host.disk.set('join', join);
      hear(head, { type: 'START', compositeHandle: 'current' });
    }

    return {
      async handle(method, params) {
        const given = params as Composite & { readonly now: number; readonly ms: number };
        if (method === 'initialize') {
          now = given.now;
          if (host.disk.has('join')) for (const type of ['CRASH', 'RESTART']) hear(join.head, { type });
          const capabilities = { mitigation: true, compensation: true };
          return { protocolVersion: '0.1', coordinator: { name: 'statecharts', version: '1' }, capabilities };
        }
        if (method === 'coordinator.receipt')
          return { ...about(), profile: join.given.profile, ...join.outcome, receipts: [...join.receipts.values()] };
        if (method === 'coordinator.effectuate') {
          accept(given);
          return { accepted: true };
        }
        now += given.ms;
        for (const leg of join?.legs ?? []) if (leg.unanswered !== undefined) void send(leg, leg.unanswered);
        for (const timer of [...timers.keys()])
          if ((timers.get(timer) ?? Infinity) <= now && timers.delete(timer))
            hear(join.head, { type: `TIMER.${timer}` });
        await new Promise(setImmediate);
        return { now };
      },
    };
  };
