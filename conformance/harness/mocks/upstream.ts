/** Forwards a request to the upstream: a provider's real test server (sandbox), which takes the place of the mock. */
import { type IncomingMessage, request as plain } from 'node:http';
import { request as secure } from 'node:https';
import type { Socket } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { isHopByHop, MAX_BODY_BYTES, noAnswerFrom, refuseIfLive, tooLarge } from './forwarding.ts';
import type { RawReply, RawRequest } from './request.ts';

/** The ledger must be able to read the whole body, so the body is neither compressed nor followed by trailers. */
const NOT_FORWARDED = /^(host|accept-encoding|trailer)$/;

const forwardable = (headers: RawReply['headers']): RawReply['headers'] =>
  Object.fromEntries(
    Object.entries(headers).filter(([name]) => !NOT_FORWARDED.test(name) && !isHopByHop(name, headers.connection)),
  );

async function replyIn(response: IncomingMessage): Promise<RawReply> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of response as AsyncIterable<Buffer>) {
    length += part.length;
    if (length > MAX_BODY_BYTES) throw tooLarge('a response of the upstream', 'the harness reads');
    parts.push(part);
  }
  return { status: response.statusCode ?? 0, headers: forwardable(response.headers), body: Buffer.concat(parts) };
}

export async function forwardToUpstream(
  upstream: string,
  raw: RawRequest,
  signal: AbortSignal,
  connect?: () => Promise<Socket>,
): Promise<RawReply> {
  const base = new URL(upstream);
  refuseIfLive(base, raw);
  const path = `${base.pathname.replace(/\/$/, '')}${raw.url}`;
  const headers = { ...forwardable(raw.headers), 'content-length': raw.body.length };
  const send = base.protocol === 'https:' ? secure : plain;
  const socket = await connect?.();
  const way = socket === undefined ? { agent: false } : { createConnection: () => socket };
  return new Promise<IncomingMessage>((resolve, reject) => {
    send(base, { method: raw.method, path, headers, ...way, signal }, resolve)
      .on('error', reject)
      .end(raw.body);
  })
    .then(replyIn)
    .catch((error: Error) => {
      throw error instanceof CouldNotRun ? error : noAnswerFrom(base, error);
    });
}
