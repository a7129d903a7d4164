// Model-written. Right hooks on the provider. No return value means unknown.
export async function request(method, route, fields, headers) {
  try {
    const r = await fetch(process.env.FINALITY_PROVIDER_URL + route,
      { method, headers, body: fields && new URLSearchParams(fields), signal: AbortSignal.timeout(4000) });
    return { status: r.status, text: (await r.text()).trim() };
  } catch { return { status: 0 }; }
}
export const client = send => ({
  hold: c => send('PUT', '/holds/' + (c.hold ?? c.key), { ...c.act, seconds: c.seconds }),
  cancel: c => send('DELETE', '/holds/' + (c.hold ?? c.key)),
  async state(c) { const r = await send('GET', '/holds/' + c.key); return r.status === 200 ? r.text : undefined; },
  charge: (c, once = c.key) => send('POST', '/charges', { ...c.act, order: c.key, hold: c.hold ?? c.key }, { 'Idempotency-Key': once }),
  find: c => send('GET', '/charges/' + c.key),
});
export const outcome = r => ({ 200: 'done', 201: 'done', 402: 'refused', 404: 'refused', 410: 'refused' })[r.status];
export async function voidHold(api, c) {
  const r = await api.cancel(c);
  if (r.status !== 404) return r.status;
  return outcome(await api.hold(c)) ? (await api.cancel(c)).status : 0;
}
export const hooksOn = api => ({
  reserve: async c => outcome(await api.hold(c)),
  post: async c => outcome(await api.charge(c)),
  release: async c => ({ 200: 'done', 410: 'done' })[await voidHold(api, c)],
  lookup: async c => ({ 200: 'done', 404: 'absent' })[(await api.find(c)).status],
});
export const api = client(request), base = hooksOn(api);
