/**
 * What a saga does outside the engine. The engine runs each of these functions at least once and keeps its result: if the
 * process dies before the result is kept, the function runs again. YOURS: the clients of your providers.
 */

export interface Call {
  readonly url: string;
  readonly key: string;
  readonly body?: object;
  /** The engine may run this step again long after it was due: then the deadline is over, or the key forgotten. */
  readonly notAfter: number;
  /** From `note`: it tells the first run of this step from a run after a crash. */
  readonly ticket?: string;
  /** The service remembers the key. */
  readonly isRepeatable: boolean;
}

export type Sent =
  | { readonly is: 'done'; readonly id: string }
  /** For good. */
  | { readonly is: 'refused' }
  | { readonly is: 'not now'; readonly waitMs?: number }
  /** No reply, a 500, 502 or 504, or a key in use: it may have happened. */
  | { readonly is: 'unknown'; readonly waitMs?: number };

export type State =
  | { readonly is: 'committed'; readonly id: string }
  | { readonly is: 'reversed' | 'absent' }
  /** No answer, or none that is final. */
  | { readonly is: 'unknown'; readonly waitMs?: number };

const retryAfter = ({ headers }: Response) => ({ waitMs: Number(headers.get('retry-after')) * 1000 });

/** Tickets that this process has given out and not used. They are in memory on purpose: a crash must lose them. */
const unused = new Set<string>();

export async function send({ url, key, body = {}, notAfter, ticket, isRepeatable }: Call): Promise<Sent> {
  /** The call may have been sent before a crash. Then "not now" says nothing about that first time. */
  const mayBeSent = ticket !== undefined && !unused.delete(ticket);
  if ((mayBeSent && !isRepeatable) || Date.now() > notAfter) return { is: 'unknown' };
  try {
    const response = await post(url, key, body);
    if (response.status === 503 || response.status === 429)
      return { is: mayBeSent ? 'unknown' : 'not now', ...retryAfter(response) };
    const { id = '', code } = (await response.json()) as { readonly id?: string; readonly code?: string };
    if (response.status === 409 && code !== 'key_in_use') return { is: 'refused' };
    return response.ok ? { is: 'done', id } : { is: 'unknown' };
  } catch {
    return { is: 'unknown' };
  }
}

export async function read(url: string): Promise<State> {
  try {
    const response = await fetch(url);
    const body = (await response.json()) as { readonly state?: string; readonly id?: string; readonly final?: boolean };
    if (body.state === 'committed') return { is: 'committed', id: body.id ?? '' };
    if (body.state === 'reversed') return { is: 'reversed' };
    return response.status === 404 && body.final === true
      ? { is: 'absent' }
      : { is: 'unknown', ...retryAfter(response) };
  } catch {
    return { is: 'unknown' };
  }
}

/** The time, and if asked for, a ticket that lets this process send one call. */
export async function note(withTicket = false): Promise<{ readonly at: number; readonly ticket?: string }> {
  if (!withTicket) return { at: Date.now() };
  const ticket = crypto.randomUUID();
  unused.add(ticket);
  return { at: Date.now(), ticket };
}

/** As one writes it at first: whatever is not a success is an error, and the engine tries again. */
export async function call(url: string, key: string, body: object = {}): Promise<object> {
  const response = await post(url, key, body);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return (await response.json()) as object;
}

const post = (url: string, key: string, body: object): Promise<Response> =>
  fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': key },
    body: JSON.stringify(body),
  });
