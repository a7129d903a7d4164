/** The requests and commands that are not under test: the steps of `given`, and the queries for lists, books and invariants. */

import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { jsonIn, placeholdersIn, type Values } from '../../../../io/values.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { placeOf } from '../file/lookups.ts';
import { isLocal, type Route, routeOf, routeText } from '../file/spec.ts';
import { outcomeOfStatus } from '../history/events.ts';
import type { RecordReading } from '../history/history.ts';
import { type Answer, httpClient } from './client.ts';
import { type ClientOrder, needsId } from './client-order.ts';
import { type Listed, listed } from './items.ts';
import { answerText, meaningOf } from './response-meanings.ts';
import type { RunContext } from './run-context.ts';
import type { Session } from './session.ts';

/** A step of `given` has failed. */
export class Unprepared extends CouldNotRun {
  /** What happened to its request: "got no reply". */
  readonly how: string;

  constructor(place: string, how: string) {
    super('adapter', `${place}: this step of "given" ${how}`);
    this.how = how;
  }
}

/** False if the work says so, or if a step of `given` fails during it. */
export async function isPossible(work: Promise<unknown>): Promise<boolean> {
  try {
    return (await work) !== false;
  } catch (error) {
    if (error instanceof Unprepared) return false;
    throw error;
  }
}

/** What the server lists for the order; undefined if the file has no `list`, or it needs an id that is not known. */
export async function readRecord(session: Session, order: ClientOrder): Promise<(RecordReading & Listed) | undefined> {
  const { effect, customer, ids } = order;
  const list = routeOf(effect, 'list');
  if (list === undefined) return undefined;
  if (customer === undefined ? needsId(list) && ids.length === 0 : !session.requests.canSend(order)) return undefined;
  const { values } = session.requests.message(order, 'list');
  /** What a customer asks for with a value or a cookie of its own is all about its order. */
  const isOwn =
    customer !== undefined &&
    ((list.call !== undefined && customer.cookie !== undefined) ||
      placeholdersIn(JSON.stringify([list, list.call && session.server.headers])).some((name) => customer.has(name)));
  const answer = await read(session, order);
  const found = listed(effect, isOwn ? { where: {}, ...list } : list, answer, values, session.context.lookups);
  return { ...found, effect: effect.name, order: order.name };
}

/** What the list has for each of the orders that it can be asked about. */
export async function sightOf(session: Session, orders: readonly ClientOrder[]): Promise<ReadonlyMap<string, string>> {
  const values = new Map<string, string>();
  for (const order of orders) {
    const found = await readRecord(session, order);
    if (found !== undefined) values.set(order.name, found.gist);
  }
  return values;
}

/** Runs a command, or a query to the database. */
export async function askLocally(
  context: RunContext,
  name: string,
  { run = '', sql }: Route,
  values: Values,
): Promise<Pick<Answer, 'text' | 'json'>> {
  if (sql !== undefined && context.database !== undefined) {
    context.watchdog.watch(`the query of ${name}`, false);
    return context.until(context.database.query(name, sql, values));
  }
  const text = await context.helper(name, run, values);
  return { text, json: jsonIn(text) };
}

/** The answer to the one request or command of a step or a query. Nothing is recorded of it. */
async function ask(session: Session, order: ClientOrder, verb: 'do' | 'list'): Promise<Answer> {
  const { context } = session;
  const message = session.requests.message(order, verb);
  const { at, place } = order.effect;
  if (context.tracer?.isReading !== true) await session.process.ensureRunning();
  if (isLocal(message.route)) {
    const asked = askLocally(context, place?.join('/') ?? 'list', message.route, message.values);
    const isCommand = message.route.run !== undefined;
    return {
      status: 200,
      ...(await (isCommand ? context.log.aside(verb === 'do' ? 'given' : 'query', asked) : asked)),
    };
  }
  const client = at === undefined ? session.client : httpClient(context, { port: context.site.ports.get(at) });
  context.watchdog.watch(`the request ${routeText(message.route)}`);
  const answer = context.until((await client.prepare(message))().answer);
  return verb === 'do' ? context.log.aside('given', answer) : answer;
}

/** Takes a step that must succeed, and returns its answer. */
export async function take(session: Session, order: ClientOrder): Promise<Answer> {
  const { effect, customer } = order;
  const { route, values } = session.requests.message(order, 'do');
  const answer = await ask(session, order, 'do');
  const reply = { ...answer, status: answer.status ?? 500 };
  const isOfProgram = effect.at === undefined && !isLocal(route);
  const meaning = meaningOf(reply, isOfProgram ? session.responses.meaningsOf(route) : [route], values);
  const isDone = meaning === 'done' || (meaning === undefined && route.done === undefined && reply.status < 400);
  const how = answer.status === null ? 'got no reply' : `was answered ${answerText(reply)}`;
  if (!isDone) throw new Unprepared(placeOf(session.context.spec, effect.place ?? []), how);
  if (isOfProgram) customer?.takeCookies(answer);
  session.responses.keep(order, route, answer);
  return answer;
}

/** A login may expire while time passes. */
export async function logInAgain(session: Session, order: ClientOrder, words = /log.?in|sign.?in/i): Promise<void> {
  for (const step of session.context.spec.given) {
    const text = step.routes.map(({ path, graphql = '' }) => `${path} ${graphql}`).join();
    if (words.test(text) && !/regist|sign.?up/i.test(text) && step.at === undefined)
      await take(session, {
        ...order,
        effect: step,
        ...(step.once && order.customer?.staff && { customer: order.customer.staff }),
        keyName: `${step.name}-again`,
      });
  }
}

/** The answer to a query. To the `list` of an order, a 404 says that it has nothing. */
export async function read(session: Session, order: ClientOrder): Promise<Pick<Answer, 'text' | 'json'>> {
  const list = session.requests.message(order, 'list').route;
  const first = await ask(session, order, 'list');
  const isLoggedOut = session.context.time !== undefined && [302, 303, 401, 403].includes(first.status ?? 0);
  if (isLoggedOut) await logInAgain(session, order, /log.?in|sign.?in|auth(ent|\b)|token|session/i);
  const { status, text, json } = isLoggedOut ? await ask(session, order, 'list') : first;
  if (status === 404 && order.effect.place?.[0] !== 'always') return { text: '', json: undefined };
  if (status === null || outcomeOfStatus(status) !== 'ok')
    throw new CouldNotRun(
      'target',
      `${routeText(list)} got ${status === null ? 'no reply' : `an error: ${excerpt(text)}`}`,
    );
  return { text, json };
}
