/** The fields in the body of a request: JSON, a form, multipart or XML, each possibly compressed. */
import type { IncomingHttpHeaders } from 'node:http';
import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { isObject, jsonIn, withField } from '../../../../io/values.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Body {
  /** Unpacked. */
  readonly text: string;
  readonly fields: Fields;
  /** Why it may have fields that were not found, as a clause. */
  readonly unread?: string;
}

const MAX_FIELDS = 1_000;
const MAX_DEPTH = 16;
const LIMIT = { maxOutputLength: 64 * 2 ** 20 };

type Entry = readonly [path: readonly string[], value: string];

const fieldsFrom = (entries: readonly Entry[]): Fields =>
  entries
    .slice(0, MAX_FIELDS)
    .reduce<unknown>((fields, [path, value]) => withField(fields, path.slice(0, MAX_DEPTH), value), {}) as Fields;

/** `metadata[order]` is the field `metadata.order`, and each `expand[]` is the next item of `expand`. */
function namedFields(pairs: readonly (readonly [name: string, value: string])[]): Fields {
  const counts = new Map<string, number>();
  return fieldsFrom(
    pairs.map(([name, value]) => {
      const index = counts.get(name) ?? 0;
      counts.set(name, index + 1);
      return [name.replace(/\[\]$/, `[${index}]`).replaceAll(']', '').split('['), value];
    }),
  );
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

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** `<sale><amount>9</amount></sale>` has the field `sale.amount`. Attributes and the prefixes of namespaces are left out. */
function xmlFields(text: string): Fields {
  const path: string[] = [];
  const entries: Entry[] = [];
  for (const [, closes, name = '', rest = '', content = ''] of text.matchAll(
    /<(\/?)([\w.:-]+)((?:[\s/][^<>]*)?)>([^<]*)/g,
  )) {
    if (closes === '/') path.pop();
    else if (!rest.endsWith('/')) {
      path.push(name.replace(/.*:/, ''));
      const value = content.trim().replace(/&(amp|lt|gt|quot|apos);/g, (_, entity: string) => ENTITIES[entity] ?? '');
      if (value !== '') entries.push([path.slice(0, MAX_DEPTH), value]);
    }
  }
  return fieldsFrom(entries);
}

/** Undefined if it is damaged, too large, or packed in an unknown way. */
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
  if (text === undefined) return { text: bytes.toString(), fields: {}, unread: `cannot be unpacked as ${encoding}` };
  const json = jsonIn(text);
  if (isObject(json)) return { text, fields: json };
  const boundary = /^multipart\/.*boundary="?([^";]+)/i.exec(headers['content-type'] ?? '')?.[1];
  if (boundary !== undefined) return { text, fields: partFields(text, boundary) };
  if (text.trimStart().startsWith('<')) return { text, fields: xmlFields(text) };
  if (/^[^\s=&]+=/.test(text)) return { text, fields: formFields(text) };
  return { text, fields: {}, ...(text === '' ? {} : { unread: 'is neither JSON, a form, multipart nor XML' }) };
}
