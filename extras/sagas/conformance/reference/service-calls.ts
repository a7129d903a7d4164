/**
 * The HTTP client of the reference orchestrator. It POSTs a step or its inverse, GETs a step's status, and classifies each response. Once `signal` is
 * aborted, every call throws.
 */

import { type Agent, request } from 'node:http';

/**
 * The result of a POST. `not now` means that nothing has happened. `nothing` means that the outcome is unknown: no response came, or one that settles
 * nothing.
 */
export type PostResult =
  { readonly kind: 'done'; readonly id: string } | { readonly kind: 'refused' | 'not now' | 'nothing' };

/**
 * The result of a GET. `stands` is an applied effect, `never` a final "not found", and `not yet` a provisional one. `unsure` means to ask again, and
 * `none` that this service cannot say.
 */
export type StatusResult =
  | { readonly kind: 'stands'; readonly id: string }
  | { readonly kind: 'reversed' | 'never' | 'not yet' | 'unsure' | 'none' };

type Body = Readonly<Record<string, unknown>>;

export class ServiceCalls {
  private readonly url: string;
  private readonly signal: AbortSignal;

  private readonly agent: Agent;
  /** The pause that the last response has asked for. */
  retryAfterMs = 0;

  constructor(url: string, signal: AbortSignal, agent: Agent) {
    this.agent = agent;
    this.url = url;
    this.signal = signal;
  }

  do(step: string, key: string): Promise<PostResult> {
    return this.post(encodeURIComponent(step), key, {});
  }

  undo(step: string, key: string, id: string | undefined): Promise<PostResult> {
    return this.post(`${encodeURIComponent(step)}/inverse`, key, id === undefined ? {} : { id });
  }

  async find(step: string): Promise<StatusResult> {
    const answer = await this.ask(encodeURIComponent(step));
    if (answer === undefined) return { kind: 'unsure' };
    const { status, body } = answer;
    if (status === 200)
      return body.state === 'reversed' ? { kind: 'reversed' } : { kind: 'stands', id: String(body.id) };
    if (status === 404) return { kind: body.final === true ? 'never' : 'not yet' };
    return { kind: status === 501 ? 'none' : 'unsure' };
  }

  private async post(path: string, key: string, sent: object): Promise<PostResult> {
    const { status, body } = (await this.ask(path, key, sent)) ?? {};
    if (status === 200) return { kind: 'done', id: String(body?.id) };
    if (status === 503 || status === 429) return { kind: 'not now' };
    return { kind: status === 409 && body?.code !== 'key_in_use' ? 'refused' : 'nothing' };
  }

  /** Sends a POST if there is a key, and else a GET. Returns undefined if no complete response came. */
  async ask(path: string, key?: string, sent?: object): Promise<{ status: number; body: Body } | undefined> {
    this.signal.throwIfAborted();
    this.retryAfterMs = 0;
    const post = key === undefined ? {} : { method: 'POST', headers: { 'idempotency-key': key } };
    const answer = await new Promise<{ status: number; text: string } | undefined>((resolve) => {
      const call = request(`${this.url}/${path}`, { agent: this.agent, ...post }, (response) => {
        let text = '';
        this.retryAfterMs = Number(response.headers['retry-after'] ?? 0) * 1_000;
        response.setEncoding('utf8').on('data', (part) => {
          text += part;
        });
        response
          .on('error', () => resolve(undefined))
          .on('end', () => resolve({ status: response.statusCode ?? 0, text }));
      });
      call.on('error', () => resolve(undefined)).end(sent && JSON.stringify(sent));
    });
    this.signal.throwIfAborted();
    return answer && { status: answer.status, body: answer.status < 500 ? (JSON.parse(answer.text) as Body) : {} };
  }
}
