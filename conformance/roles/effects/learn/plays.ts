/** The runs without faults from which a server's draft is made. */
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { jsonIn } from '../../../../io/values.ts';
import { type Effect, routeFrom } from '../file/spec.ts';
import { bodyOf } from '../provider/body.ts';
import { MAX_HEADER_BYTES } from '../sandbox/site.ts';
import { orderOf } from '../subjects/books.ts';
import { httpClient } from '../subjects/client.ts';
import { Customer } from '../subjects/customer.ts';
import type { Play } from '../subjects/play.ts';
import { read, take } from '../subjects/queries.ts';
import { Session } from '../subjects/session.ts';
import type { Stage } from '../subjects/stage.ts';
import { type CallEvent, type Change, CLIENT, callsIn, changesIn, heardFrom, PROGRAM } from '../verdict/events.ts';
import type { Sample } from './books.ts';
import type { Exchange } from './exchange.ts';
import type { Part } from './flow.ts';
import { relayedSigns, type Signs } from './relayed.ts';
import type { Template } from './templates.ts';

export type Work = (session: Session) => Promise<void>;

export const playOf =
  (work: Work) =>
  (stage: Stage): Play => ({
    subjectOf: () => stage.order,
    async played() {
      const session = new Session(stage, httpClient);
      await session.up();
      await work(session);
      return { harms: [], warnings: [], ending: '' };
    },
  });

/** Records a request of the client. The function that is returned takes its status: a success leads the customer to pay. */
function asked(stage: Stage, label: string): (status: number) => void {
  const { life, order: subject } = stage;
  const about = { effect: null, verb: null, subject, key: null, life, fault: null, changes: [], isReplay: false };
  const event: CallEvent = { type: 'call', from: CLIENT, to: PROGRAM, label, ...about, heard: 'unknown', reply: '' };
  stage.record(event);
  return (status) => {
    event.heard = status < 400 ? 'ok' : heardFrom(status);
    stage.provider.endOutages();
  };
}

/** Runs the client, which reaches the server through a port of the harness. */
export async function watch({ stage, server, deliveries }: Session, command: string): Promise<readonly Exchange[]> {
  const { network, programPort } = stage.site;
  const exchanges: Exchange[] = [];
  let begun = 0;
  let delivered = Promise.resolve();
  const pass = async (incoming: IncomingMessage, outgoing: ServerResponse) => {
    const { method = '', url = '', headers } = incoming;
    const body = await buffer(incoming);
    await delivered;
    const [from, isAlone, turn] = [stage.events.length, begun === exchanges.length, ++begun];
    const answered = asked(stage, `${method} ${url}`);
    const socket = await network.connect(typeof server.port === 'number' ? server.port : programPort);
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
    const answer = { status: reply.statusCode ?? null, headers: reply.headers, text, json: jsonIn(text) };
    answered(answer.status ?? 500);
    const hasEffect = isAlone && turn === begun && stage.events.slice(from).flatMap(changesIn).length > 0;
    exchanges.push({ request: { method, url, headers, body }, answer, hasEffect });
    delivered = delivered.then(() => deliveries.flush()).catch(() => {});
    (outgoing.headersSent ? outgoing : outgoing.writeHead(reply.statusCode ?? 500, reply.headers)).end();
  };
  const http = createServer({ maxHeaderSize: MAX_HEADER_BYTES }, (...both) =>
    pass(...both).catch(() => both[1].destroy()),
  );
  const door = (await network.listen(0)).on('connection', (socket) => http.emit('connection', socket));
  try {
    const BASE_URL = `http://127.0.0.1:${(door.address() as AddressInfo).port}`;
    stage.watch('the client', false);
    const client = stage.start(command, { BASE_URL }, stage.values);
    client.process.child.stdin?.end();
    const { code, text } = await stage.until(client.exited);
    await delivered;
    if (code !== 0)
      throw new CouldNotRun('adapter', `the client ${text}, although no fault was injected: ${client.said}`);
    return exchanges;
  } finally {
    door.close();
  }
}

export interface Rehearsal {
  readonly changes: Map<Template, readonly Change[]>;
  readonly samples: Sample[];
  readonly signs: Map<Template, Signs>;
}

/** Sends the requests that are the file's `given`, which are these parts. Before and after each action it tries the reads. */
export async function rehearse(
  session: Session,
  path: readonly Part[],
  reads: readonly Template[],
  found: Rehearsal,
): Promise<void> {
  const { stage } = session;
  const customer = new Customer(stage.order);
  const done: Part[] = [];
  const sample = async () => {
    for (const each of reads) {
      const query: Effect = { name: each.word, routes: [routeFrom('list', each.written)] };
      const order = orderOf(customer, query);
      const answer = session.canSend(order) ? await read(session, order).catch(() => undefined) : undefined;
      if (answer !== undefined) found.samples.push({ read: each, done: [...done], json: answer.json });
    }
  };
  for (const [index, step] of stage.spec.given.entries()) {
    const [part, from] = [path[index], stage.events.length];
    if (part === undefined) break;
    if (part.kind === 'action' && done.length === 0) await sample();
    const [order, call] = [{ ...orderOf(customer, step), keyName: step.name }, `${step.routes[0]?.call}`];
    const unkept = stage.lookups.all.missed.find(({ id }) => id.includes('/keep/'));
    if (unkept !== undefined && !session.canSend(order))
      throw new CouldNotRun('adapter', `${call} lacks a value of an earlier request, since ${unkept.text}`);
    const answered = asked(stage, call);
    const { json } = await take(session, order).catch((error: unknown) => {
      if (!(error instanceof CouldNotRun)) throw error;
      throw new CouldNotRun('adapter', `${call} ${error.message.replace(/^.*?"given" /, '')}`);
    });
    answered(200);
    found.signs.set(part.template, relayedSigns(json, callsIn(stage.events.slice(from)), stage.spec.services));
    await session.deliveries.flush();
    if (part.kind === 'action') await stage.quiet();
    await stage.settle();
    found.changes.set(part.template, stage.events.slice(from).flatMap(changesIn));
    if (part.kind === 'action' && done.push(part) > 0) await sample();
  }
}
