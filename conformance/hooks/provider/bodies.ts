/**
 * Reads the body of an HTTP message for the relay to the vendor's service, either as a whole or only its beginning, so that a stream can be passed on as it
 * comes. What is not read stays in the message, which is left paused.
 */
import type { IncomingMessage } from 'node:http';
import { MAX_BODY_BYTES, tooLarge } from '../../harness/mocks/forwarding.ts';
import { setStallTolerantTimeout } from '../../io/clock.ts';

const BEGINNING_BYTES = 2 ** 20;

/** Reads until the end, until more than `bytes` have come, or for `ms`. Resolves with undefined if the message is cut off before that. */
function read(message: IncomingMessage, bytes: number, ms?: number): Promise<Buffer | undefined> {
  if (message.readableEnded) return Promise.resolve(Buffer.alloc(0));
  if (message.destroyed) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const parts: Buffer[] = [];
    let length = 0;
    function stop(): void {
      cancel?.();
      message.off('data', keep).off('end', stop).off('close', stop).pause();
      const isCutOff = message.destroyed && !message.readableEnded;
      resolve(isCutOff ? undefined : Buffer.concat(parts));
    }
    function keep(part: Buffer): void {
      parts.push(part);
      length += part.length;
      if (length > bytes) stop();
    }
    const cancel = ms === undefined ? undefined : setStallTolerantTimeout(ms, stop);
    message.on('data', keep).on('end', stop).on('close', stop).resume();
  });
}

/** Returns the whole of a usual body, and the first part of a large or slow one. `readableEnded` of the message tells which it was. */
export const readBeginningOfBody = (message: IncomingMessage, ms: number): Promise<Buffer | undefined> =>
  read(message, BEGINNING_BYTES, ms);

/** Throws if the body is too large. `why` completes "a body that", and `beginning` is what was read before. */
export async function wholeBodyOf(
  request: IncomingMessage,
  why: string,
  beginning: Buffer = Buffer.alloc(0),
): Promise<Buffer | undefined> {
  const rest = await read(request, MAX_BODY_BYTES - beginning.length);
  if (rest === undefined) return undefined;
  if (!request.readableEnded) throw tooLarge('a request of the hooks', why);
  return Buffer.concat([beginning, rest]);
}
