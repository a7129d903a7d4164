/**
 * A program that serves. The client takes one order through each way that an effect can go: to its commit, its abort and
 * its undo. The faults of a schedule all strike in one of these flows; the other orders must come through unharmed.
 */
import { CLIENT_FAULTS } from '../../../search/faults.ts';
import { type Effect, providersOf, routeOf, type WritingVerb } from '../file/spec.ts';
import { patienceOf } from '../provider/lifetimes.ts';
import type { Call } from '../provider/request.ts';
import { type Harm, isUntrue } from '../rules/index.ts';
import { CLIENT, type Event } from '../verdict/events.ts';
import { judgeOrder, type OrderVerdict } from '../verdict/judge-order.ts';
import type { OrderRun } from '../verdict/runs.ts';
import { withAnswerText } from '../verdict/story.ts';
import type { ClientOf } from './client.ts';
import { CLIENT_ACTS, faultsAt, type ServiceFault, type Step } from './client-faults.ts';
import { halted, withStderr } from './endings.ts';
import type { Judged, Play } from './play.ts';
import { look, sightOf } from './queries.ts';
import { type Order, Session } from './session.ts';
import type { Stage } from './stage.ts';
import { letTimePass } from './waiting.ts';

function flowsOf(effect: Effect): readonly (readonly WritingVerb[])[] {
  const forward: WritingVerb[] = routeOf(effect, 'do') === undefined ? ['prepare', 'commit'] : ['do'];
  const all: WritingVerb[][] = [forward, ['prepare', 'abort'], [...forward, 'undo']];
  return all.filter((verbs) => verbs.every((verb) => routeOf(effect, verb) !== undefined));
}

interface Flow {
  readonly orders: Order[];
  /** Indexes of its events. */
  readonly from: number;
  to: number | undefined;
  fault: ServiceFault | null;
  acceptedOtherPayload: boolean;
  /** A call to a provider named no order while two were open. */
  isAmbiguous: boolean;
  /** The client has repeated a request although nothing says that it may. */
  isReckless: boolean;
  /** The program was quiet at its end. */
  isSettled: boolean;
}

export class ServerRun implements Play {
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly flows: Flow[] = [];

  constructor(stage: Stage, clientOf: ClientOf) {
    this.stage = stage;
    this.session = new Session(stage, clientOf);
  }

  subjectOf({ request: { raw, text: body } }: Call): string | undefined {
    const text = `${raw.url} ${JSON.stringify(raw.headers)} ${body}`;
    const named = this.flows.flatMap(({ orders }) => orders).find(({ name }) => text.includes(name));
    const flow = this.flows.at(-1);
    if (named === undefined && flow !== undefined && flow.orders.length > 1) flow.isAmbiguous = true;
    return (named ?? flow?.orders[0])?.name;
  }

  sight(record: Effect): Promise<ReadonlyMap<string, string>> {
    const own = this.flows.flatMap(({ orders }) => orders).filter(({ effect }) => effect === record);
    return sightOf(this.session, own);
  }

  async played(): Promise<Judged> {
    const { stage } = this;
    try {
      await this.session.up();
      for (const effect of stage.spec.effects.filter(({ at }) => at === undefined))
        for (const [index, verbs] of flowsOf(effect).entries()) await this.flow(effect, verbs, index === 0);
      await stage.under({ name: 'end/' }, () => letTimePass(stage, this.session.deliveries.tend));
      await stage.settle();
      if (stage.spec.recover !== undefined) await this.session.up();
      await stage.recover();
      return await this.judged();
    } catch (error) {
      return halted(stage, error, this.sinceFault());
    }
  }

  private sinceFault(): readonly Event[] {
    const flow = this.flows.find((each) => this.isStruck(each)) ?? this.flows.at(-1);
    return this.stage.events.slice(flow?.from);
  }

  private isStruck({ fault, from, to }: Flow): boolean {
    return (
      this.stage.events.slice(from, to).some((event) => event.type === 'note' && event.party === 'clock') ||
      fault !== null ||
      this.stage.events.slice(from, to).some((event) => event.type === 'call' && event.fault !== null)
    );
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
      to: undefined,
      fault: null,
      acceptedOtherPayload: false,
      isAmbiguous: false,
      isReckless: false,
      isSettled: false,
    };
    this.flows.push(flow);
    const order = this.order(effect, flow);
    const isBystander = stage.injector.struck.length > 0;
    for (const verb of verbs) {
      const isTried = isFirstFlow || verb === verbs.at(-1);
      const scope = isTried ? { name: `${effect.name}.${verbs.at(-1)}/`, isSpared: isBystander } : null;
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
      if (!(await stage.under(scope, () => this.step(flow, step)))) break;
    }
    for (const other of flow.orders.slice(1))
      if ((await session.clarify(other, first)) === 'ok' && first === 'prepare') await session.clarify(other, 'commit');
    await stage.until(stage.provider.idle());
    await session.deliveries.drain();
    /**
     * A server may go on working after its answer, or after a restart. That work belongs to this flow, so it is waited for
     * wherever it can come: after a fault, and in every flow of a program that has such work without one.
     */
    flow.isSettled =
      this.isStruck(flow) ||
      (!stage.isHurried && stage.root?.hasBackground !== false) ||
      this.verdict(flow, order, undefined).harms.length > 0;
    if (flow.isSettled) {
      await session.up();
      await stage.quiet();
    }
    flow.to = stage.events.length;
  }

  /** Whether the flow goes on after it. */
  private async step(flow: Flow, step: Step): Promise<boolean> {
    const { stage, session, order, verb } = step;
    const waits = [
      ...(verb === step.first ? [] : ['a pause' as const]),
      ...(session.mayRepeat(order, verb) ? ['a late repeat' as const] : []),
    ];
    const wait = stage.time?.at(verb, waits, order.effect);
    if (wait === 'a late repeat') await session.clarify(order, verb);
    if (wait !== undefined)
      await stage.time?.jump('lets the client wait', wait === 'a pause' ? Infinity : patienceOf(stage.spec), {
        afterStep: session.deliveries.tend,
      });
    if (wait === 'a late repeat') await session.once(order, verb);
    const fault = stage.faultAt(verb, faultsAt(step));
    if (fault !== undefined) {
      flow.fault = fault;
      flow.isReckless ||= fault === 'repeat' && !session.mayRepeat(order, verb);
      stage.note('other', `injects ${fault}: ${CLIENT_FAULTS[fault].text}`, CLIENT);
      await CLIENT_ACTS[fault].act(step);
    }
    if (fault === 'overtaken' && order.heard.abort === 'ok') return false;
    if ((verb === 'commit' && order.heard.abort === 'ok') || (verb === 'abort' && order.heard.commit === 'ok'))
      return false;
    const heard = await session.clarify(order, verb);
    if (heard === 'refused' && verb === 'commit' && routeOf(order.effect, 'abort') !== undefined)
      await session.clarify(order, 'abort');
    return heard === 'ok';
  }

  private async isIntact(flow: Flow, order: Order): Promise<boolean> {
    const listed = await this.stage.under(null, () => look(this.session, order));
    return !this.verdict(flow, order, listed).harms.some(({ rule }) => rule === 'EFFECT-ACK');
  }

  private verdict(flow: Flow, order: Order, listed: OrderRun['listed']): OrderVerdict {
    const { spec, events, isFaultless, phase } = this.stage;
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
      isFaultless,
      isRecovered: phase === 'recover',
    });
  }

  private async judged(): Promise<Judged> {
    const { stage, session } = this;
    const harms: Harm[] = [];
    const warnings: string[] = [];
    const shown: Event[] = [];
    const lists: Event[] = [];
    const consequences: Harm[] = [];
    for (const flow of this.flows) {
      const seen: Event[] = [];
      const before = harms.length;
      for (const order of flow.orders) {
        let listed = await look(session, order);
        if (!flow.isSettled && this.verdict(flow, order, listed).harms.some(isUntrue)) {
          await stage.quiet();
          listed = await look(session, order);
        }
        const verdict = this.verdict(flow, order, listed);
        warnings.push(...verdict.warnings);
        if (verdict.harms.length === 0) continue;
        if (verdict.harms.some(isUntrue)) session.doubtSuccess(order.name);
        if (flow.isReckless)
          warnings.push(
            `a repeat is not safe (${verdict.harms[0]?.harm}), and nothing says that it is: clients must not retry`,
          );
        else {
          harms.push(...verdict.harms.map((harm) => ({ ...harm, subject: order.name })));
          consequences.push(...verdict.consequences);
        }
        if (listed !== undefined)
          seen.push({ type: 'note', kind: 'other', party: 'program', text: `lists ${listed.text}` });
      }
      if (flow.isAmbiguous)
        warnings.push(
          'two orders were open and a call to a provider named neither, so their effects there were not counted',
        );
      const events = stage.events.slice(flow.from, flow.to);
      if (this.isStruck(flow) || (harms.length > before && shown.length < 12)) {
        shown.push(...(harms.slice(before).some(isUntrue) ? withAnswerText(events) : events));
        lists.push(...seen);
      }
    }
    shown.push(...stage.events.slice(this.flows.at(-1)?.to), ...lists);
    await stage.tracer?.look();
    const overlaps = this.flows.map(({ fault }) => (fault === 'overlap' || fault === 'race' ? fault : ''));
    const ending = JSON.stringify([stage.life, overlaps, this.flows.map(({ orders }) => orders[0]?.heard)]);
    const isBroken = harms.some(({ rule }) => rule === 'EFFECT-WORKS');
    return { harms, consequences, warnings, ending, shown: withStderr(stage, shown, isBroken) };
  }
}
