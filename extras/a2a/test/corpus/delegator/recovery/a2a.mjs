// HTTP and the two dialects of A2A. Nothing here throws for a bad answer or repeats a request.
import { randomUUID } from 'node:crypto';
import http from 'node:http';

export const URI = 'urn:composite-finality:a2a-compensation:v1';
export const TASK_NOT_FOUND = -32001;
export const NOT_CANCELABLE = -32002;

const TIMEOUT_MS = 5000;
const MAX_BYTES = 16 << 20;
const OLD_METHODS = { SendMessage: 'message/send', GetTask: 'tasks/get', CancelTask: 'tasks/cancel' };

/** Resolves with `{ status, json }`, `{ timedOut }` or `{}`. Without a pool, the connection serves one request. */
export async function exchange(url, { headers, body, pool }) {
  const secure = /^https:/i.test(url);
  const client = secure ? await import('node:https') : http;
  let timer;
  const answer = new Promise((resolve) => {
    const options = { method: body ? 'POST' : 'GET', headers, agent: (!secure && pool) || false };
    const request = client.request(url, options, async (response) => {
      try {
        const chunks = [];
        let size = 0;
        for await (const chunk of response) {
          if ((size += chunk.length) > MAX_BYTES) throw new Error('answer too large');
          chunks.push(chunk);
        }
        resolve({ status: response.statusCode, json: JSON.parse(Buffer.concat(chunks).toString()) });
      } catch {
        resolve({});
      }
    });
    timer = setTimeout(() => {
      resolve({ timedOut: true });
      request.destroy();
    }, TIMEOUT_MS);
    request.on('error', () => resolve({})).end(body);
  });
  return answer.catch(() => ({})).finally(() => clearTimeout(timer));
}

export async function fetchCard(agent, pool) {
  const headers = { Accept: 'application/json', 'A2A-Version': '1.0', 'Cache-Control': 'no-cache', Pragma: 'no-cache' };
  const { status, json } = await exchange(`${agent}/.well-known/agent-card.json`, { headers, pool });
  return status === 200 && json && typeof json === 'object' ? json : undefined;
}

/** The JSON-RPC addresses that a card names, as `{ url, tenant, old }`. */
export function endpoints(card) {
  const named = Array.isArray(card.supportedInterfaces)
    ? card.supportedInterfaces
    : [{ url: card.url, protocolBinding: card.preferredTransport ?? 'JSONRPC', protocolVersion: '0.3' }];
  return named
    .filter((one) => typeof one?.url === 'string' && one.protocolBinding === 'JSONRPC')
    .filter((one) => /^(1\.|0\.3)/.test(one.protocolVersion))
    .map((one) => ({ url: one.url, tenant: one.tenant || undefined, old: /^0/.test(one.protocolVersion) }));
}

export function message(endpoint, text, members) {
  const head = endpoint.old
    ? { kind: 'message', role: 'user', parts: [{ kind: 'text', text }] }
    : { role: 'ROLE_USER', parts: [{ text }] };
  return { messageId: randomUUID(), ...head, ...members };
}

/** Resolves with `{ result }`, `{ code }`, or neither. A result of SendMessage has the shape of 1.0. */
export async function call(endpoint, method, params, { extension, pool } = {}) {
  const { url, tenant, old } = endpoint;
  const id = randomUUID();
  const headers = { 'Content-Type': 'application/json', 'A2A-Version': old ? '0.3' : '1.0' };
  if (extension) headers[old ? 'X-A2A-Extensions' : 'A2A-Extensions'] = URI;
  const request = old ? { method: OLD_METHODS[method], params } : { method, params: { tenant, ...params } };
  const body = JSON.stringify({ jsonrpc: '2.0', id, ...request });
  const { status, json, timedOut } = await exchange(url, { headers, body, pool });
  if (json?.id !== id || status >= 500 || status === 429) return { timedOut };
  if (json.error) return { code: json.error.code };
  if (status !== 200 || !json.result) return {};
  if (!old || method !== 'SendMessage') return { result: json.result };
  return { result: json.result.kind === 'task' || json.result.status ? { task: json.result } : { message: json.result } };
}

export const isTask = (task) => typeof task?.id === 'string' && task.id !== '';

/** The state of a task in lower case, if it is a final one. */
export function finalState(task) {
  const state = task?.status?.state;
  if (typeof state !== 'string') return undefined;
  const plain = state.replace(/^TASK_STATE_/, '').toLowerCase();
  return ['completed', 'canceled', 'failed', 'rejected'].includes(plain) ? plain : undefined;
}
