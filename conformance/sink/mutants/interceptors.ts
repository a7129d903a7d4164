/**
 * Helpers with which several mutants intercept the reference sink: its calls, its responses, its writes and its messages. A mutant calls them once at each
 * start of the sink. `messages.receive` serves a commit or an abort, and calls `advance` for a known child. `journal.rows.encode` turns a value into the row
 * that is stored.
 */

import { type Mutants, wrap } from '../../harness/mutant.ts';
import { Refusal } from '../../harness/process/targets/in-process.ts';
import { isObject } from '../../io/values.ts';
import type { Register } from '../../kit/contract/decision-log.ts';
import { isDefinite } from '../../kit/contract/errors.ts';
import type { Capabilities } from '../../kit/contract/sink-methods.ts';
import { methodNotFoundError, type StateResponse } from '../../kit/sink/answers.ts';
import type { RequestWithHandle } from '../../kit/sink/handles.ts';
import type { Child, ChildEntry } from '../../kit/sink/journal.ts';
import type { LogValue } from '../../kit/sink/log-client.ts';
import type { ProviderAnswer, ReferenceSink } from '../../kit/sink/reference-sink.ts';
import type { Table } from '../../kit/sink/rows.ts';

export type Sink = ReferenceSink;
export type SinkMutants = Mutants<Sink>;
/** The work that the sink does in place of a method. With undefined or false, the original method runs. */
export type WorkInPlaceOfMethod = Promise<void> | undefined | false;

/** The `WorkInPlaceOfMethod` that does nothing, and so skips the method. */
export const SKIP_METHOD: Promise<void> = Promise.resolve();
/** The result of a reservation that has succeeded. */
export const SUCCESSFUL_RESERVATION = { outcome: 'done', reference: '' } as const;

/** The fields of a request, a response or a stored value. A value that is no object has none. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => (isObject(value) ? value : {});

/** Whether the error leaves open whether the call took effect. */
export const isIndefiniteError = (error: unknown): error is Refusal =>
  error instanceof Refusal && !isDefinite(error.error);

/** True for the read of the log that comes before a promise. The sink names the register by passing the child's whole entry. */
export const isReadBeforePromise = (register: Register): boolean => fieldsOf(register).state === 'RESERVING';

type Params = Readonly<Record<string, unknown>> & { readonly idempotencyKey: string };
type Send = (params: object) => Promise<ProviderAnswer>;

/** Wraps the sink's calls of one method of the log or the provider. `around` gets a function that makes the real call. */
export function wrapOutgoingCall(
  { host }: Sink,
  name: string,
  around: (send: Send, params: Params) => Promise<unknown>,
): void {
  wrap(host, 'call', (call, method, params) =>
    method === name ? around((sent) => call(method, sent) as ReturnType<Send>, params as Params) : call(method, params),
  );
}

/** Replaces an indefinite error of a call with `answer`. */
export function onIndefiniteError(sink: Sink, method: string, answer: ProviderAnswer): void {
  wrapOutgoingCall(sink, method, (send, params) =>
    send(params).catch((why) => (isIndefiniteError(why) ? answer : Promise.reject(why))),
  );
}

type SinkResponse = Partial<StateResponse> & { readonly state?: string };

/** Changes what the sink responds, but not what it does. If `change` returns false, the response stays as it is. */
export function changeResponses(
  sink: Sink,
  change: (answer: SinkResponse, method: string, child: Child) => object | false,
): void {
  wrap(sink, 'handle', async (handle, method, params) => {
    const answer = await handle(method, params);
    return change(answer, method, params as Child) || answer;
  });
}

/** Makes the sink respond "method not found" to this request. */
export function withoutMethod(sink: Sink, name: string): void {
  wrap(sink, 'handle', (handle, method, params) =>
    method === name ? Promise.reject(methodNotFoundError(name)) : handle(method, params),
  );
}

/** Overrides capabilities that the sink declares at `initialize`. */
export function declareCapabilities(sink: Sink, claims: Partial<Capabilities>): void {
  wrap(sink, 'capabilities', (capabilities) => ({ ...capabilities(), ...claims }) as Capabilities);
}

/** Changes each value of a table on its way to the disk. If `change` returns undefined, the row is deleted there. Memory keeps the right value. */
export function changeRowOnSave<V>({ journal }: Sink, table: Table<V>, change: (value: V) => V | undefined): void {
  wrap(journal.rows, 'encode', (encode, rowId, value) => {
    const [tableName] = rowId;
    return encode(rowId, tableName === table.name && value !== undefined ? change(value as V) : value);
  });
}

/** A commit or an abort, with the decision that the message claims. */
export type DecisionMessage = RequestWithHandle & { readonly claimed: 'COMMIT' | 'ABORT' };

/**
 * Returns a function that gives the commit or abort which the sink is serving for a child, if any. To tell the two apart, this marks the params of a
 * commit with the field `claimed`, and removes the field again in `messages.receive`. Params without the mark are those of an abort.
 */
export function currentMessage(sink: Sink): (child: Child) => DecisionMessage | undefined {
  const current = new Map<string, DecisionMessage>();
  wrap(sink, 'handle', (handle, method, params) =>
    handle(method, method === 'sink.commit' && isObject(params) ? { ...params, claimed: 'COMMIT' } : params),
  );
  wrap(sink.messages, 'receive', (receive, marked) => {
    const { claimed = 'ABORT', ...message } = marked as RequestWithHandle & Partial<Pick<DecisionMessage, 'claimed'>>;
    current.set(sink.journal.keyOf(message), { ...message, claimed });
    return receive(message).finally(() => current.delete(sink.journal.keyOf(message)));
  });
  return (child) => current.get(sink.journal.keyOf(child));
}

/** Acts on a commit or abort message for a known child, before the log is read. */
export function onDecisionMessage(
  sink: Sink,
  react: (entry: ChildEntry, message: DecisionMessage) => WorkInPlaceOfMethod,
): void {
  const messageOf = currentMessage(sink);
  wrap(
    sink.messages,
    'advance',
    (advance, entry) => react(entry, messageOf(entry) as DecisionMessage) || advance(entry),
  );
}

/** Acts on a message that claims the decision `claimed`, after the read of the log has given `logValue`. */
export function afterLogRead(
  sink: Sink,
  claimed: DecisionMessage['claimed'],
  logValue: LogValue,
  react: (entry: ChildEntry) => WorkInPlaceOfMethod,
): void {
  const messageOf = currentMessage(sink);
  wrap(sink.decisions, 'obey', (obey, entry, value) => {
    return (value === logValue && messageOf(entry)?.claimed === claimed && react(entry)) || obey(entry, value);
  });
}

/** Posts once more, under a key that the provider has not seen. */
export async function postUnderNewKey({ effects, provider }: Sink, before: ChildEntry): Promise<void> {
  const entry = effects.recordIntent(before);
  await effects.record(entry, await provider.post(entry, `${effects.idempotencyKey(entry)} ${entry.attempts}`));
}

/**
 * Returns a function that tells whether it was first called with this name more than a day ago, even before a restart. It follows the
 * virtual time from the requests: `initialize` has the time as `now`, and `clock.advance` adds `ms`.
 */
export function olderThanADayTracker(sink: Sink): (name: string) => boolean {
  let now = 0;
  wrap(sink, 'handle', (handle, method, params) => {
    const fields = fieldsOf(params);
    now = Number(fields.now ?? now + Number(fields.ms ?? 0));
    return handle(method, params);
  });
  return (name) => {
    const since = Number(sink.host.disk.get(`first ${name}`) ?? now);
    sink.host.disk.set(`first ${name}`, since);
    return now - since > 24 * 3_600_000;
  };
}
