/** Traces and journals as streams: from a file or standard input, plain or gzip, and only as far as the heap allows. */
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { isError } from '../../conformance/io/realms.ts';
import { damagedGzip, isGzip } from '../../model/files/encoding.ts';
import { LIMITS, type Parsed, parsed, refused } from '../../model/input.ts';
import { fileErrorText, STDIN } from '../files.ts';
import { HeapGuard } from './heap-guard.ts';

/** A path, `-`, or the chunks themselves. */
export type ByteSource = string | Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;

/** Each chunk costs a turn of the event loop and a look at the heap. */
const CHUNK_BYTES = 256 * 1024;

async function* bytesOf(input: ByteSource): AsyncGenerator<Uint8Array> {
  const source =
    typeof input !== 'string'
      ? input
      : input === STDIN
        ? process.stdin
        : createReadStream(input, { highWaterMark: CHUNK_BYTES });
  for await (const chunk of source) yield typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
}

/** Stops at the first chunk that `write` refuses. */
export async function streamInto(
  input: ByteSource,
  write: (chunk: Uint8Array) => Parsed<null>,
  heap = new HeapGuard(),
): Promise<Parsed<null>> {
  const source = bytesOf(input);
  const size = { packed: 0, unpacked: 0 };
  try {
    for await (const chunk of unpacked(source, size)) {
      size.unpacked += chunk.length;
      if (size.unpacked > Math.max(LIMITS.documentBytes, LIMITS.gzipRatio * size.packed)) {
        const reason = `The gzip data unpacks to more than ${LIMITS.gzipRatio} times its size, which is the limit.`;
        return refused('', reason, 'Unpack it yourself if you trust it.');
      }
      const written = write(chunk);
      const room = written.ok ? heap.check() : written;
      if (!room.ok) return room;
    }
    return parsed(null);
  } catch (error) {
    if (!isError(error)) throw error;
    if ('syscall' in error) return refused('', fileErrorText(error), 'check the path and its permissions');
    if ('code' in error && String(error.code).startsWith('Z_')) return damagedGzip(error);
    throw error;
  } finally {
    /** Not awaited: a pipe that is being read would hold it up until more comes. */
    void source.return(undefined).catch(() => {});
  }
}

async function* unpacked(source: AsyncIterable<Uint8Array>, size: { packed: number }): AsyncGenerator<Uint8Array> {
  const chunks = source[Symbol.asyncIterator]();
  let head: Uint8Array = new Uint8Array(0);
  while (head.length < 2) {
    const next = await chunks.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* all(): AsyncGenerator<Uint8Array> {
    for (let next: IteratorResult<Uint8Array> = { value: head }; next.done !== true; next = await chunks.next()) {
      size.packed += next.value.length;
      yield next.value;
    }
  }
  /** An error of the source ends the gunzip stream, and is thrown where that is read. */
  yield* isGzip(head) ? pipeline(all(), createGunzip({ chunkSize: 64 * 1024 }), () => {}) : all();
}
