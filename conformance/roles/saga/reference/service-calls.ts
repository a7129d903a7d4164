/** Calls of an orchestrator to the services of a saga. They end when the orchestrator does. */

/** `nothing`: no answer came, so it is unknown whether it happened. */
export type Heard =
  | { readonly kind: 'done'; readonly id: string }
  | { readonly kind: 'refused' | 'not now' | 'nothing' };

/** `unsure`: ask again; `none`: this service can never say. */
export type Found =
  | { readonly kind: 'stands'; readonly id: string }
  | { readonly kind: 'reversed' | 'never' | 'not yet' | 'unsure' | 'none' };

type Body = Readonly<Record<string, unknown>>;

export class ServiceCalls {
  private readonly url: string;
  private readonly signal: AbortSignal;

  constructor(url: string, signal: AbortSignal) {
    this.url = url;
    this.signal = signal;
  }

  do(step: string, key: string): Promise<Heard> {
    return this.post(step, key, {});
  }

  undo(step: string, key: string, id: string | undefined): Promise<Heard> {
    return this.post(`${step}/inverse`, key, id === undefined ? {} : { id });
  }

  async find(step: string): Promise<Found> {
    const answer = await this.ask(step, {});
    if (answer === undefined) return { kind: 'unsure' };
    const { status, body } = answer;
    if (status === 200)
      return body.state === 'reversed' ? { kind: 'reversed' } : { kind: 'stands', id: String(body.id) };
    if (status === 404) return { kind: body.final === true ? 'never' : 'not yet' };
    return { kind: status === 501 ? 'none' : 'unsure' };
  }

  private async post(path: string, key: string, body: object): Promise<Heard> {
    const answer = await this.ask(path, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': key },
      body: JSON.stringify(body),
    });
    if (answer === undefined) return { kind: 'nothing' };
    if (answer.status === 200) return { kind: 'done', id: String(answer.body.id) };
    return { kind: answer.status === 503 ? 'not now' : 'refused' };
  }

  private async ask(path: string, request: RequestInit) {
    try {
      const response = await fetch(`${this.url}/${encodeURI(path)}`, { ...request, signal: this.signal });
      return { status: response.status, body: (await response.json()) as Body };
    } catch (error) {
      this.signal.throwIfAborted();
      if (error instanceof Error) return undefined;
      throw error;
    }
  }
}
