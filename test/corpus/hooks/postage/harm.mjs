// Shows that one bug does harm and that the right service does none in the same story. Model-written.
//
// Usage: DATABASE_URL=<an empty database> node harm.mjs NAME
// The two replicas listen on HARM_PORT (21010 by default) and on the port after it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

const FIRST_PORT = Number(process.env.HARM_PORT ?? 21010);
const HOUR = 3_600;
const DAY = 24 * HOUR;
const account = 'shipper';
const carrier = 'carrier';
const newKey = () => randomBytes(16).toString('hex');

async function waitUntil(what, condition) {
  const deadline = Date.now() + 10_000;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`Timed out while waiting for ${what}.`);
    await sleep(20);
  }
}

class Replica {
  #process;

  constructor(port, env) {
    this.port = port;
    this.env = env;
  }

  async start() {
    this.#process = spawn(process.execPath, [join(import.meta.dirname, 'service.mjs')], {
      env: { ...process.env, ...this.env, PORT: this.port, JOB_INTERVAL_MS: 50 },
      stdio: 'ignore',
    });
    await waitUntil('the service', () => this.read('health').catch(() => false));
  }

  async kill() {
    if (this.#process?.kill('SIGKILL')) await once(this.#process, 'exit');
  }

  async #fetch(path, init) {
    const response = await fetch(`http://127.0.0.1:${this.port}/${path}`, init);
    const body = await response.json();
    assert.equal(response.status, 200, body.error);
    return body;
  }

  read(path, query) {
    return this.#fetch(`${path}?${new URLSearchParams(query)}`);
  }

  send(path, body) {
    return this.#fetch(path, { method: 'POST', body: JSON.stringify(body) });
  }

  topUp(amount, currency = 'EUR') {
    return this.send('top-ups', { reference: newKey(), account, currency, amount: `${amount}` });
  }

  reserve(key, amount, seconds = 60) {
    return this.send('reserve', { key, account, currency: 'EUR', amount: `${amount}`, seconds });
  }

  async hold(amount, seconds) {
    const key = newKey();
    assert.equal((await this.reserve(key, amount, seconds)).state, 'held');
    return key;
  }

  async pay(amount) {
    const key = await this.hold(amount);
    assert.equal((await this.send('post', { key })).state, 'paid');
    return key;
  }

  async exists(key) {
    return (await this.read('lookup', { key })).exists;
  }

  async books(currency = 'EUR') {
    const { available, held } = await this.read('balance', { account, currency });
    const { pending, settled } = await this.read('carrier', { carrier, currency });
    const { total } = await this.read('commission', { currency });
    return {
      available: Number(available),
      held: Number(held),
      paid: Number(pending) + Number(settled) + Number(total),
    };
  }
}

// Controls the events that surround the service: time, locks and failures.
class World {
  constructor(db, locker, schema) {
    Object.assign(this, { db, locker, schema });
  }

  async passTime(seconds) {
    const shift = `interval '${seconds} seconds'`;
    await this.db.query(`
      UPDATE orders SET expires_at = expires_at - ${shift}, changed_at = changed_at - ${shift};
      UPDATE earnings SET created_at = created_at - ${shift}`);
    // The jobs run several times during this pause.
    await sleep(600);
  }

  lock(statement) {
    return this.locker.query(`BEGIN; ${statement}`);
  }

  unlock() {
    return this.locker.query('ROLLBACK');
  }

  async blocked(count) {
    let rows;
    await waitUntil(`${count} blocked statements`, async () => {
      ({ rows } = await this.db.query(
        `SELECT pid FROM pg_stat_activity
         WHERE application_name = $1 AND wait_event_type = 'Lock'`,
        [this.schema],
      ));
      return rows.length >= count;
    });
    return rows.map((row) => row.pid);
  }
}

function compareBooks(actual, available, held, paid) {
  const [found, wanted] = [actual, { available, held, paid }].map((books) => JSON.stringify(books));
  return found !== wanted && `The books show ${found} instead of ${wanted}.`;
}

// Each story starts with 10000 EUR in the account. It returns the harm, or false if there is none.
const STORIES = {
  async 'funds-checked-without-lock'(world, first) {
    const keys = [newKey(), newKey()];
    await world.lock('SELECT FROM balances FOR UPDATE');
    const calls = keys.map((key) => first.reserve(key, 8000));
    await world.blocked(2);
    await world.unlock();
    for (const [index, { state }] of (await Promise.all(calls)).entries()) {
      if (state === 'held') await first.send('post', { key: keys[index] });
    }
    return compareBooks(await first.books(), 2000, 0, 8000);
  },

  async 'order-lock-in-process'(world, first, second) {
    await second.start();
    const key = await first.hold(1000);
    await world.lock('SELECT FROM balances FOR UPDATE');
    const calls = [first.send('post', { key }), second.send('post', { key })];
    await world.blocked(2);
    await world.unlock();
    await Promise.all(calls);
    return compareBooks(await first.books(), 9000, 0, 1000);
  },

  async 'hold-freed-in-every-currency'(world, first) {
    await first.topUp(500, 'GBP');
    await first.send('release', { key: await first.hold(1000) });
    return compareBooks(await first.books('GBP'), 500, 0, 0);
  },

  async 'hold-capped-silently'(world, first) {
    const key = await first.hold(1000, HOUR);
    await world.passTime(HOUR / 2);
    const { state } = await first.send('post', { key });
    return state !== 'paid' && `A hold for an hour was ${state} after half an hour.`;
  },

  async 'both-shares-rounded'(world, first) {
    await first.pay(1020);
    return compareBooks(await first.books(), 8980, 0, 1020);
  },

  async 'notice-failure-swallowed'(world, first) {
    const key = await first.hold(1000);
    await world.lock('LOCK pickup_notices');
    const call = first.send('post', { key });
    await world.db.query('SELECT pg_cancel_backend($1)', await world.blocked(1));
    assert.equal((await call).state, 'paid');
    await world.unlock();
    return compareBooks(await first.books(), 9000, 0, 1000);
  },

  async 'release-frees-expired-hold'(world, first) {
    const key = await first.hold(1000);
    await world.passTime(HOUR);
    await first.send('release', { key });
    return compareBooks(await first.books(), 10000, 0, 0);
  },

  async 'lookup-skips-archive'(world, first) {
    const key = await first.pay(1000);
    await world.passTime(31 * DAY);
    await first.kill();
    await first.start();
    return !(await first.exists(key)) && 'The lookup denies a payment that is 31 days old.';
  },

  async 'lookup-caches-absence'(world, first, second) {
    await second.start();
    const key = await first.hold(1000);
    assert.equal(await second.exists(key), false);
    assert.equal((await first.send('post', { key })).state, 'paid');
    return !(await second.exists(key)) && 'The second replica denies the payment.';
  },

  async 'refund-misses-settled-earning'(world, first) {
    const parentKey = await first.pay(1000);
    await world.passTime(2 * DAY);
    assert.equal((await first.send('reverse', { key: newKey(), parentKey })).state, 'refunded');
    return compareBooks(await first.books(), 10000, 0, 0);
  },

  async 'expiry-trusts-stale-row'(world, first) {
    const key = await first.hold(1000);
    await world.lock('SELECT FROM balances FOR UPDATE');
    const call = first.send('post', { key });
    await world.blocked(1);
    await world.passTime(62);
    await world.blocked(2);
    await world.unlock();
    assert.equal((await call).state, 'paid');
    await sleep(500);
    return compareBooks(await first.books(), 9000, 0, 1000);
  },

  async 'settlement-outside-transaction'(world, first) {
    await first.pay(1000);
    await first.kill();
    await world.passTime(2 * DAY);
    await world.lock('LOCK earnings IN SHARE MODE');
    await first.start();
    await world.blocked(1);
    await first.kill();
    await world.unlock();
    await first.start();
    await sleep(600);
    return compareBooks(await first.books(), 9000, 0, 1000);
  },
};

// Plays the story in a schema of its own, which is dropped afterwards.
async function play(story, bug) {
  const schema = `harm_${newKey()}`;
  const url = new URL(process.env.DATABASE_URL);
  url.searchParams.set('options', `-csearch_path=${schema}`);
  const [db, locker] = [new pg.Client(url.href), new pg.Client(url.href)];
  const env = { BUG: bug, DATABASE_URL: url.href, PGAPPNAME: schema };
  const [first, second] = [new Replica(FIRST_PORT, env), new Replica(FIRST_PORT + 1, env)];
  await Promise.all([db.connect(), locker.connect()]);
  await db.query(`CREATE SCHEMA ${schema}`);
  try {
    await first.start();
    await first.send('accounts', { account, carrier });
    await first.topUp(10000);
    return await story(new World(db, locker, schema), first, second);
  } finally {
    await Promise.all([first.kill(), second.kill(), locker.end()]);
    await db.query(`DROP SCHEMA ${schema} CASCADE`);
    await db.end();
  }
}

const bug = process.argv[2];
if (!Object.hasOwn(STORIES, bug)) {
  console.error(`Name one of these bugs: ${Object.keys(STORIES).join(', ')}.`);
  process.exit(2);
}
const harmWithBug = await play(STORIES[bug], bug);
const harmWithoutBug = await play(STORIES[bug], '');
console.log(`With ${bug}: ${harmWithBug || 'There is no harm.'}`);
console.log(`Without it: ${harmWithoutBug || 'There is no harm.'}`);
process.exitCode = harmWithBug && !harmWithoutBug ? 0 : 1;
