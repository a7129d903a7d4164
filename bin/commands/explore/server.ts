/**
 * Serves the pages of `finality explore`. A URL holds the whole position: `/?of=0&steps=2.0.1` is the first open exploration after three steps, each given by
 * its index among those that were possible. The server listens on loopback, and refuses other Host names, so that no web page can reach it by DNS rebinding.
 */

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { readDocument } from '../../../model/files/document.ts';
import { type InputProblem, parsed } from '../../../model/input.ts';
import { MachineRefused } from '../../../model/machine/table.ts';
import { shellWordOfDraftName } from '../../../model/shell-word.ts';
import { explorerPage, explorerProblemPage, type PageAssets } from '../../../reports/index.ts';
import { isDraftFile } from '../../../runs/inputs/drafts/draft-file.ts';
import type { SystemFinder } from '../../../runs/inputs/read-walk.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import type { Exploration } from './exploration.ts';
import { SEARCH_STEP_BUDGETS } from './nearest-violation.ts';
import { openSavedFailure } from './opened-failure.ts';

const HOST = '127.0.0.1';
const MOST_BODY_BYTES = 16 * 2 ** 20;
const MOST_STEPS = 2_000;
/** Each open exploration keeps its transition tables in memory, so their number is limited. */
const MOST_OPENED = 20;

interface Opened {
  readonly exploration: Exploration;
  /** `origin` is the sentence that introduces an opened failure. It is shown while the user's steps begin with `stepsOfOrigin`, those of the failure. */
  readonly origin: string | undefined;
  readonly stepsOfOrigin: readonly number[];
}

interface HttpResponse {
  readonly status: number;
  readonly type: string;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface ExplorationServerOptions {
  readonly port: number;
  readonly assets: PageAssets;
  /** Finds the draft of a failure that is opened in the page. */
  readonly named: SystemFinder;
}

export class ExplorationServer {
  private readonly server: Server;
  private readonly options: ExplorationServerOptions;
  private readonly opened: Opened[] = [];

  constructor(options: ExplorationServerOptions) {
    this.options = options;
    this.server = createServer((request, response) => void this.answer(request, response));
  }

  /** Adds an exploration, and returns the path of its page. */
  add(exploration: Exploration, taken: readonly number[] = [], origin?: string): string {
    return `/?of=${this.opened.push({ exploration, origin, stepsOfOrigin: taken }) - 1}&steps=${taken.join('.')}`;
  }

  async start(): Promise<string> {
    await new Promise<void>((resolve, reject) => {
      this.server.once('error', reject);
      this.server.listen(this.options.port, HOST, resolve);
    });
    return `http://${HOST}:${(this.server.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    const stopped = new Promise((resolve) => this.server.close(resolve));
    this.server.closeAllConnections();
    await stopped;
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let answer: HttpResponse;
    try {
      answer = await this.answerTo(request);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      const isErrorInUsersModel = error instanceof MachineRefused;
      answer = isErrorInUsersModel
        ? plain(422, message)
        : plain(500, `finality failed, and it is our fault: ${message}`);
    }
    const isForPerson = request.headers.accept?.includes('text/html') === true;
    if (isForPerson && answer.status >= 400) answer = this.asPage(answer, request);
    response.writeHead(answer.status, {
      'content-type': `${answer.type}; charset=utf-8`,
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'same-origin',
      ...answer.headers,
    });
    response.end(request.method === 'HEAD' ? undefined : answer.body);
  }

  private asPage(problem: HttpResponse, { headers: { referer = '' } }: IncomingMessage): HttpResponse {
    const back = `/${URL.parse(referer)?.search ?? ''}`;
    return { ...problem, type: 'text/html', body: explorerProblemPage(problem.body, back, this.options.assets) };
  }

  private async answerTo(request: IncomingMessage): Promise<HttpResponse> {
    const { host = '', origin } = request.headers;
    const { port } = this.server.address() as AddressInfo;
    const own = [HOST, 'localhost'].map((name) => `${name}:${port}`);
    if (!own.includes(host)) return plain(403, `this is ${own[0]}, and the request was sent to another host`);
    if (origin !== undefined && !own.some((name) => origin === `http://${name}`))
      return plain(403, 'the request comes from another page');
    const { pathname, searchParams } = new URL(request.url ?? '/', `http://${own[0]}`);
    const isReading = request.method === 'GET' || request.method === 'HEAD';
    switch (pathname) {
      case '/':
      case '/place.json':
      case '/failure.json':
        return isReading ? this.show(pathname, searchParams) : notAllowed('GET');
      case '/open':
        return request.method === 'POST' ? this.open(request) : notAllowed('POST');
      default:
        return plain(404, 'there is no such page');
    }
  }

  private show(what: '/' | '/place.json' | '/failure.json', query: URLSearchParams): HttpResponse {
    const of = numbersIn(query.get('of') ?? '0');
    const taken = numbersIn(query.get('steps') ?? '');
    const opened = of?.length === 1 ? this.opened[of[0] ?? -1] : undefined;
    if (opened === undefined) return plain(404, 'this failure is not open any more: open it again');
    if (taken === undefined || taken.length > MOST_STEPS)
      return plain(400, `"steps" is not a list of at most ${MOST_STEPS} numbers, joined by full stops`);
    const { exploration, stepsOfOrigin } = opened;
    const origin = stepsOfOrigin.every((step, index) => taken[index] === step) ? opened.origin : undefined;
    /** A *place* is the state after these steps, with the steps that may follow. */
    const place = exploration.placeAfter(taken);
    if (place === undefined) return plain(404, 'one of these steps is not possible there');
    if (what === '/failure.json') return failureFile(exploration, taken);
    if (what === '/place.json') return json(place);
    const { assets } = this.options;
    const budget = query.get('search') === 'further' ? SEARCH_STEP_BUDGETS.further : SEARCH_STEP_BUDGETS.usual;
    const ahead = place.violated.length > 0 ? undefined : exploration.findNearestViolation(taken, budget);
    const saved = place.violated.length > 0 ? exploration.failureFileAfter(taken) : undefined;
    const replay = saved && replayCommandOf(saved);
    const body = explorerPage(place, {
      of: of?.[0] ?? 0,
      origin,
      ahead,
      replay,
      savedSteps: saved?.schedule.length,
      assets,
      ...exploration.pageTexts,
    });
    return { status: 200, type: 'text/html', body };
  }

  private async open(request: IncomingMessage): Promise<HttpResponse> {
    const bytes = await bodyOf(request);
    if (bytes === undefined) return plain(413, `the file is larger than ${MOST_BODY_BYTES} bytes`);
    if (this.opened.length >= MOST_OPENED)
      return plain(429, `${MOST_OPENED} explorations are open: start finality explore again`);
    const file = await fileIn(bytes, request.headers['content-type'] ?? '');
    if (file === undefined) return plain(400, 'the request contains no file named "failure"');
    const value = readDocument(file, { name: 'saved failure', kind: /failure$/, read: parsed });
    const failure = value.ok ? await openSavedFailure(value.value, this.options.named) : value;
    if (!failure.ok) return plain(422, problemText(failure.problems));
    const { exploration, taken, origin } = failure.value;
    return { ...plain(303, ''), headers: { location: this.add(exploration, taken, origin) } };
  }
}

const plain = (status: number, body: string): HttpResponse => ({ status, type: 'text/plain', body: `${body}\n` });
const json = (value: object): HttpResponse => ({
  status: 200,
  type: 'application/json',
  body: `${JSON.stringify(value, null, 2)}\n`,
});
const notAllowed = (allow: string): HttpResponse => ({ ...plain(405, `use ${allow}`), headers: { allow } });

const problemText = (problems: readonly InputProblem[]): string =>
  problems
    .slice(0, 20)
    .map(({ pointer, reason, remedy }) => `${pointer === '' ? 'The file' : pointer}: ${reason}\n  ${remedy}`)
    .join('\n');

const fileNameOf = ({ id }: SavedPath): string => `${id}.json`;

/** A failure file never loads a user's draft by itself, so the command names that file. */
const replayCommandOf = (saved: SavedPath): string =>
  `finality replay ./${fileNameOf(saved)}${isDraftFile(saved.draft) ? ` --draft ${shellWordOfDraftName(saved.draft)}` : ''}`;

function failureFile(exploration: Exploration, taken: readonly number[]): HttpResponse {
  const saved = exploration.failureFileAfter(taken);
  if (saved === undefined) return plain(409, 'these steps violate nothing that the draft claims');
  return { ...json(saved), headers: { 'content-disposition': `attachment; filename="${fileNameOf(saved)}"` } };
}

/** Parses a list such as `0.3.12`. An empty text is an empty list. */
function numbersIn(text: string): readonly number[] | undefined {
  if (text === '') return [];
  return /^\d{1,5}(\.\d{1,5})*$/.test(text) ? text.split('.').map(Number) : undefined;
}

async function bodyOf(request: IncomingMessage): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request) {
    length += (chunk as Buffer).length;
    if (length > MOST_BODY_BYTES) return undefined;
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}

async function fileIn(bytes: Buffer, type: string): Promise<Uint8Array | undefined> {
  try {
    const form = await new Response(new Uint8Array(bytes), { headers: { 'content-type': type } }).formData();
    const file = form.get('failure');
    return file === null || typeof file === 'string' ? undefined : new Uint8Array(await file.arrayBuffer());
  } catch {
    return undefined;
  }
}
