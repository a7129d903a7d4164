/**
 * Sends the requests and commands that are not under test. They are of two kinds: a *step* of `given`, such as a login, prepares a customer
 * (`takeSetupStep`), and a *query* reads a list, a book or an invariant (`runQuery`). Neither becomes an event of the history. In each `ClientOrder`
 * here, `effect` is that step or query. A *local* route is a command or SQL, which the harness runs itself.
 */

import { countListedEffects, type ListedEffects } from '../../../conformance/harness/effects-file/items.ts';
import { placeInFileText } from '../../../conformance/harness/effects-file/lookups.ts';
import {
  type GivenStep,
  isCommandOrSql,
  needsId,
  ownServiceAt,
  type RouteSpec,
  routeOf,
  routeText,
} from '../../../conformance/harness/effects-file/spec.ts';
import type { SightedValue, Sighting } from '../../../conformance/harness/events/records.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import {
  type PlaceholderLookup,
  parseUntrustedJson,
  placeholdersIn,
  textWithPlaceholdersFilled,
  valueAtJsonPointer,
} from '../../../conformance/io/values.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import type { RecordReading } from '../history/history.ts';
import { httpClient, type Receiver, type ServerResponseData } from './client.ts';
import type { ClientOrder } from './client-order.ts';
import { describeResponse, isLoggedOut, meaningOf } from './response-meanings.ts';
import type { RunContext } from './run-context.ts';
import type { ClientSession } from './session.ts';

/** The file does not mark its login, so that step is recognized by its path. */
const LOGIN = /log.?in|sign.?in/i;
/** Once the server has turned a query away, steps with these paths count as a login too. */
export const POSSIBLE_LOGIN = /log.?in|sign.?in|auth(ent|\b)|token|session/i;
/** A kept value with such a name belongs to one login. */
const OF_SESSION = /[cx]srf|authenticity|nonce|token/i;
const REGISTRATION = /regist|sign.?up/i;

/** A step of `given` has failed. */
export class SetupStepFailed extends CouldNotRun {
  /** What happened to its request: "got no reply". */
  readonly how: string;

  constructor(place: string, how: string) {
    super('adapter', `${place}: this step of "given" ${how}`);
    this.how = how;
  }
}

/** Waits for work that takes steps of `given`. Returns false if one of them fails, or if the work itself returns false. */
export async function succeedsUnlessSetupFails(work: Promise<unknown>): Promise<boolean> {
  try {
    return (await work) !== false;
  } catch (error) {
    if (error instanceof SetupStepFailed) return false;
    throw error;
  }
}

/** Returns what the server lists for the order, or undefined if the file has no `list`, or the list needs an id that is not known. */
export async function readRecord(
  session: ClientSession,
  order: ClientOrder,
): Promise<(RecordReading & ListedEffects) | undefined> {
  const { effect, customer, ids } = order;
  const list = routeOf(effect, 'list');
  if (list === undefined) return undefined;
  const lacksValue = customer === undefined ? needsId(list) && ids.length === 0 : !session.requests.canSend(order);
  if (lacksValue) return undefined;
  const { values } = session.requests.message(order, 'list');
  /** An empty `where` selects every item. */
  const selection = isAboutOwnOrder(session, order, list) ? { where: {}, ...list } : list;
  const answer = await runQuery(session, order);
  const found = countListedEffects(effect, selection, answer, values, session.context.lookups);
  return { ...found, effect: effect.name, order: order.name };
}

/**
 * If a query carries the customer's cookie, or a value that the customer has kept, its whole response is about that customer's
 * order.
 */
function isAboutOwnOrder({ server }: ClientSession, { customer }: ClientOrder, list: RouteSpec): boolean {
  if (customer === undefined) return false;
  const sendsCookie = list.call !== undefined && customer.hasCookie;
  const placeholders = placeholdersIn(JSON.stringify([list, list.call && server.headers]));
  return sendsCookie || placeholders.some((name) => customer.has(name));
}

/** Reads the list for each of the orders that it can be asked about, for the tracer of a replayed failure. */
export async function readListForTracer(
  session: ClientSession,
  orders: readonly ClientOrder[],
): Promise<Sighting['values']> {
  const values = new Map<string, SightedValue>();
  for (const order of orders) {
    const found = await readRecord(session, order);
    if (found !== undefined) values.set(order.name, found.summary);
  }
  return values;
}

/** Runs a command, or a query to the database. */
export async function runCommandOrSql(
  context: RunContext,
  name: string,
  { run = '', sql, at }: RouteSpec,
  values: PlaceholderLookup,
): Promise<Pick<ServerResponseData, 'text' | 'json'>> {
  const database = context.deployment.databaseAt(at);
  if (sql !== undefined && database !== undefined) {
    context.watchdog.startTimeLimit(`the query of ${name}`, false);
    return context.until(database.query(name, sql, values));
  }
  const key = JSON.stringify([name, textWithPlaceholdersFilled(run, values), values('order'), values('id')]);
  const text = await context.outputs.outputOf(key, () => context.helper(name, run, values, 1, at));
  return { text, json: parseUntrustedJson(text) };
}

/** Sends a step (`do`) or a query (`list`). The log may note when that happened, as a span of the harness, but gets no event. */
async function sendStepOrQuery(
  session: ClientSession,
  order: ClientOrder,
  verb: 'do' | 'list',
): Promise<ServerResponseData> {
  const { context } = session;
  const message = session.requests.message(order, verb);
  const { at, place } = order.effect;
  if (context.tracer?.isReading !== true) await context.supervisor.ensureRunning();
  if (isCommandOrSql(message.route)) {
    const asked = runCommandOrSql(context, place?.join('/') ?? 'list', message.route, message.values);
    const isCommand = message.route.run !== undefined;
    const output = await (isCommand ? context.log.recordHarnessSpan(verb === 'do' ? 'given' : 'query', asked) : asked);
    return { status: 200, ...output };
  }
  /** A step with `at` goes to the mock of that provider, and not to the program. */
  const client = at === undefined ? session.clientFor(message.route) : httpClient(context, {});
  const addressed = at === undefined ? message : { ...message, receiver: mockAt(at, context) };
  context.watchdog.startTimeLimit(`the request ${routeText(message.route)}`);
  const answer = context.until((await client.prepare(addressed))().answer);
  return verb === 'do' ? context.log.recordHarnessSpan('given', answer) : answer;
}

function mockAt(name: string, { site }: RunContext): Receiver {
  const port = site.ports.get(name) ?? 0;
  return { host: { port }, connect: async () => (await site.network.connect(port)).on('error', () => {}) };
}

/** Takes a step that must succeed, and returns its answer. */
export async function takeSetupStep(session: ClientSession, order: ClientOrder): Promise<ServerResponseData> {
  const { effect, customer } = order;
  const { route, values } = session.requests.message(order, 'do');
  const answer = await sendStepOrQuery(session, order, 'do');
  const reply = { ...answer, status: answer.status ?? 500 };
  const isOfProgram = effect.at === undefined && !isCommandOrSql(route);
  const meaning = meaningOf(reply, isOfProgram ? session.responses.matchersOf(route) : [route], values);
  const doesStatusDecide = meaning === undefined && route.done === undefined;
  const isDone = meaning === 'done' || (doesStatusDecide && reply.status < 400);
  const how = answer.status === null ? 'got no reply' : `was answered ${describeResponse(reply)}`;
  if (!isDone) throw new SetupStepFailed(placeInFileText(session.context.spec, effect.place ?? []), how);
  if (isOfProgram) customer?.takeCookies(ownServiceAt(route.at, session.context.spec).name, answer);
  session.responses.saveValuesForCustomer(order, route, answer);
  for (const name of Object.keys(route.keep ?? {}))
    session.context.valuesSavedBySetup.push([name, customer?.value(name)]);
  return answer;
}

/**
 * Takes the steps of `given` again that look like a login, since a login may expire while time passes. So it does with the pages from
 * which a token of the session is kept. Returns false if the file has no such login.
 */
export async function logInAgain(session: ClientSession, order: ClientOrder, loginPattern = LOGIN): Promise<boolean> {
  const steps = session.context.spec.given.filter(({ at }) => at === undefined);
  const isLogin = ({ routes }: GivenStep) => {
    const text = routes.map(({ path, graphql = '' }) => `${path} ${graphql}`).join();
    return loginPattern.test(text) && !REGISTRATION.test(text);
  };
  const readsToken = ({ routes }: GivenStep) =>
    routes.some(({ method, keep = {} }) => method === 'GET' && Object.keys(keep).some((name) => OF_SESSION.test(name)));
  if (!steps.some(isLogin)) return false;
  for (const step of steps.filter((each) => isLogin(each) || readsToken(each))) {
    /** A page that comes just before some action may need what that action's predecessors keep. */
    if (!session.requests.canSend({ ...order, effect: step })) continue;
    /** A step with `once` was taken for all customers together, and not by this one. */
    const staff = step.once ? order.customer?.sharedSetupCustomer : undefined;
    await takeSetupStep(session, {
      ...order,
      effect: step,
      ...(staff && { customer: staff }),
      keyName: `${step.name}-again`,
    });
  }
  return true;
}

/** Sends a query, and returns its response. A 404 means that the order has no items, but for an invariant it is an error. */
export async function runQuery(
  session: ClientSession,
  order: ClientOrder,
): Promise<Pick<ServerResponseData, 'status' | 'text' | 'json'>> {
  const list = session.requests.message(order, 'list').route;
  const first = await sendStepOrQuery(session, order, 'list');
  const needsLogin = session.context.scheduler.isVirtual && isLoggedOut(first.status);
  if (needsLogin) await logInAgain(session, order, POSSIBLE_LOGIN);
  const { status, text, json } = needsLogin ? await sendStepOrQuery(session, order, 'list') : first;
  const isInvariant = session.context.spec.always.some((each) => each === order.effect);
  if (status === 404 && !isInvariant) return { status, text: '', json: undefined };
  if (status === null) throw new CouldNotRun('target', `${routeText(list)} got no reply`);
  if (outcomeOfStatus(status) !== 'ok')
    throw new CouldNotRun('target', `${routeText(list)} got an error: ${status} ${excerpt(text)}`.trimEnd());
  return { status, text, json };
}

/** What the query of an invariant finds. `order.effect` is the invariant. */
export async function invariantValue(session: ClientSession, order: ClientOrder): Promise<unknown> {
  const { effect: invariant } = order;
  const { text, json } = await runQuery(session, order);
  const pointer = routeOf(invariant, 'list')?.each;
  if (pointer === undefined) return json === undefined ? text.trim() : json;
  const value = valueAtJsonPointer(json, pointer);
  if (value !== undefined) return value;
  const place = placeInFileText(session.context.spec, invariant.place ?? []);
  throw new CouldNotRun('adapter', `${place}: the answer for ${invariant.name} has nothing at "${pointer}"`);
}
