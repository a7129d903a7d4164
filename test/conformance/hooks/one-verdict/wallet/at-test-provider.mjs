/** The wallet with its money at the test provider, whose routes docs/hooks.md lists. */
import { randomUUID } from 'node:crypto';
import { request, withMutex, withOneRetry } from './tools.mjs';

export function stepsAtTestProvider({ providerUrl }, design) {
  async function statusOf(method, path, ...rest) {
    const send = () => request(method, `${providerUrl}${path}`, ...rest);
    return (await (design === 'retries' ? withOneRetry(send) : send())).status;
  }
  const today = () => new Date().toISOString().slice(0, 10);
  const nameOfCharge = (key) => (design === 'forgets-keys' ? `${today()}-${key}` : key);

  async function reserve({ key, act, seconds }) {
    const status = await statusOf('PUT', `/holds/${key}`, [200, 201, 402, 410], { ...act, seconds });
    return status < 300 ? 'done' : 'refused';
  }

  async function charge({ key, act }, idempotencyKey, hold) {
    const body = { ...act, order: nameOfCharge(key), hold };
    const headers = { 'idempotency-key': idempotencyKey };
    const status = await statusOf('POST', '/charges', [200, 201, 402, 404, 410], body, headers);
    return status < 300 ? 'done' : 'refused';
  }

  async function endReservation({ key }) {
    await statusOf('DELETE', `/holds/${key}`, [200, 404, 409, 410]);
    return 'done';
  }

  async function lookup({ key }) {
    const status = await statusOf('GET', `/charges/${nameOfCharge(key)}`, [200, 404]);
    return status === 200 ? 'done' : 'absent';
  }

  const chargeUnderNewKey = (order) => charge(order, randomUUID(), order.key);
  const unlessCharged = (post) => async (order) => ((await lookup(order)) === 'done' ? 'done' : post(order));
  const chargeThenVoid = async (order) =>
    (await charge(order, order.key)) === 'done' ? endReservation(order) : 'refused';

  const designs = {
    'early-expiry': { reserve: (order) => reserve({ ...order, seconds: 15 * 60 }) },
    'check-then-act': { post: unlessCharged(chargeUnderNewKey) },
    'mutex-with-replicas': { post: withMutex(unlessCharged(chargeUnderNewKey)) },
    'retry-twice': { post: withMutex(unlessCharged((order) => withOneRetry(() => chargeUnderNewKey(order)))) },
    'two-writes': { post: withMutex(unlessCharged(chargeThenVoid)) },
    'repeat-pays-again': { post: chargeUnderNewKey },
  };
  return {
    reserve,
    post: (order) => charge(order, order.key, order.key),
    /** The provider then takes a late reserve for a repeat. */
    release: (order) => reserve(order).then(() => endReservation(order)),
    endReservation,
    lookup,
    close() {},
    ...designs[design],
  };
}
