import { randomUUID } from 'node:crypto';

/** Tries `tries` times on a network error or a 5xx. Like fetch-retry, it then returns the last response. */
export const clientOf =
  (base, tries = 1) =>
  async (method, path, body, key) => {
    for (let attempt = 1; ; attempt++) {
      try {
        const response = await fetch(base + path, {
          method,
          headers: { 'Content-Type': 'application/json', 'Idempotency-Key': key ?? randomUUID() },
          body: body && JSON.stringify(body),
          signal: AbortSignal.timeout(10_000),
        });
        const { ok, status } = response;
        const text = await response.text();
        const hasJson = ok || status === 409;
        if (status < 500 || attempt === tries) return { ok, status, body: hasJson ? JSON.parse(text) : {} };
      } catch (error) {
        if (attempt === tries) throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, 50 * attempt));
    }
  };

export function bodyOf(response) {
  if (!response.ok) throw new Error(`the service answered ${response.status}`);
  return response.body;
}

export const isLive = (hold) => hold.state === 'held' || hold.state === 'captured';
export const isOver = ({ body }) => body.error === 'already_voided' || body.error === 'already_expired';
