/** A server under test and a careful client of it: one that repeats a request under its key until the answer is clear. */
import { preciseTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { stateIn } from '../../../../io/listing.ts';
import { asText, filledText, leavesOf, placeholdersIn, pointedAt, type Values } from '../../../../io/values.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { isFault } from '../advice/evidence.ts';
import { SOON_MS } from '../clock/time.ts';
import { KEY_FORMS, type KeyForm, type Meanings } from '../file/answer-schema.ts';
import { nearestOf } from '../file/lookups.ts';
import {
  type Effect,
  isFirst,
  keptNamesOf,
  type Route,
  routeOf,
  routeText,
  type ServerSpec,
  type WritingVerb,
} from '../file/spec.ts';
import { type CallEvent, CLIENT, callsIn, type Heard, heardFrom, NO_REPLY, PROGRAM } from '../verdict/events.ts';
import { answerText, demandOf, doubtfulSuccess, isRedirect, meaningOf, shapeOf } from '../verdict/meanings.ts';
import {
  type Answer,
  type Client,
  type ClientOf,
  type Message,
  pathOf,
  payloadOf,
  type Sending,
  sentPathOf,
} from './client.ts';
import type { Customer } from './customer.ts';
import { Deliveries } from './deliveries.ts';
import { keyIn } from './keys.ts';
import { Halted, type Stage } from './stage.ts';
import { awaitBeginning } from './waiting.ts';

/** What the client knows of one order. */
export interface Order {
  readonly effect: Effect;
  readonly name: string;
  /** Every id that a successful first request has returned. */
  readonly ids: string[];
  readonly heard: Partial<Record<WritingVerb, Heard>>;
  /** Its last answer has left the outcome for later. */
  isPending?: boolean;
  /** The client has gone on to its next request, and does not ask for a pending outcome. */
  isLeft?: boolean;
  /** Only in a file with actions, where `effect` is an action, a step or a query. */
  readonly customer?: Customer;
  /** Ends its idempotency key, in place of the verb. */
  readonly keyName?: string;
}

/** A request that differs from the order's usual one. Its answer does not count as the order's. */
export interface Variation {
  readonly key?: string;
  readonly payload?: unknown;
}

export const needsId = (route: Route): boolean =>
  route.graphql === undefined && /\{id\}|:id\b/.test(JSON.stringify(route));

const RETRY_MS = [0, 20, 100, 300, 800];

/** Redirects that ask for the same request at another path. */
const ELSEWHERE = [301, 307, 308];

const HEARD = { done: 'ok', failed: 'refused', pending: 'unknown', unknown: 'unknown' } as const;

export class Session {
  readonly isMcp: boolean;
  readonly deliveries: Deliveries;
  readonly stage: Stage;
  readonly server: ServerSpec;
  readonly client: Client;
  private opening: Promise<void> | undefined;
  private keyForm: KeyForm;

  constructor(stage: Stage, clientOf: ClientOf) {
    this.stage = stage;
    this.server = stage.spec.server ?? {};
    this.client = clientOf(stage, this.server);
    this.isMcp = this.client.isMcp;
    this.keyForm = stage.spec.keyForm ?? KEY_FORMS.findLast((form) => stage.root?.answers.includes(form)) ?? 'plain';
    this.deliveries = new Deliveries(stage, () => this.up());
    stage.provider.outbox = this.deliveries;
  }

  get canKill(): boolean {
    return this.server.url === undefined;
  }

  /** Starts the server if it is not running. */
  async up(): Promise<void> {
    const { stage } = this;
    const { run, port, env } = this.server;
    await stage.time?.downtime;
    if (this.hasLostWorker()) await stage.kill();
    const ended =
      stage.victim?.isKilled === true || stage.victim?.process.exit?.code != null ? stage.victim : undefined;
    if (ended !== undefined) await ended.exited;
    if (stage.signal.aborted) throw new Halted();
    if ((run ?? this.server.url) === undefined) return this.startWorker();
    if (this.opening === undefined || (stage.victim?.exit !== undefined && (ended ?? stage.victim) === stage.victim)) {
      if (stage.victim?.isKilled === false) stage.note('crash', `${stage.victim.exit?.text}: ${stage.victim.said}`);
      stage.watch('the start of the server');
      const variable = typeof port === 'string' ? { [port.slice('env:'.length)]: '{port}' } : {};
      if (run !== undefined && (stage.victim === undefined || stage.victim.exit !== undefined)) {
        stage.startLife(run, { ...env, ...variable });
        this.startWorker();
      }
      this.opening = stage.until(this.client.open().then(() => stage.deployment.keep()));
    }
    await this.opening;
  }

  /** Waits until the program is quiet, and starts it again as often as it ends meanwhile. */
  async calm(least = 0): Promise<void> {
    await this.up();
    for (let life = -1; life !== this.stage.life; await this.up()) {
      life = this.stage.life;
      await this.stage.quiet(least);
    }
  }

  private startWorker(): void {
    const { stage } = this;
    const { deployment, spec } = stage;
    if (spec.worker !== undefined && deployment.worker?.isKilled !== false)
      deployment.worker = stage.start(spec.worker, this.server.env ?? {}, stage.values);
    if (deployment.worker !== undefined) deployment.lasting.set(deployment.worker, 'worker');
  }

  /** A worker that has crashed is started again with its server. */
  private hasLostWorker(): boolean {
    const { stage } = this;
    const { worker } = stage.deployment;
    if (worker?.exit === undefined || worker.isKilled) return false;
    stage.deployment.worker = undefined;
    const text = `the worker ${worker.exit.text}: ${worker.said}`;
    if (stage.isFaultless || stage.life > stage.spec.limits.restarts) throw new CouldNotRun('target', text);
    stage.note('crash', `has lost its worker, which ${worker.exit.text}: ${worker.said}`);
    return true;
  }

  /** Whether the server's own statement is what promises that a repeat does no harm. */
  isHinted({ effect }: Order, verb: WritingVerb): boolean {
    return this.isMcp && this.client.isIdempotent(this.route(effect, verb)) === true;
  }

  mayRepeat({ effect }: Order, verb: WritingVerb): boolean {
    if (this.stage.time?.isTooLateToRepeat) return false;
    return (
      effect.idempotent ??
      (this.stage.spec.key !== undefined || this.client.isIdempotent(this.route(effect, verb)) === true)
    );
  }

  message(order: Order, verb: WritingVerb | 'list', variation: Variation = {}): Message {
    const route = this.route(order.effect, verb);
    const usual =
      this.stage.spec.key === undefined || verb === 'list' ? null : `${order.name}-${order.keyName ?? verb}`;
    const plain = variation.key ?? usual;
    const key = plain && keyIn(this.keyForm, plain);
    const own: Readonly<Record<string, unknown>> = {
      order: order.name,
      'order.uuid': keyIn('uuid', order.name),
      id: order.ids[0],
      key,
    };
    const { customer } = order;
    const values: Values = (name) =>
      customer?.value(name) ?? (Object.hasOwn(own, name) ? own[name] : this.stage.values(name));
    const common: Readonly<Record<string, string | undefined>> =
      customer === undefined || order.effect.at !== undefined
        ? {}
        : { cookie: customer.cookieAt(sentPathOf(this.server, { route, values })), ...this.server.headers };
    const headers = Object.entries({ ...common, ...route.headers }).flatMap(([name, text]) =>
      text === undefined || this.lacksIn(text, order).length > 0
        ? []
        : [[name, filledText(text, values).replace(/[^\t -~\x80-\xff]/gu, encodeURIComponent)]],
    );
    const payload = variation.payload ?? payloadOf(route, values);
    const kept = keptNamesOf(this.stage.spec).map((name) => ({ [name]: values(name) }));
    this.stage.deployment.credentials.addFields([payload, kept]);
    return { route, values, key, headers: Object.fromEntries(headers), payload };
  }

  /** The names in a part of the file that some answer gives, and that this customer has not got. */
  lacksIn(part: unknown, { customer }: Order): readonly string[] {
    const kept = keptNamesOf(this.stage.spec);
    return placeholdersIn(JSON.stringify(part)).filter(
      (name) => kept.includes(name) && customer?.value(name) === undefined,
    );
  }

  /** Whether its request has all its values. A header that lacks one is left out. */
  canSend(order: Order): boolean {
    return order.effect.routes.every(
      ({ call, run, sql, body, form, with: input, where }) =>
        this.lacksIn([call, run, sql, body, form, input, where], order).length === 0,
    );
  }

  /** Connects; the function that is returned sends the request once. */
  async prepare(order: Order, verb: WritingVerb, variation?: Variation): Promise<() => Sending<Heard>> {
    const { stage } = this;
    await this.up();
    await stage.tracer?.step();
    const message = this.message(order, verb, variation);
    const send = await this.client.prepare(message);
    const sendAlong = await this.deliveries.prepareAlong();
    return () => {
      const label = `${routeText({ ...message.route, path: pathOf(message) })}${isFirst(verb) ? ` for ${order.name}` : ''}`;
      const about = { effect: order.effect.name, verb, subject: order.name, key: message.key, life: stage.life };
      const event: CallEvent = {
        type: 'call',
        from: CLIENT,
        to: PROGRAM,
        label,
        ...about,
        fault: null,
        changes: [],
        isReplay: false,
        heard: 'unknown',
        reply: NO_REPLY,
        isVaried: variation !== undefined,
      };
      stage.record(event);
      stage.watch(`the request ${routeText(message.route)}`);
      sendAlong();
      const { answer, hangUp } = send();
      const heard = stage.hurrying(answer).then((reply) => {
        event.endedAt = preciseTime();
        stage.provider.endOutages();
        const outcome = this.received(order, verb, event, reply, variation === undefined);
        return stage.tracer?.step().then(() => outcome) ?? outcome;
      });
      return { answer: heard, hangUp };
    };
  }

  async once(order: Order, verb: WritingVerb, variation?: Variation): Promise<Heard> {
    return this.stage.until((await this.prepare(order, verb, variation))().answer);
  }

  /** Sends the request unless its outcome is clear already, and repeats it while that is safe and the outcome is not. */
  async clarify(order: Order, verb: WritingVerb): Promise<Heard> {
    for (const ms of RETRY_MS) {
      const before = order.heard[verb];
      if (before === 'ok' || before === 'refused' || (before !== undefined && !this.mayRepeat(order, verb))) break;
      if (order.isPending === true) break;
      if (ms > 0) await this.stage.pause(ms);
      await this.once(order, verb);
    }
    if (this.triesNextKeyForm()) {
      delete order.heard[verb];
      return this.clarify(order, verb);
    }
    await this.deliveries.flush();
    if (order.isPending === true) await this.awaitOutcome(order, verb);
    return order.heard[verb] ?? 'unknown';
  }

  /** Unless the file chooses the form of the key, a server that has just rejected it without faults is offered the next. */
  private triesNextKeyForm(): boolean {
    const { isFaultless, spec, events } = this.stage;
    const last = callsIn(events).findLast(({ from }) => from === CLIENT);
    const next = KEY_FORMS[KEY_FORMS.indexOf(this.keyForm) + 1];
    const isRejected = last?.heard === 'refused' && last.demands === 'key' && last.key !== null;
    if (!isFaultless || spec.keyForm !== undefined || !isRejected || next === undefined) return false;
    this.keyForm = next;
    return true;
  }

  /** If no fault has got in its way, a pending request must be done when the server is quiet. Otherwise the client asks again. */
  private async awaitOutcome(order: Order, verb: WritingVerb): Promise<void> {
    const { stage } = this;
    await this.calm(SOON_MS);
    await awaitBeginning(stage, order.effect, () => this.calm());
    const isMet = order.customer !== undefined && stage.injector.struck.length > 0;
    if (order.isLeft === true) return;
    if (!isMet && !stage.events.some(isFault)) {
      order.heard[verb] = 'ok';
      order.isPending = false;
    } else if (this.mayRepeat(order, verb)) {
      await this.once(order, verb);
      await stage.quiet();
    }
  }

  /** Before a success is called untrue: asks for its meaning if it may be no success. */
  doubtSuccess(order: string): void {
    const { events, root } = this.stage;
    const { call, sign } = doubtfulSuccess(events, order, root?.answers) ?? {};
    if (call === undefined) return;
    const answer = `${call.reply.replace(/, id .*/, '')} ${excerpt((call.text ?? '').replace(/\s+/g, ' '))}`.trimEnd();
    const why = root === undefined ? '' : ', unlike without faults';
    this.askForMeaning(`${call.label} was ${answer}${why}, and its effect does not show`, sign);
  }

  private askForMeaning(seen: string, sign?: object): void {
    const how = 'say what this answer means, under "done", "failed", "pending" or "unknown" of its request';
    const example = sign === undefined ? '' : `, by a sign such as ${excerpt(JSON.stringify(sign))}`;
    this.stage.refuse(new CouldNotRun('adapter', `${seen}: ${how}${example}`));
  }

  keep({ customer, effect }: Order, route: Route, answer: Answer): void {
    const lacking = customer?.keep(route, answer) ?? [];
    for (const [name, source] of Object.entries(route.keep ?? {})) {
      const path = [...(effect.place ?? []), 'keep', name];
      if (!lacking.includes(name)) this.stage.lookups.find(path);
      else this.stage.lookups.miss(path, `the answer has nothing at "${source}": ${excerpt(answer.text)}`, true);
    }
  }

  meaningsOf(route: Route): readonly Meanings[] {
    return [route, this.stage.spec.answers ?? {}];
  }

  private route(effect: Effect, verb: WritingVerb | 'list'): Route {
    const route = routeOf(effect, verb);
    if (route === undefined) throw new RangeError(`${effect.name} has no ${verb}`);
    return route;
  }

  private received(order: Order, verb: WritingVerb, event: CallEvent, answer: Answer, counts: boolean): Heard {
    const { status, text, json } = answer;
    let isPending = false;
    if (status === null) event.heard = 'unknown';
    else {
      const id = isFirst(verb) ? asText(pointedAt(json, this.route(order.effect, verb).id ?? '/id')) : undefined;
      const reply = { ...answer, status };
      const { route, values } = this.message(order, verb);
      const said = this.meaningsOf(route);
      const meaning = meaningOf(reply, said, values);
      isPending = meaning === 'pending';
      Object.assign(event, { status, demands: demandOf(reply) });
      event.heard = meaning === undefined ? this.heardIn(order, verb, status, json) : HEARD[meaning];
      if (meaning === undefined && event.heard === 'ok') {
        event.shape = shapeOf(reply, this.stage.scrubbed);
        const seen = `${event.label} was answered ${answerText(reply)}`;
        if (said.some(({ done }) => done !== undefined)) this.askForMeaning(`${seen}, which does not fit "done"`);
        else if (ELSEWHERE.includes(status))
          this.askForMeaning(
            `${seen}, and a redirect is not followed. Write the path that it leads to. If it is the outcome`,
          );
      }
      const how = this.isMcp ? (status === 200 ? 'ok' : 'with an error') : answerText({ ...reply, text: '' });
      const detail =
        event.heard === 'ok' ? (id === undefined ? '' : `, id ${id}`) : ` ${excerpt(text.replace(/\s+/g, ' '))}`;
      event.reply = `answered ${how}${detail}`.trimEnd();
      order.customer?.takeCookies(answer);
      if (counts && (event.heard === 'ok' || isPending)) this.keep(order, route, answer);
      if (event.heard === 'ok') Object.assign(event, { text, id });
      if (event.heard === 'ok' || isPending) event.shown = `${text} ${answer.location ?? ''}`;
      if (event.heard === 'ok' && isFirst(verb) && order.customer === undefined)
        this.lookUpId(order.effect, verb, json);
      if (counts && (event.heard === 'ok' || isPending) && id !== undefined && !order.ids.includes(id))
        order.ids.push(id);
    }
    const before = order.heard[verb];
    /** After a try without an answer, an error may only mean "done already". Under a key a first request must say so. */
    const isDoubtful =
      before === 'unknown' &&
      event.heard !== 'ok' &&
      (event.heard === 'busy' || this.isMcp || !isFirst(verb) || event.key === null);
    if (counts) order.isPending = isPending && before !== 'ok';
    if (counts && before !== 'ok' && !isDoubtful && (before !== 'refused' || event.heard === 'ok'))
      order.heard[verb] = event.heard;
    return event.heard;
  }

  /** Without the id, later requests name nothing, and the ids of repeats are not compared. */
  private lookUpId(effect: Effect, verb: WritingVerb, json: unknown): void {
    const { id } = this.route(effect, verb);
    if (id === undefined && !effect.routes.some(needsId)) return;
    const [path, pointer] = [['effects', effect.name, verb, 'id'], id ?? '/id'];
    const members = leavesOf(json).map(([name]) => `/${name.replaceAll('.', '/')}`);
    const text = `no answer to the ${verb} of ${effect.name} had an id at "${pointer}"${nearestOf(pointer, members)}`;
    const isNeeded = effect.routes.some(needsId) || this.stage.spec.key !== undefined;
    if (pointedAt(json, pointer) !== undefined) this.stage.lookups.find(path);
    else this.stage.lookups.miss(path, text, isNeeded);
  }

  /** A success whose body shows the opposite state is a refusal. A tool's error does not say that nothing happened. */
  private heardIn({ effect }: Order, verb: WritingVerb, status: number, json: unknown): Heard {
    const heard = isRedirect(status) ? 'ok' : heardFrom(status);
    if (this.isMcp && heard === 'refused') return 'unknown';
    const list = routeOf(effect, 'list');
    const shown = list?.state === undefined ? undefined : stateIn(list, json);
    const isOpposite = (verb === 'commit' && shown === 'gone') || (verb === 'abort' && shown === 'stands');
    return heard === 'ok' && isOpposite ? 'refused' : heard;
  }
}
