// A try-confirm-cancel coordinator, and a fence for participants.
import { postgres, transaction } from './postgres.mjs';
import { every, Refusal, retried, serve, warn } from './service.mjs';

async function call(participant, action, order) {
  const response = await fetch(`${participant}/${action}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(order),
    signal: AbortSignal.timeout(2000),
  });
  await response.text();
  if (!response.ok) throw new Error(`${action} answered ${response.status}`);
}

/** With `delayCancel`, a try that timed out is left to the recovery job, since it may still be running. */
export function coordinator(participants, { delayCancel = false } = {}) {
  const db = postgres(process.env.DATABASE_URL);
  const move = (id, from, to) => db.query('UPDATE orders SET state = $3, updated_at = now() WHERE id = $1 AND state = $2', [id, from, to]);
  const read = async (id) => (await db.query('SELECT state, request FROM orders WHERE id = $1', [id])).rows[0];

  async function finish(id) {
    const { state, request } = await read(id);
    const [action, end] = { confirming: ['confirm', 'confirmed'], cancelling: ['cancel', 'cancelled'] }[state] ?? [];
    if (!action) return;
    for (const participant of participants) await retried(() => call(participant, action, request));
    await move(id, state, end);
  }

  async function run(order) {
    let decision = 'confirming';
    try {
      for (const participant of participants) await call(participant, 'try', order);
    } catch (error) {
      warn(error);
      if (delayCancel && error.name === 'TimeoutError') return;
      decision = 'cancelling';
    }
    await move(order.id, 'trying', decision);
    await finish(order.id).catch(warn);
  }

  every(2000, async () => {
    const { rows } = await db.query(
      "SELECT id FROM orders WHERE state IN ('trying', 'confirming', 'cancelling') AND updated_at < now() - interval '5 seconds'",
    );
    for (const { id } of rows) {
      await move(id, 'trying', 'cancelling');
      await finish(id).catch(warn);
    }
  });

  serve({
    async 'POST /orders'(order) {
      const made = await db.query("INSERT INTO orders (id, state, request) VALUES ($1, 'trying', $2) ON CONFLICT DO NOTHING", [order.id, order]);
      if (made.rowCount) await run(order);
      const { state } = await read(order.id);
      return [{ confirmed: 201, confirming: 201, trying: 202 }[state] ?? 409, { id: order.id, state }];
    },
  });
}

/** Routes that run each step at most once, in one transaction with the row of `branches`. */
export function fenced(db, steps, { rememberEmptyCancel = true } = {}) {
  const add = async (tx, id, state) => (await tx.query('INSERT INTO branches VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, state])).rowCount;
  const lock = async (tx, id) => (await tx.query('SELECT state FROM branches WHERE id = $1 FOR UPDATE', [id])).rows[0]?.state;
  const set = (tx, id, state) => tx.query('UPDATE branches SET state = $2 WHERE id = $1', [id, state]);
  const route = (work) => async (order) => {
    await transaction(db, (tx) => work(tx, order));
    return [200, {}];
  };
  return {
    'POST /try': route(async (tx, order) => {
      if (await add(tx, order.id, 'tried')) await steps.try(tx, order);
      else if ((await lock(tx, order.id)) === 'cancelled') throw new Refusal('cancelled');
    }),
    'POST /confirm': route(async (tx, order) => {
      const state = await lock(tx, order.id);
      if (state === 'confirmed') return;
      if (state !== 'tried') throw new Refusal('not tried');
      await steps.confirm(tx, order);
      await set(tx, order.id, 'confirmed');
    }),
    'POST /cancel': route(async (tx, order) => {
      if (rememberEmptyCancel && (await add(tx, order.id, 'cancelled'))) return;
      const state = await lock(tx, order.id);
      if (state === 'confirmed') throw new Refusal('confirmed');
      if (state !== 'tried') return;
      await steps.cancel(tx, order);
      await set(tx, order.id, 'cancelled');
    }),
  };
}

/** Steps that move `order[amount]` between the columns `free`, `held` and `used` of the row `order[key]`. */
export function counters(table, key, amount) {
  const change = (tx, order, sets, guard = '') => tx.query(`UPDATE ${table} SET ${sets} WHERE id = $1 ${guard}`, [order[key], order[amount]]);
  return {
    async try(tx, order) {
      const { rowCount } = await change(tx, order, 'free = free - $2, held = held + $2', 'AND free >= $2');
      if (!rowCount) throw new Refusal('not enough');
    },
    confirm: (tx, order) => change(tx, order, 'held = held - $2, used = used + $2'),
    cancel: (tx, order) => change(tx, order, 'held = held - $2, free = free + $2'),
  };
}
