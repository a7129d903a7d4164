/** The services of all sagas of a trial, over HTTP on a loopback port. */
import type { IncomingMessage } from 'node:http';
import { type Answered, OutlivingServer } from '../../process/wire/outliving-server.ts';
import type { Served, Services } from './services.ts';

/** A call that the contract does not have gets an answer that says so. */
const unusable = (error: string): Served => ({ status: 400, body: { error } });
const KEY = /^[\x20-\x7e]{1,255}$/;

export class ServicesServer extends OutlivingServer {
  private readonly services: (saga: string) => Services | undefined;

  constructor(services: (saga: string) => Services | undefined) {
    super();
    this.services = services;
  }

  urlOf(saga: string): string {
    return `${this.base}/${encodeURIComponent(saga)}`;
  }

  protected async answer(request: IncomingMessage, body: string | undefined): Promise<Answered> {
    const served = body === undefined ? null : await this.serve(request, body);
    if (served === null) return null;
    return (response) => {
      response.once('finish', () => served.sent?.());
      response.writeHead(served.status, { 'content-type': 'application/json' });
      response.end(JSON.stringify(served.body));
    };
  }

  private async serve({ method = 'GET', url = '/', headers }: IncomingMessage, body: string): Promise<Served> {
    const [, saga = '', name = '', inverse, ...more] = new URL(url, this.base).pathname.split('/').map(decoded);
    const services = this.services(saga);
    const step = services?.stepNamed(name);
    const isInverse = inverse === 'inverse';
    if (services === undefined) return unusable(`there is no saga at ${url}`);
    const refuse = (why: string) => {
      services.find('CONTRACT-SERVICES', `${method} ${url}: ${why}`);
      return unusable(why);
    };
    if (step === undefined || more.length > 0 || (inverse !== undefined && !isInverse))
      return refuse('the workflow has no such step');
    if (method === 'GET' && !isInverse) return services.read(step);
    if (method !== 'POST') return refuse('only GET and POST are served');
    const { 'idempotency-key': given = `(no key, call ${services.calls + 1})` } = headers;
    if (typeof given !== 'string' || !KEY.test(given))
      return refuse('an Idempotency-Key is 1 to 255 printable ASCII characters');
    await services.look(step.step, given);
    return isInverse ? services.undo(step, given, idIn(body)) : services.do(step, given);
  }
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function idIn(body: string): string | undefined {
  try {
    const { id } = Object(JSON.parse(body)) as Readonly<Record<string, unknown>>;
    return typeof id === 'string' ? id : undefined;
  } catch {
    return undefined;
  }
}
