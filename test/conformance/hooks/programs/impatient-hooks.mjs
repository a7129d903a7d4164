/**
 * Model-written hooks whose client gives up after seven seconds. Each request tells the service the time of the hooks. The path of the
 * service's URL lists their traits.
 */
import { request } from 'node:http';
import { text } from 'node:stream/consumers';

const TIMEOUT_MS = 7_000;

async function byFetch(url, body, signal) {
  const reply = await fetch(url, { method: 'POST', body, signal });
  return reply.text();
}

const byHttp = (url, body) =>
  new Promise((resolve, reject) => {
    const sent = request(url, { method: 'POST', timeout: TIMEOUT_MS }, (reply) => text(reply).then(resolve, reject));
    sent.on('timeout', () => sent.destroy(new DOMException('no reply', 'TimeoutError')));
    sent.on('error', reject).end(body);
  });

/** Leaves the connection open when it gives up. */
const byRace = (url, body) =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(reject, TIMEOUT_MS, new DOMException('no reply', 'TimeoutError'));
    byFetch(url, body)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });

export function createHooks({ providerUrl = process.env.FINALITY_PROVIDER_URL }) {
  const has = (trait) => new URL(providerUrl).pathname.split(/[/,]/).includes(trait);
  function send(hook, key, isRetry = false) {
    const [url, body] = [`${providerUrl}/${hook}`, JSON.stringify({ key, isRetry, now: Date.now() })];
    if (has('http')) return byHttp(url, body);
    if (has('race')) return byRace(url, body);
    return byFetch(url, body, has('no-timeout') ? undefined : AbortSignal.timeout(TIMEOUT_MS));
  }
  const call =
    (hook) =>
    ({ key }) =>
      send(hook, key).catch(async (error) => {
        if (has('refuses-on-timeout') && error.name === 'TimeoutError') return 'refused';
        if (!has('retries')) throw error;
        const outcome = await send(hook, key, true);
        await send('retry-answered', key);
        return outcome;
      });
  return { reserve: call('reserve'), post: call('post'), release: call('release'), lookup: call('lookup') };
}
