/**
 * Reads a HAR 1.2 file, which is a browser's recording of its requests, for `source.ts`. It keeps the exchanges with the application itself, and leaves out
 * other hosts, static assets and analytics. Notes for the draft's `guessed` say what was left out.
 */
import type { IncomingHttpHeaders } from 'node:http';
import * as z from 'zod';
import { isObject, parseUntrustedJson } from '../../../conformance/io/values.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { urlEncodedFormOf } from '../drivers/client.ts';
import { type RecordedExchange, type Recording, shortListOf } from './exchange.ts';

/** Recorders leave out much that the format demands, so only a request's method and URL are needed. An entry without a response counts as a success. */
const text = z.string().catch('');
const scalar = z.union([z.number().transform(String), z.boolean().transform(String), text]);
/** Some recorders write headers as one object, in which a repeated header has a list. */
const asList = (all: unknown): unknown =>
  isObject(all) && !Array.isArray(all)
    ? Object.entries(all).flatMap(([name, values]) => [values].flat().map((value) => ({ name, value })))
    : all;
const pairs = z.preprocess(asList, z.array(z.object({ name: text, value: scalar }))).catch([]);
/** Some recorders have parsed the `text` of a body, and some write a text in place of the whole body. */
const payload = z
  .preprocess(
    (body) => (typeof body === 'string' ? { text: body } : body),
    z.object({
      mimeType: text,
      text: z.unknown().optional(),
      encoding: text,
      params: pairs,
      size: z.number().catch(0),
      _file: text,
    }),
  )
  .optional()
  .catch(undefined);
type Payload = z.infer<typeof payload>;
const status = z.preprocess((each) => Number(each ?? 200), z.number()).catch(200);

const entrySchema = z.object({
  startedDateTime: text.transform(Date.parse),
  request: z.object({ method: z.string(), url: z.url({ protocol: /^https?$/ }), headers: pairs, postData: payload }),
  response: z
    .object({ status, headers: pairs, content: payload })
    .catch({ status: 200, headers: [], content: undefined }),
});
type Entry = z.infer<typeof entrySchema>;

const ASSET_TYPE = /^(image|font|audio|video)\/|css|script|wasm|manifest/;
const ASSET_PATH = /\.([cm]?js|css|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|ttf)$/i;
const BEACON = /\/(analytics|beacon|collect|insights|metrics|rum|socket\.io|sockjs|telemetry|track)\b/i;

const urlOf = ({ request }: Entry): URL => new URL(request.url);
const isWrite = ({ request }: Entry): boolean => !/^(GET|HEAD|OPTIONS)$/i.test(request.method);
const siteOf = (entry: Entry): string => urlOf(entry).hostname.split('.').slice(-2).join('.');

const isAsset = (entry: Entry): boolean =>
  BEACON.test(urlOf(entry).pathname) ||
  !/^(GET|POST|PUT|PATCH|DELETE)$/i.test(entry.request.method) ||
  (!isWrite(entry) &&
    (ASSET_PATH.test(urlOf(entry).pathname) || ASSET_TYPE.test(entry.response.content?.mimeType ?? '')));

/** Returns the host that got the most writes. If a page was loaded, the hosts of the first page's site are preferred. */
function hostOf(entries: readonly Entry[]): string | undefined {
  const page = entries.find(({ response }) => response.content?.mimeType.includes('html'));
  const writes = entries.filter((entry) => isWrite(entry) && !isAsset(entry));
  const own = writes.filter((entry) => page !== undefined && siteOf(entry) === siteOf(page));
  const counts = new Map<string, number>();
  for (const { host } of (own.length > 0 ? own : writes).map(urlOf)) counts.set(host, (counts.get(host) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}

function headersOf(all: Entry['request']['headers']): IncomingHttpHeaders {
  const named = all.map(({ name, value }) => [name.toLowerCase(), value] as const);
  const cookies = named.flatMap(([name, value]) => (name === 'set-cookie' ? value.split('\n') : []));
  return { ...Object.fromEntries(named), 'set-cookie': cookies.length > 0 ? cookies : undefined };
}

function textOf(part: Payload): string {
  if (part === undefined) return '';
  const { mimeType, encoding, params } = part;
  const body = part.text ?? '';
  if (body === '') return String(new URLSearchParams(params.map(({ name, value }): [string, string] => [name, value])));
  if (typeof body === 'string') return encoding === 'base64' ? Buffer.from(body, 'base64').toString() : body;
  return mimeType.includes('urlencoded') ? String(urlEncodedFormOf(body)) : JSON.stringify(body);
}

/** Whether there was a body, and the recorder has left it out or has put it into another file. */
const isMissing = (part: Payload): boolean =>
  part !== undefined && (part.size > 0 || part._file !== '') && textOf(part) === '';

function missingBodiesNote(entries: readonly Entry[]): readonly string[] {
  const lacking = entries.filter(
    (entry) => isWrite(entry) && [entry.request.postData, entry.response.content].some(isMissing),
  );
  if (lacking.length === 0) return [];
  return [
    `the file lacks bodies of ${lacking.length} of its writes, so ids and values in them were not read: record it again, with the content embedded`,
  ];
}

function exchangeOf(entry: Entry): RecordedExchange {
  const [{ request, response }, { host, pathname, search }] = [entry, urlOf(entry)];
  const headers = { 'content-type': request.postData?.mimeType, ...headersOf(request.headers), host };
  const [body, text] = [Buffer.from(textOf(request.postData)), textOf(response.content)];
  return {
    request: { method: request.method.toUpperCase(), url: `${pathname}${search}`, headers, body },
    answer: {
      status: response.status < 200 ? null : response.status,
      headers: headersOf(response.headers),
      text,
      json: parseUntrustedJson(text),
    },
  };
}

export function harRecording(all: readonly unknown[], wanted: string | undefined): Parsed<Recording> {
  const entries = all.flatMap((entry) => entrySchema.safeParse(entry).data ?? []);
  /** The format leaves the sorting to the reader. */
  if (entries.every(({ startedDateTime }) => Number.isFinite(startedDateTime)))
    entries.sort((a, b) => a.startedDateTime - b.startedDateTime);
  const host = wanted ?? hostOf(entries);
  const others = entries.map((entry) => urlOf(entry).host).filter((each) => each !== host);
  const own = entries.filter((entry) => urlOf(entry).host === host);
  const exchanges = own.filter((entry) => !isAsset(entry));
  if (!exchanges.some(isWrite))
    return refused(
      '',
      `None of its ${all.length} entries is a request that writes${wanted === undefined ? '' : ` to ${wanted}`}.`,
      `Record a whole order, from the login to the payment.${others.length === 0 ? '' : ` Its hosts: ${shortListOf(others)}.`}`,
    );
  const odd = own.filter(({ request }) => !/^(GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE)$/i.test(request.method));
  const notes: readonly (readonly [number, string])[] = [
    [others.length, `requests to other hosts than ${host} (--host names another): ${shortListOf(others)}`],
    [own.length - exchanges.length - odd.length, 'static assets, preflights and beacons'],
    [odd.length, 'requests whose method is damaged, or none of GET, POST, PUT, PATCH and DELETE'],
    [all.length - entries.length, 'entries that are no HTTP requests'],
  ];
  return parsed({
    exchanges: exchanges.map(exchangeOf),
    mayBePersonal: true,
    notes: [
      ...missingBodiesNote(exchanges),
      ...notes.flatMap(([count, what]) => (count === 0 ? [] : `left out (${count}): ${what}`)),
    ],
  });
}
