/**
 * The rules that the harness follows wherever it forwards HTTP to a real server. It refuses a body that is too large, and a request with a *live* key or host,
 * which would move real money. It also drops the header fields that concern only one connection.
 */
import { CouldNotRun } from '../../io/could-not-run.ts';
import { isLiveHost, PRESETS } from './presets/index.ts';
import type { RawRequest } from './request.ts';

/** The limit for a body that the harness must keep as a whole. */
export const MAX_BODY_BYTES: number = 64 * 2 ** 20;

/** `body` names the body, and `why` says why the harness keeps that body. */
export const tooLarge = (body: string, why: string): CouldNotRun =>
  new CouldNotRun('limit', `${body} has more than 64 MiB, which is the limit for a body that ${why}`);

export const isLiveKeyIn = (text: string): boolean => Object.values(PRESETS).some(({ liveKey }) => liveKey?.test(text));

export const liveKeyRefused = (): CouldNotRun =>
  new CouldNotRun('target', 'a request carried a live key, and was not forwarded');

/** Throws if the request has a live key, or goes to a live host, of a provider with a preset. */
export function refuseIfLive(upstream: URL, { headers, url }: Pick<RawRequest, 'headers' | 'url'>): void {
  const { authorization = '', host = '' } = headers;
  const basic = Buffer.from(/^basic (.*)/i.exec(authorization)?.[1] ?? '', 'base64').toString();
  if ([authorization, basic, url].some(isLiveKeyIn)) throw liveKeyRefused();
  const live = [upstream.hostname, host].find(isLiveHost);
  if (live !== undefined)
    throw new CouldNotRun('target', `${live} takes only live keys, so the request was not forwarded`);
}

/** The fields of RFC 9110, 7.6.1, those for a proxy, and `Expect`, to which the harness has responded itself. */
const OF_ONE_CONNECTION = /^(connection|keep-alive|proxy-.*|te|transfer-encoding|upgrade|expect)$/i;

/** Whether a field concerns only one connection. `connection` is the field `Connection` of the same message, which may name more. */
export function isHopByHop(name: string, connection = ''): boolean {
  const named = connection.split(',').map((option) => option.trim().toLowerCase());
  return OF_ONE_CONNECTION.test(name) || named.includes(name.toLowerCase());
}

export const noAnswerFrom = ({ origin }: URL, error: Error): CouldNotRun =>
  new CouldNotRun('target', `the upstream ${origin} did not answer: ${error.message}`);
