/**
 * Parses and builds the NATS protocol for the relay and for the harness's own connection. The protocol consists of lines, of which some announce a
 * payload: `PUB orders 5` is followed by five bytes and a line end.
 */
import type { Socket } from 'node:net';
import { onMessages } from '../../../conformance/harness/stores/relay.ts';

/** One line, with its headers and payload if it has any. */
export interface NatsOperation {
  /** In capitals. HPUB and HMSG, which have headers, are given as PUB and MSG. */
  readonly name: string;
  /** The rest of the line. */
  readonly words: readonly string[];
  /** Where a response to a PUB or a MSG should go. */
  readonly replyTo: string | undefined;
  readonly headers: string;
  readonly payload: Buffer;
  readonly bytes: Buffer;
}

const LINE_END = '\r\n';
const WITH_PAYLOAD = /^H?(PUB|MSG)$/;

function firstLineOf(bytes: Buffer): { name: string; words: string[]; size: number } | undefined {
  const size = bytes.indexOf('\n') + 1;
  if (size === 0) return undefined;
  const line = bytes.toString('utf8', 0, size).trim();
  const [name = '', ...words] = line.split(/[ \t]+/);
  return { name: name.toUpperCase(), words, size };
}

/** A line with a wrong size stands alone, so that the server gets it and reports the error. */
function sizeOfOperation(bytes: Buffer): number | undefined {
  const line = firstLineOf(bytes);
  if (line === undefined) return undefined;
  const announced = line.words.at(-1) ?? '';
  const hasPayload = WITH_PAYLOAD.test(line.name) && /^\d{1,9}$/.test(announced);
  return hasPayload ? line.size + Number(announced) + LINE_END.length : line.size;
}

function operationIn(bytes: Buffer): NatsOperation {
  const { name = '', words = [], size = 0 } = firstLineOf(bytes) ?? {};
  if (!WITH_PAYLOAD.test(name))
    return { name, words, replyTo: undefined, headers: '', payload: Buffer.alloc(0), bytes };
  const hasHeaders = name.startsWith('H');
  /** The subject comes first, and in a MSG the id of the subscription. The sizes come last. */
  const [replyTo] = words.slice(name.endsWith('MSG') ? 2 : 1, hasHeaders ? -2 : -1);
  const payloadAt = size + (hasHeaders ? Number(words.at(-2)) : 0);
  const headers = bytes.toString('utf8', size, payloadAt);
  const payload = bytes.subarray(payloadAt, -LINE_END.length);
  return { name: hasHeaders ? name.slice(1) : name, words, replyTo, headers, payload, bytes };
}

export function onOperations(socket: Socket, take: (operation: NatsOperation) => void): void {
  onMessages(socket, sizeOfOperation, (bytes) => take(operationIn(bytes)));
}

export const lineOf = (...words: readonly string[]): Buffer => Buffer.from(`${words.join(' ')}${LINE_END}`);

/** `subjects` are the subject, and perhaps one for the response. */
export const publicationOf = (subjects: readonly string[], payload: string): Buffer =>
  Buffer.concat([lineOf('PUB', ...subjects, String(Buffer.byteLength(payload))), lineOf(payload)]);
