/** Sidecars as real processes, and the HTTP servers and the client that stand around them. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, createServer, type IncomingMessage, request, type Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { Process } from '../../../../conformance/io/launch/process.ts';
import { shellWord } from '../../../../conformance/io/launch/shell.ts';
import { claimRegisterOf } from '../../../../conformance/kit/sink/claim-protocol.ts';
import { COMMAND } from '../../../../test/command.ts';
import { KEYS, MemoryLog, Provider, SINK_ID } from '../kit/parties.ts';

/** The command line of the sidecar of a built `finality.js`. */
export const sidecarOf = (command: string): string => [process.execPath, command, 'sidecar'].map(shellWord).join(' ');
export const SIDECAR = sidecarOf(COMMAND[0]);
export const TOKENS = { coordinator: 'of-the-coordinator-4711', service: 'of-the-own-service-0815' } as const;
export const program = (name: string): string =>
  fileURLToPath(new URL(`../../../../test/conformance/kit/programs/${name}`, import.meta.url));

const STATUSES: Readonly<Record<string, number>> = { done: 200, refused: 402, absent: 410 };
const agent = new Agent({ keepAlive: true });

export interface Reply {
  readonly status: number | undefined;
  readonly type: string | undefined;
  readonly body: Readonly<Record<string, unknown>>;
}

export async function post(url: string, body: object | string, token?: string): Promise<Reply> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = request(url, { method: 'POST', agent, headers }, resolve).on('error', reject);
    sent.end(typeof body === 'string' ? body : JSON.stringify(body));
  });
  const type = response.headers['content-type'];
  return { status: response.statusCode, type, body: JSON.parse(await text(response)) };
}

/** Stops a server, sends it a whole request, hangs up, and lets the server go on. */
export async function abandonDuringPause(
  signal: (name: NodeJS.Signals) => void,
  url: string,
  body: object,
): Promise<void> {
  const { port, pathname } = new URL(url);
  const json = JSON.stringify(body);
  const headers = `host: 127.0.0.1\r\nauthorization: Bearer ${TOKENS.coordinator}\r\ncontent-length: ${Buffer.byteLength(json)}`;
  signal('SIGSTOP');
  const socket = connect(Number(port), '127.0.0.1').end(`POST ${pathname} HTTP/1.1\r\n${headers}\r\n\r\n${json}`);
  await once(socket, 'finish');
  signal('SIGCONT');
  await once(socket.resume(), 'close');
}

export class Running extends Process {
  url = '';

  /** The lines of its log. */
  get lines(): readonly Readonly<Record<string, unknown>>[] {
    return this.output.stderr.split('\n').flatMap((line) => (line === '' ? [] : JSON.parse(line)));
  }

  async listening(): Promise<this> {
    const urlIn = () => /"listening","url":"([^"]+)"/.exec(this.output.stderr)?.[1];
    if (!(await this.ready(async () => urlIn() !== undefined, 60_000))) throw new Error(this.output.stderr);
    this.url = urlIn() ?? '';
    return this;
  }

  /** With the token of the one who may. */
  call(method: string, params: object): Promise<Reply> {
    return post(`${this.url}/sink/${method}`, params, method === 'stage' ? TOKENS.service : TOKENS.coordinator);
  }
}

/** A folder with keys and callers, a log at `/log`, and hooks at the other paths of one server. */
export class Site {
  readonly folder = mkdtempSync(join(tmpdir(), 'finality-sidecar-'));
  readonly log = new MemoryLog();
  readonly provider = new Provider();
  url = '';
  private readonly started: Running[] = [];
  private readonly server: Server = createServer({ keepAliveTimeout: 60_000 }, (request, response) => {
    text(request)
      .then((body) => (request.url === '/log' ? this.answerOfLog(body) : this.answerOfHook(request.url, body)))
      .then(([status, body]) => response.writeHead(status).end(body))
      .catch(() => response.destroy());
  });

  async open(): Promise<this> {
    const callers = { coordinator: [TOKENS.coordinator], service: [TOKENS.service] };
    writeFileSync(join(this.folder, 'keys.json'), JSON.stringify({ keys: KEYS }));
    writeFileSync(join(this.folder, 'callers.json'), JSON.stringify(callers));
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.url = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
    return this;
  }

  /** A sidecar as in production. Of two equal options the later one counts. */
  start(options = '', hooks = this.url, sidecar = SIDECAR): Running {
    const usual = `--sink-id ${SINK_ID} --port 0 --keys keys.json --callers callers.json --journal sqlite:sink-journal.sqlite --log ${this.url}/log`;
    const command = `${sidecar} ${shellWord(hooks)} ${usual} ${options}`;
    const running = new Running({ command, kind: 'program', cwd: this.folder });
    this.started.push(running);
    return running;
  }

  /** From now on, the log lets a new journal claim the sink's id. */
  forgetJournal(): this {
    for (const register of [0, 1, 'door'] as const)
      this.log.decided.delete(claimRegisterOf(SINK_ID, register).compositeId);
    return this;
  }

  async close(): Promise<void> {
    await Promise.all(this.started.map((each) => each.killTree()));
    this.server.close().closeAllConnections();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async answerOfLog(body: string): Promise<readonly [number, string]> {
    const { method, params } = JSON.parse(body);
    const written = method === 'log.cas' && (await this.log.write(params, 'ABORT', params));
    return [200, JSON.stringify({ result: { ...written, ...(await this.log.read(params)), registerId: 'one' } })];
  }

  private answerOfHook(path: string | undefined, body: string): readonly [number, string] {
    const form = new URLSearchParams(body);
    const [key, compositeId] = [form.get('key') ?? '', form.get('compositeId') ?? ''];
    const { reserve, post, release, lookup } = this.provider;
    const hook = { '/reserve': reserve, '/post': post, '/release': release, '/lookup': lookup }[path ?? ''];
    const answer = hook?.({ reservationId: key, idempotencyKey: key, compositeId });
    return [STATUSES[typeof answer === 'object' ? answer.outcome : String(answer)] ?? 500, ''];
  }
}
