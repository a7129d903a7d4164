// The issuer and the bank's own service in one program. It commits one trip, aborts one, and has one compensated.
import { createHash, timingSafeEqual } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { issueCompensation, issueComposite } from 'composite-finality/issuer';

const PORTS = { bank: 8470, coordinator: 8472 };
async function call(server, method, params) {
  const headers = { authorization: `Bearer ${readFileSync(`service-at-${server}.token`)}` };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const answer = await (await fetch(`http://127.0.0.1:${PORTS[server]}`, { method: 'POST', headers, body })).json();
  if (answer.result === undefined) throw new Error(JSON.stringify(answer));
  return answer.result;
}
const stage = (child) => call('bank', 'sink.stage', child);
const key = JSON.parse(readFileSync('issuer.json'));
const issued = new Map(); // keep these in your database

const answers = {
  'ped.check': ({ compositeId }) => ({ current: Date.now() < issued.get(compositeId).handle.expiresAt }),
  async 'ped.issue'({ compositeId: parent, childId, attempt }) {
    const { sinkId, act } = issued.get(parent).children.find((child) => child.childId === childId);
    const refund = issueCompensation(key, { compositeId: `${parent}.refund-${attempt}`, parent, childId, sinkId, act });
    await stage(refund);
    return refund;
  },
};
/** Anyone who could call `ped.issue` would get the handle of a refund. */
const digest = (text = '') => createHash('sha256').update(text).digest();
const coordinator = digest(`Basic ${btoa(`coordinator:${readFileSync('coordinator-at-issuer.token')}`)}`);
const issuer = createServer(async (request, response) => {
  if (!timingSafeEqual(digest(request.headers.authorization), coordinator)) return response.writeHead(401).end();
  const { id, method, params } = await json(request);
  const answer = answers[method];
  response.end(JSON.stringify({ jsonrpc: '2.0', id, result: await answer(params) }));
}).listen(8473, '127.0.0.1');

async function pay(compositeId, payees) {
  const children = Object.entries(payees).map(([to, cents]) => ({ childId: to, sinkId: 'bank', act: { to, cents } }));
  const composite = issueComposite(key, { compositeId, children });
  issued.set(compositeId, composite);
  for (const child of children) await stage({ compositeId, ...child });
  await call('coordinator', 'coordinator.effectuate', composite);
  for (let tries = 0; tries < 600; tries++, await sleep(100)) {
    const { state } = await call('coordinator', 'coordinator.receipt', composite);
    if (!['NON_EFFECTIVE', 'COMMIT_DECIDED', 'COMPENSATING'].includes(state)) return state;
  }
  return 'still open';
}

const trips = {
  'trip-1': { airline: 100, hotel: 150 },
  'trip-2': { airline: 200, blocked: 250 },
  'trip-3': { airline: 300, closed: 350 },
};
for (const [id, payees] of Object.entries(trips)) process.stdout.write(`${id} ${await pay(id, payees)}\n`);
issuer.close();
