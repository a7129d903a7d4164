/**
 * Has the two kinds of runs, both without faults, from which `sketch.ts` drafts the file of a server. `recordThroughProxy` runs the user's client through a
 * proxy, and records its requests. `replayRequests` lets the harness send the generalized requests itself, and notes what each changes at the providers, and
 * what the reads then show. `driverOfWork` wraps either as the driver of a run.
 *
 * A `ClientSession` sends the harness's requests during one run, and its `deliveries` send the providers' webhooks. `deployment.front` is the instance that
 * gets the requests.
 */
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { type EffectSpec, routeFrom } from '../../../conformance/harness/effects-file/spec.ts';
import {
  BLANK_CALL,
  type CallEvent,
  CLIENT,
  callsIn,
  changesIn,
  type EffectChange,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { bodyOf } from '../../../conformance/harness/mocks/body.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { parseUntrustedJson } from '../../../conformance/io/values.ts';
import { httpClient } from '../drivers/client.ts';
import { newClientOrder } from '../drivers/client-order.ts';
import { Customer } from '../drivers/customer.ts';
import { type Driver, EMPTY_RECORDING } from '../drivers/driver.ts';
import { runQuery, SetupStepFailed, takeSetupStep } from '../drivers/queries.ts';
import type { RunContext } from '../drivers/run-context.ts';
import { ClientSession, type SessionObserver } from '../drivers/session.ts';
import { deliverLateCalls } from '../drivers/settling.ts';
import { waitUntilOnlyPolling } from '../drivers/short-waits.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import { MAX_HEADER_BYTES } from '../sandbox/site.ts';
import type { ReadSample } from './books.ts';
import type { RecordedExchange } from './exchange.ts';
import type { FlowRequest } from './flow.ts';
import { type RelayedMatchers, relayedMatchers } from './relayed.ts';
import type { Template } from './templates.ts';

export type SessionWork = (session: ClientSession) => Promise<void>;

/** A draft has no books or lists yet, so these runs have nothing to read. */
const NOTHING_TO_READ: SessionObserver = {
  recorded: () => EMPTY_RECORDING,
  read: async (moment) => ({ moment, eventCount: 0, records: [], invariants: [] }),
  addSnapshot: () => {},
  isProgramWaitingForHarness: () => false,
};

export const driverOfWork =
  (work: SessionWork) =>
  (context: RunContext): Driver => ({
    subjectOf: () => context.order,
    async run() {
      const session = new ClientSession(context, httpClient, NOTHING_TO_READ);
      await context.supervisor.ensureRunning();
      await work(session);
      return EMPTY_RECORDING;
    },
  });

/** Records a request of the client. The function that is returned takes its status: a success leads the simulated customer to pay on a payment page. */
function recordRequest(context: RunContext, label: string): (status: number) => void {
  const { incarnation } = context.deployment.front;
  const event: CallEvent = { ...BLANK_CALL, from: CLIENT, to: PROGRAM, label, subject: context.order, incarnation };
  context.record(event);
  return (status) => {
    event.outcome = status < 400 ? 'ok' : outcomeOfStatus(status);
    context.provider.endOutages();
  };
}

/** Runs the client, which reaches the server through a port of the harness. */
export async function recordThroughProxy(
  { context, deliveries }: ClientSession,
  command: string,
): Promise<readonly RecordedExchange[]> {
  const { network, port } = context.deployment.front.host;
  const exchanges: RecordedExchange[] = [];
  let begun = 0;
  let delivered = Promise.resolve();
  const pass = async (incoming: IncomingMessage, outgoing: ServerResponse) => {
    const { method = '', url = '', headers } = incoming;
    const body = await buffer(incoming);
    await delivered;
    const [from, isAlone, turn] = [context.events.length, begun === exchanges.length, ++begun];
    const answered = recordRequest(context, `${method} ${url}`);
    const socket = await network.connect(port);
    const reply = await new Promise<IncomingMessage>((resolve, reject) => {
      request({ method, path: url, headers, maxHeaderSize: MAX_HEADER_BYTES, createConnection: () => socket }, resolve)
        .on('error', reject)
        .end(body);
    });
    const parts: Buffer[] = [];
    for await (const part of reply.on('end', () => socket.destroy())) {
      if (parts.push(part) === 1) outgoing.writeHead(reply.statusCode ?? 500, reply.headers);
      outgoing.write(part);
    }
    const { text } = bodyOf(reply.headers, Buffer.concat(parts));
    const answer = { status: reply.statusCode ?? null, headers: reply.headers, text, json: parseUntrustedJson(text) };
    answered(answer.status ?? 500);
    // A change at a provider counts for this request only if no other request was open meanwhile.
    const hasEffect = isAlone && turn === begun && context.events.slice(from).flatMap(changesIn).length > 0;
    exchanges.push({ request: { method, url, headers, body }, answer, hasEffect });
    delivered = delivered.then(() => deliveries.flush()).catch(() => {});
    (outgoing.headersSent ? outgoing : outgoing.writeHead(reply.statusCode ?? 500, reply.headers)).end();
  };
  const http = createServer({ maxHeaderSize: MAX_HEADER_BYTES }, (...both) =>
    pass(...both).catch(() => both[1].destroy()),
  );
  /** The client runs in the hub, the network that all hosts reach, and the server may have a host of its own. */
  const listener = (await context.deployment.site.topology.hub.listen(0)).on('connection', (socket) =>
    http.emit('connection', socket),
  );
  try {
    const BASE_URL = `http://127.0.0.1:${(listener.address() as AddressInfo).port}`;
    context.watchdog.startTimeLimit('the client', false);
    const client = context.start(command, { BASE_URL }, context.values);
    client.process.child.stdin?.end();
    const { code, text } = await context.until(client.exited);
    await delivered;
    if (code !== 0)
      throw new CouldNotRun('adapter', `the client ${text}, although no fault was injected: ${client.lastOutput}`);
    return exchanges;
  } finally {
    listener.close();
  }
}

export interface ReplayFindings {
  readonly changes: Map<Template, readonly EffectChange[]>;
  readonly samples: ReadSample[];
  readonly matchers: Map<Template, RelayedMatchers>;
}

/**
 * Sends the requests of `path`, which must also be the file's `given`, in the same order. Before the first action and after each, it tries the reads. The
 * results go into `found`.
 */
export async function replayRequests(
  session: ClientSession,
  path: readonly FlowRequest[],
  reads: readonly Template[],
  found: ReplayFindings,
): Promise<void> {
  const { context } = session;
  const customer = new Customer(context.order);
  const done: FlowRequest[] = [];
  const sample = async () => {
    for (const each of reads) {
      const query: EffectSpec = { name: each.word, routes: [routeFrom('list', each.written)] };
      const order = newClientOrder(customer, query);
      const answer = session.requests.canSend(order)
        ? await runQuery(session, order).catch(() => undefined)
        : undefined;
      if (answer !== undefined) found.samples.push({ read: each, done: [...done], json: answer.json });
    }
  };
  for (const [index, step] of context.spec.given.entries()) {
    const [part, from] = [path[index], context.events.length];
    if (part === undefined) break;
    if (part.kind === 'action' && done.length === 0) await sample();
    const [order, call] = [{ ...newClientOrder(customer, step), keyName: step.name }, `${step.routes[0]?.call}`];
    const unkept = context.lookups.all.missed.find(({ id }) => id.includes('/keep/'));
    if (unkept !== undefined && !session.requests.canSend(order))
      throw new CouldNotRun('adapter', `${call} lacks a value of an earlier request, since ${unkept.text}`);
    const answered = recordRequest(context, call);
    const { json } = await takeSetupStep(session, order).catch((error: unknown) => {
      if (!(error instanceof CouldNotRun)) throw error;
      throw new CouldNotRun('adapter', `${call} ${error instanceof SetupStepFailed ? error.how : error.message}`);
    });
    answered(200);
    found.matchers.set(
      part.template,
      relayedMatchers(json, callsIn(context.events.slice(from)), context.spec.services),
    );
    await session.deliveries.flush();
    if (part.kind === 'action') await waitUntilOnlyPolling(context);
    await deliverLateCalls(context);
    found.changes.set(part.template, context.events.slice(from).flatMap(changesIn));
    if (part.kind === 'action' && done.push(part) > 0) await sample();
  }
}
