/**
 * Notices a response that links to the service's own address, such as `{ "next": "http://localhost:3000/charges?page=2" }`. Hooks that
 * follow such a link bypass the relay, so that request meets no fault. The report then says so under `Not tested`.
 */
import type { IncomingMessage } from 'node:http';
import { brotliDecompressSync, constants, unzipSync } from 'node:zlib';
import { escapedForRegExp } from './url-secrets.ts';

/** So much of each body is searched. */
const SEARCHED_BYTES = 2 ** 18;
const NAMES_OF_LOOPBACK = ['localhost', '127.0.0.1', '[::1]', '0.0.0.0'];

/** Returns the body as a string, and unpacks it if it is compressed. The bytes may be only the beginning of the body. */
function decoded(bytes: Buffer, encoding: string | undefined): string {
  const maxOutputLength = 64 * SEARCHED_BYTES;
  try {
    if (encoding === undefined) return bytes.toString('latin1');
    const plain =
      encoding === 'br'
        ? brotliDecompressSync(bytes, { finishFlush: constants.BROTLI_OPERATION_FLUSH, maxOutputLength })
        : unzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength });
    return plain.toString('latin1');
  } catch {
    return bytes.toString('latin1');
  }
}

export class BypassLinkWatch {
  /** True once any response has had such a link. */
  wasSeen = false;
  private readonly link: RegExp;

  constructor({ hostname, port }: URL) {
    const names = NAMES_OF_LOOPBACK.includes(hostname) ? NAMES_OF_LOOPBACK : [hostname];
    const ofPort = port === '' ? '(:80|:443)?' : `:${port}`;
    /** Matches `//HOST:PORT`, also as JSON writes it, with a backslash before each slash. */
    this.link = new RegExp(`/\\\\?/(${names.map(escapedForRegExp).join('|')})${ofPort}(?![\\w.:-])`, 'i');
  }

  /** Searches one response. Call this when its body begins to flow. `fields` are the values of its header, as the hooks get them. */
  watch(response: IncomingMessage, fields: readonly string[]): void {
    this.wasSeen ||= fields.some((value) => this.link.test(value));
    if (this.wasSeen) return;
    const parts: Buffer[] = [];
    let length = 0;
    const keep = (part: Buffer): void => {
      parts.push(part);
      length += part.length;
      if (length > SEARCHED_BYTES) search();
    };
    const search = (): void => {
      response.off('data', keep).off('close', search);
      this.wasSeen ||= this.link.test(decoded(Buffer.concat(parts.splice(0)), response.headers['content-encoding']));
    };
    response.on('data', keep).on('close', search);
  }
}
