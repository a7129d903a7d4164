/** Right hooks for the provider of the whole sink suite, over its plain HTTP (docs/adapter.md). */
import { request } from 'node:http';

const OUTCOMES = { 200: 'done', 201: 'done', 402: 'refused', 404: 'absent', 503: 'not now' };

export function createHooks({ providerUrl }) {
  const send = (method, path, body) =>
    new Promise((resolve, reject) => {
      const answer = (response) => resolve(OUTCOMES[response.resume().statusCode] ?? 'unknown');
      request(`${providerUrl}${path}`, { method }, answer)
        .on('error', reject)
        .end(body && JSON.stringify(body));
    });
  return {
    reserve: (call) => send('POST', '/reservations', call),
    post: (call) => send('POST', '/effects', call),
    reverse: (call) => send('POST', '/effects', call),
    release: ({ reservationId }) => send('DELETE', `/reservations/${encodeURIComponent(reservationId)}`),
    lookup: ({ idempotencyKey }) => send('GET', `/effects?${new URLSearchParams({ idempotencyKey })}`),
  };
}
