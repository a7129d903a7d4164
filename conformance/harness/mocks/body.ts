/**
 * Parses the body of a request to a mock into fields, whatever its format: JSON, a form, multipart or XML, each possibly compressed. `request.ts` calls
 * `bodyOf`. It never throws: a body that cannot be parsed has no fields, and `whyUnparsed` says why.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { bundledLibrary } from '../../io/libraries/bundled.ts';
import { isObject, parseUntrustedJson, withField } from '../../io/values.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Body {
  /** The body as text, after decompression. */
  readonly text: string;
  readonly fields: Fields;
  /** Why the body could not be parsed, as a clause such as "cannot be read as XML". */
  readonly whyUnparsed?: string;
}

const MAX_FIELDS = 1_000;
const MAX_DEPTH = 16;
const LIMIT = { maxOutputLength: 64 * 2 ** 20 };

/** `metadata[order]` is the field `metadata.order`. A name that ends in `[]` or comes more than once is a list. */
function namedFields(all: readonly (readonly [name: string, value: string])[]): Fields {
  const pairs = all.slice(0, MAX_FIELDS);
  return pairs.reduce<unknown>((fields, pair) => {
    const [name, value] = pair;
    const alike = pairs.filter(([other]) => other === name);
    const index = name.endsWith('[]') || alike.length > 1 ? [String(alike.indexOf(pair))] : [];
    const path = [...name.replace(/\[\]$|\]/g, '').split('['), ...index];
    return withField(fields, path.slice(0, MAX_DEPTH), value);
  }, {}) as Fields;
}

export const formFields = (text: string): Fields => namedFields([...new URLSearchParams(text)]);

function partFields(text: string, boundary: string): Fields {
  const parts = text.split(`--${boundary}`).flatMap((part) => {
    const end = part.indexOf('\r\n\r\n');
    const name = /[; ]name=(?:"([^"]*)"|([^;\s]+))/i
      .exec(part.slice(0, Math.max(end, 0)))
      ?.slice(1)
      .join('');
    return name === undefined ? [] : [[name, part.slice(end + 4, -2)] as const];
  });
  return namedFields(parts);
}

/** `<sale><amount>9</amount></sale>` has the field `sale.amount`. Attributes, empty elements and prefixes are left out. */
function xmlBody(text: string): Body {
  const { XMLParser } = bundledLibrary('fast-xml-parser');
  const parser = new XMLParser({ parseTagValue: false, htmlEntities: true, removeNSPrefix: true, ignorePiTags: true });
  try {
    return {
      text,
      fields: JSON.parse(JSON.stringify(parser.parse(text), (_, each) => (each === '' ? undefined : each))),
    };
  } catch {
    return { text, fields: {}, whyUnparsed: 'cannot be read as XML' };
  }
}

/** Decompresses a body. Returns undefined if the body is damaged or too large, or if the encoding is unknown. */
function unpacked(bytes: Buffer, encoding: string): Buffer | undefined {
  try {
    if (/^(x-)?gzip$|^deflate$/.test(encoding)) return unzipSync(bytes, LIMIT);
    if (encoding === 'br') return brotliDecompressSync(bytes, LIMIT);
    return encoding === 'identity' ? bytes : undefined;
  } catch {
    return undefined;
  }
}

export function bodyOf(headers: IncomingHttpHeaders, bytes: Buffer): Body {
  const encoding = headers['content-encoding']?.toLowerCase() ?? 'identity';
  const text = unpacked(bytes, encoding)
    ?.toString()
    .replace(/^\uFEFF/, '');
  if (text === undefined)
    return { text: bytes.toString(), fields: {}, whyUnparsed: `cannot be unpacked as ${encoding}` };
  if (text === '') return { text, fields: {} };
  const json = parseUntrustedJson(text);
  if (isObject(json)) return { text, fields: json };
  const boundary = /^multipart\/.*boundary="?([^";]+)/i.exec(headers['content-type'] ?? '')?.[1];
  if (boundary !== undefined) return { text, fields: partFields(text, boundary) };
  if (text.trimStart().startsWith('<')) return xmlBody(text);
  if (/^[^\s=&]+=/.test(text)) return { text, fields: formFields(text) };
  return { text, fields: {}, whyUnparsed: 'is neither JSON, a form, multipart nor XML' };
}
