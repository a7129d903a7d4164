/** The four hooks of a sink (docs/hooks.md), here on the test provider. Put your own provider in its place. */
import { createHash, timingSafeEqual } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [DONE, REFUSED, ABSENT, UNKNOWN] = [200, 402, 410, 500];
type Fields = Record<string, string | undefined>;

/** Sends one request. `answers` says what its statuses mean; any other status, and no reply, is unknown. */
async function call(route: string, answers: Record<number, number>, form?: Fields): Promise<number> {
  const [method = '', path] = route.split(' ');
  const headers = form?.order === undefined ? {} : { 'Idempotency-Key': form.order };
  const body = form === undefined ? null : new URLSearchParams(form as Record<string, string>);
  const request = { method, headers, body, signal: AbortSignal.timeout(5000) };
  const reply = await fetch(`${process.env.FINALITY_PROVIDER_URL}${path}`, request).catch(() => undefined);
  await reply?.body?.cancel().catch(() => undefined);
  return answers[reply?.status ?? 0] ?? UNKNOWN;
}

async function hook(name: string | undefined, fields: Fields): Promise<number> {
  const { key, seconds } = fields;
  const payment = { amount: fields['act.amount'], currency: fields['act.currency'], account: fields['act.account'] };
  const made = { 200: DONE, 201: DONE, 402: REFUSED };
  switch (name) {
    case '/reserve':
      return call(`PUT /holds/${key}`, made, { ...payment, seconds });
    case '/post':
      return call('POST /charges', { ...made, 410: REFUSED }, { ...payment, order: key, hold: key });
    case '/release': {
      const answer = await call(`DELETE /holds/${key}`, { 200: DONE, 410: DONE, 404: ABSENT });
      if (answer !== ABSENT) return answer;
      await hook('/reserve', fields); // The reserve may be on its way. A hold that was made and voided cannot come back.
      return call(`DELETE /holds/${key}`, { 200: DONE, 410: DONE });
    }
    case '/lookup':
      return call(`GET /charges/${key}`, { 200: DONE, 404: ABSENT });
    default:
      return UNKNOWN;
  }
}

/** The sidecar sets the secret, and sends it with each call. */
const SECRET = process.env.FINALITY_HOOKS_SECRET ?? '';
const digest = (secret: unknown) => createHash('sha256').update(String(secret)).digest();
const isSidecar = (sent: unknown) => SECRET !== '' && timingSafeEqual(digest(sent), digest(SECRET));

createServer(async (request, response) => {
  if (!isSidecar(request.headers['finality-secret'])) return response.writeHead(401).end();
  const fields = Object.fromEntries(new URLSearchParams(await text(request)));
  return response.writeHead(await hook(request.url, fields)).end();
}).listen(Number(process.env.PORT), '127.0.0.1');
