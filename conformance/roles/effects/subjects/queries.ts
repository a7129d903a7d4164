/** The requests and commands that are not under test: the steps of `given`, and the queries for lists, books and invariants. */

import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { jsonIn, placeholdersIn, type Values } from '../../../../io/values.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { placeOf } from '../file/lookups.ts';
import { isLocal, type Route, routeOf, routeText } from '../file/spec.ts';
import { heardFrom } from '../verdict/events.ts';
import { answerText, meaningOf } from '../verdict/meanings.ts';
import { type Answer, httpClient } from './client.ts';
import { type Listed, listed } from './items.ts';
import { needsId, type Order, type Session } from './session.ts';
import type { Stage } from './stage.ts';

/** A step of `given` has failed. */
export class Unprepared extends CouldNotRun {}

/** What the server lists for the order; undefined if the file has no `list`, or it needs an id that is not known. */
export async function look(session: Session, order: Order): Promise<Listed | undefined> {
  const { effect, customer, ids } = order;
  const list = routeOf(effect, 'list');
  if (list === undefined) return undefined;
  if (customer === undefined ? needsId(list) && ids.length === 0 : !session.canSend(order)) return undefined;
  const { values } = session.message(order, 'list');
  /** What a customer asks for with a value or a cookie of its own is all about its order. */
  const isOwn =
    customer !== undefined &&
    ((list.call !== undefined && customer.cookie !== undefined) ||
      placeholdersIn(JSON.stringify([list, list.call && session.server.headers])).some((name) => customer.has(name)));
  return listed(
    effect,
    isOwn ? { where: {}, ...list } : list,
    await read(session, order),
    values,
    session.stage.lookups,
  );
}

/** What the list has for each of the orders that it can be asked about. */
export async function sightOf(session: Session, orders: readonly Order[]): Promise<ReadonlyMap<string, string>> {
  const values = new Map<string, string>();
  for (const order of orders) {
    const found = await look(session, order);
    if (found !== undefined) values.set(order.name, found.gist);
  }
  return values;
}

/** Runs a command, or a query to the database. */
export async function askLocally(
  stage: Stage,
  name: string,
  { run = '', sql }: Route,
  values: Values,
): Promise<Pick<Answer, 'text' | 'json'>> {
  if (sql !== undefined && stage.database !== undefined) {
    stage.watch(`the query of ${name}`, false);
    return stage.until(stage.database.query(name, sql, values));
  }
  const text = await stage.helper(name, run, values);
  return { text, json: jsonIn(text) };
}

/** The answer to the one request or command of a step or a query. Nothing is recorded of it. */
async function ask(session: Session, order: Order, verb: 'do' | 'list'): Promise<Answer> {
  const { stage } = session;
  const message = session.message(order, verb);
  const { at, place } = order.effect;
  if (stage.tracer?.isReading !== true) await session.up();
  if (isLocal(message.route)) {
    const asked = askLocally(stage, place?.join('/') ?? 'list', message.route, message.values);
    const isCommand = message.route.run !== undefined;
    return { status: 200, ...(await (isCommand ? stage.aside(verb === 'do' ? 'given' : 'query', asked) : asked)) };
  }
  const client = at === undefined ? session.client : httpClient(stage, { port: stage.site.ports.get(at) });
  stage.watch(`the request ${routeText(message.route)}`);
  const answer = stage.until((await client.prepare(message))().answer);
  return verb === 'do' ? stage.aside('given', answer) : answer;
}

/** Takes a step that must succeed, and returns its answer. */
export async function take(session: Session, order: Order): Promise<Answer> {
  const { effect, customer } = order;
  const { route, values } = session.message(order, 'do');
  const answer = await ask(session, order, 'do');
  const reply = { ...answer, status: answer.status ?? 500 };
  const isOfProgram = effect.at === undefined && !isLocal(route);
  const meaning = meaningOf(reply, isOfProgram ? session.meaningsOf(route) : [route], values);
  const isDone = meaning === 'done' || (meaning === undefined && route.done === undefined && reply.status < 400);
  const how = answer.status === null ? 'got no reply' : `was answered ${answerText(reply)}`;
  if (!isDone)
    throw new Unprepared('adapter', `${placeOf(session.stage.spec, effect.place ?? [])}: this step of "given" ${how}`);
  if (isOfProgram) customer?.takeCookies(answer);
  session.keep(order, route, answer);
  return answer;
}

/** A login may expire while time passes. */
export async function logInAgain(session: Session, order: Order, words = /log.?in|sign.?in/i): Promise<void> {
  for (const step of session.stage.spec.given) {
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
export async function read(session: Session, order: Order): Promise<Pick<Answer, 'text' | 'json'>> {
  const list = session.message(order, 'list').route;
  const first = await ask(session, order, 'list');
  const isLoggedOut = session.stage.time !== undefined && [302, 303, 401, 403].includes(first.status ?? 0);
  if (isLoggedOut) await logInAgain(session, order, /log.?in|sign.?in|auth(ent|\b)|token|session/i);
  const { status, text, json } = isLoggedOut ? await ask(session, order, 'list') : first;
  if (status === 404 && order.effect.place?.[0] !== 'always') return { text: '', json: undefined };
  if (status === null || heardFrom(status) !== 'ok')
    throw new CouldNotRun(
      'target',
      `${routeText(list)} got ${status === null ? 'no reply' : `an error: ${excerpt(text)}`}`,
    );
  return { text, json };
}
