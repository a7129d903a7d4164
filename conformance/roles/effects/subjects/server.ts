/**
 * A program that serves. The client takes one order through each way that an effect can go: to its commit, its abort and
 * its undo. The faults of a schedule all strike in one of these flows; the other orders must come through unharmed.
 */
import { CLIENT_FAULTS } from '../../../search/faults.ts';
import { providersOf } from '../file/read.ts';
import { type Effect, routeOf, type WritingVerb } from '../file/spec.ts';
import { CLIENT, type Event } from '../verdict/events.ts';
import { judgeOrder, type OrderRun } from '../verdict/judge-order.ts';
import type { Harm } from '../verdict/rules.ts';
import { CLIENT_ACTS, faultsAt, type ServiceFault, type Step } from './client-faults.ts';
import { type Order, Session } from './session.ts';
import { Halted, type Judged, type Stage } from './stage.ts';

function flowsOf(effect: Effect): readonly (readonly WritingVerb[])[] {
  const forward: WritingVerb[] = routeOf(effect, 'do') === undefined ? ['prepare', 'commit'] : ['do'];
  const all: WritingVerb[][] = [forward, ['prepare', 'abort'], [...forward, 'undo']];
  return all.filter((verbs) => verbs.every((verb) => routeOf(effect, verb) !== undefined));
}

interface Flow {
  readonly orders: Order[];
  /** Indexes of its events. */
  readonly from: number;
  to: number;
  fault: ServiceFault | null;
  acceptedOtherPayload: boolean;
  /** A call to a provider named no order while two were open. */
  isAmbiguous: boolean;
  /** The client has repeated a request although nothing says that it may. */
  isReckless: boolean;
}

export const playServer = (stage: Stage): Promise<Judged> => new ServerRun(stage).played();

class ServerRun {
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly flows: Flow[] = [];

  constructor(stage: Stage) {
    this.stage = stage;
    this.session = new Session(stage);
    stage.subjectOf = ({ request: { raw } }) => {
      const text = `${raw.url} ${JSON.stringify(raw.headers)} ${raw.body}`;
      const named = this.flows.flatMap(({ orders }) => orders).find(({ name }) => text.includes(name));
      const flow = this.flows.at(-1);
      if (named === undefined && flow !== undefined && flow.orders.length > 1) flow.isAmbiguous = true;
      return (named ?? flow?.orders[0])?.name;
    };
  }

  async played(): Promise<Judged> {
    const { stage } = this;
    try {
      stage.scope = null;
      await this.session.up();
      for (const effect of stage.spec.effects.filter(({ at }) => at === undefined))
        for (const [index, verbs] of flowsOf(effect).entries()) await this.flow(effect, verbs, index === 0);
      await stage.settle();
      await stage.recover();
      return await this.judged();
    } catch (error) {
      if (!(error instanceof Halted) && !stage.signal.aborted) throw error;
      const cause = `it made more than ${stage.spec.limits.calls} calls to its providers, and was ended`;
      const flood: Harm = {
        rule: 'EFFECT-ENDS',
        effect: null,
        harm: 'the server never comes to an answer',
        cause,
        fix: 'stop retrying after a refusal',
      };
      return { harms: stage.isFlooded ? [flood] : [], warnings: [], ending: 'halted' };
    }
  }

  private order(effect: Effect, flow: Flow): Order {
    const letter = (this.flows.flatMap(({ orders }) => orders).length + 10).toString(36);
    const order = { effect, name: `${this.stage.order}${letter}`, ids: [], heard: {} };
    flow.orders.push(order);
    return order;
  }

  /** The steps that an earlier flow has too get no first fault here. */
  private async flow(effect: Effect, verbs: readonly WritingVerb[], isFirstFlow: boolean): Promise<void> {
    const { stage, session } = this;
    const [first = 'do'] = verbs;
    const from = stage.events.length;
    const flow: Flow = {
      orders: [],
      from,
      to: from,
      fault: null,
      acceptedOtherPayload: false,
      isAmbiguous: false,
      isReckless: false,
    };
    this.flows.push(flow);
    const order = this.order(effect, flow);
    const isBystander = stage.injector.struck.length > 0;
    for (const verb of verbs) {
      const isTried = isFirstFlow || verb === verbs.at(-1);
      stage.scope = isTried ? `${effect.name}.${verbs.at(-1)}/` : null;
      stage.isSpared = isBystander;
      const step: Step = {
        stage,
        session,
        order,
        verb,
        first,
        another: () => this.order(effect, flow),
        acceptedOtherPayload: () => {
          flow.acceptedOtherPayload = true;
        },
        isIntact: () => this.isIntact(flow, order),
      };
      const fault = stage.faultAt(verb, faultsAt(step));
      if (fault !== undefined) {
        flow.fault = fault;
        flow.isReckless ||= fault === 'repeat' && !session.mayRepeat(order, verb);
        stage.note('other', `injects ${fault}: ${CLIENT_FAULTS[fault]}`, CLIENT);
        await CLIENT_ACTS[fault](step);
      }
      const isDecided =
        (verb === 'commit' && order.heard.abort === 'ok') || (verb === 'abort' && order.heard.commit === 'ok');
      const heard = isDecided ? 'ok' : await session.clarify(order, verb);
      if (heard === 'refused' && verb === 'commit' && routeOf(effect, 'abort') !== undefined)
        await session.clarify(order, 'abort');
      if (heard !== 'ok' || isDecided) break;
    }
    stage.scope = null;
    for (const other of flow.orders.slice(1))
      if ((await session.clarify(other, first)) === 'ok' && first === 'prepare') await session.clarify(other, 'commit');
    await stage.until(stage.provider.idle());
    /** A server may call its provider after it has answered. Those calls belong to this flow. */
    if (this.verdict(flow, order, undefined).harms.length > 0) await stage.pause(stage.spec.limits.settleMs);
    flow.to = stage.events.length;
  }

  private async isIntact(flow: Flow, order: Order): Promise<boolean> {
    const { scope } = this.stage;
    this.stage.scope = null;
    const listed = await this.session.look(order);
    this.stage.scope = scope;
    return !this.verdict(flow, order, listed).harms.some(({ rule }) => rule === 'EFFECT-ACK');
  }

  private verdict(flow: Flow, order: Order, listed: OrderRun['listed']): ReturnType<typeof judgeOrder> {
    const { spec, events, root } = this.stage;
    const struck = this.flows.find(({ fault }) => fault !== null) ?? flow;
    return judgeOrder({
      ...order,
      spec,
      events,
      listed,
      providers: flow.isAmbiguous ? [] : providersOf(order.effect, spec),
      fault: struck.fault,
      acceptedOtherPayload: flow.acceptedOtherPayload && order === flow.orders[0],
      isHinted: this.session.isHinted(order, routeOf(order.effect, 'do') === undefined ? 'prepare' : 'do'),
      isFaultless: root === undefined,
    });
  }

  private async judged(): Promise<Judged> {
    const { stage, session } = this;
    const harms: Harm[] = [];
    const warnings: string[] = [];
    const shown: Event[] = [];
    const struck = stage.schedule[0]?.at;
    for (const flow of this.flows) {
      const seen: Event[] = [];
      const before = harms.length;
      for (const order of flow.orders) {
        let listed = await session.look(order);
        if (this.verdict(flow, order, listed).harms.some(({ rule }) => /ACK|LEAK|SUCCESS/.test(rule))) {
          await stage.pause(stage.spec.limits.settleMs);
          listed = await session.look(order);
        }
        const verdict = this.verdict(flow, order, listed);
        warnings.push(...verdict.warnings);
        if (verdict.harms.length === 0) continue;
        if (flow.isReckless)
          warnings.push(
            `a repeat is not safe (${verdict.harms[0]?.harm}), and nothing says that it is: clients must not retry`,
          );
        else harms.push(...verdict.harms);
        if (listed !== undefined)
          seen.push({ type: 'note', kind: 'other', party: 'program', text: `lists ${listed.text}` });
      }
      const events = stage.events.slice(flow.from, flow.to);
      const isStruck =
        struck !== undefined &&
        (flow.fault !== null || events.some((event) => event.type === 'call' && event.fault !== null));
      if (isStruck || (harms.length > before && shown.length < 12)) shown.push(...events, ...seen);
    }
    shown.push(...stage.events.slice(this.flows.at(-1)?.to));
    const overlaps = this.flows.map(({ fault }) => (fault === 'overlap' || fault === 'race' ? fault : ''));
    const ending = JSON.stringify([stage.life, overlaps, this.flows.map(({ orders }) => orders[0]?.heard)]);
    return { harms, warnings, ending, shown };
  }
}
