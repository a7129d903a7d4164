// HTTP and JSON-RPC around an agent.
import { createServer } from 'node:http';
import { MANIFEST, MANIFEST_PATH } from './card.mjs';
import { HttpError, isObject, RpcError, URI } from './wire.mjs';

const MAX_BODY = 8 << 20;

async function bodyOf(request) {
  const chunks = [];
  let size = 0;
  for await (const chunk of request) if ((size += chunk.length) <= MAX_BODY) chunks.push(chunk);
  if (size > MAX_BODY) throw new HttpError(413);
  return Buffer.concat(chunks).toString();
}

async function rpc(agent, text, from) {
  let id = null;
  try {
    let call;
    try { call = JSON.parse(text); } catch { throw new RpcError(-32700, 'Parse error'); }
    if (['string', 'number'].includes(typeof call?.id)) id = call.id;
    if (call?.jsonrpc !== '2.0' || typeof call.method !== 'string') throw new RpcError(-32600, 'Invalid request');
    return { jsonrpc: '2.0', id, result: await agent.dispatch(call.method, isObject(call.params) ? call.params : {}, from) };
  } catch (error) {
    if (error instanceof HttpError) throw error;
    if (error instanceof RpcError) return { jsonrpc: '2.0', id, error: { code: error.code, message: error.message } };
    console.error(error);
    return { jsonrpc: '2.0', id, error: { code: -32603, message: 'Internal error' } };
  }
}

async function route(agent, request, response) {
  const where = `${request.method} ${request.url.split('?')[0]}`;
  const text = await bodyOf(request);
  if (where === 'GET /.well-known/agent-card.json') return agent.card;
  if (where === `GET ${MANIFEST_PATH}`) return MANIFEST;
  if (where !== 'POST /a2a') throw new HttpError(404);
  const caller = agent.authenticate(request.headers.authorization);
  const active = (request.headers[agent.extensionHeader.toLowerCase()] ?? '').split(',').some((uri) => uri.trim() === URI);
  if (active) response.setHeader(agent.extensionHeader, URI);
  return rpc(agent, text, { caller, active });
}

/** The agent is made once the port is held, so that two processes never work on the same data. */
export function serve(port, makeAgent) {
  let agent;
  const server = createServer(async (request, response) => {
    const reply = (status, body, headers) =>
      response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-cache', ...headers }).end(JSON.stringify(body));
    try {
      reply(200, await route(agent, request, response));
    } catch (error) {
      reply(error.status ?? 500, { message: error.message }, error.headers);
    }
  });
  server.keepAliveTimeout = 120_000;
  server.listen(port, '127.0.0.1', () => { agent = makeAgent(`http://127.0.0.1:${port}`); });
}
