// A wallet on fastify and sequelize. VARIANT chooses a design or a bug of plan.json.
import Fastify from 'fastify';
import { Op, Transaction, UniqueConstraintError } from 'sequelize';
import { connect } from './models.js';

const is = (variant) => process.env.VARIANT === variant;
const serializable = is('right-serializable');
const { sequelize, Account, Hold, Entry, OpenRequest } = connect(process.env.DATABASE_URL);

/** Runs `work` on the hold of `key`, or on null, in one transaction. */
async function withHold(key, work) {
  const run = async (transaction) => {
    if (!serializable) await sequelize.query('SELECT pg_advisory_xact_lock(hashtext(?))', { replacements: [key], transaction });
    return work(await Hold.findOne({ where: { key }, transaction }), transaction);
  };
  if (!serializable) return sequelize.transaction(run);
  for (let attempt = 1; ; attempt++) {
    try {
      return await sequelize.transaction({ isolationLevel: Transaction.ISOLATION_LEVELS.SERIALIZABLE }, run);
    } catch (error) {
      if (attempt === 5 || !['40001', '40P01', '23505'].includes(error.parent?.code)) throw error;
      await new Promise((resolve) => setTimeout(resolve, Math.random() * 20 * attempt));
    }
  }
}

const journal = (hold, transaction) => serializable && Entry.create({ key: hold.key, kind: hold.state, amount: hold.amount }, { transaction });

const reserve = (key, { account: name, amount }) =>
  withHold(key, async (known, transaction) => {
    if (known) return known.state;
    const lock = !serializable && !is('balance-read-without-lock');
    const account = await Account.findByPk(name, { transaction, lock });
    const covered = account !== null && account.balance - account.held >= amount;
    if (covered) await account.update({ held: account.held + amount }, { transaction });
    const hold = await Hold.create({ key, account: name, amount, state: covered ? 'held' : 'declined' }, { transaction });
    await journal(hold, transaction);
    return hold.state;
  });

const capture = (key) =>
  withHold(key, async (hold, transaction) => {
    if (hold?.state !== 'held') return hold?.state ?? 'none';
    const where = { name: hold.account };
    const debit = { balance: -hold.amount, held: -hold.amount, spent: hold.amount };
    await Account.increment(debit, is('debit-outside-transaction') ? { where } : { where, transaction });
    await hold.update({ state: 'captured' }, { transaction });
    await journal(hold, transaction);
    return hold.state;
  });

const release = (key) =>
  withHold(key, async (known, transaction) => {
    if (!known) return (await Hold.create({ key, state: 'released' }, { transaction })).state;
    if (known.state !== 'held') return known.state;
    await Account.decrement({ held: known.amount }, { where: { name: known.account }, transaction });
    if (is('soft-delete-hides-release')) await known.destroy({ transaction });
    else await known.update({ state: 'released' }, { transaction });
    await journal(known, transaction);
    return 'released';
  });

const cache = new Map();
async function stateOf(key) {
  const cached = cache.get(key);
  if (cached && cached.until > Date.now()) return cached.state;
  const state = (await Hold.findOne({ where: { key } }))?.state ?? 'none';
  const final = state === 'captured' || state === 'released';
  if (is('lookup-cache') || (serializable && final)) cache.set(key, { state, until: Date.now() + 30_000 });
  return state;
}

/** The handler of a route that changes a hold. */
const changing = (change) => async (request, reply) => {
  const work = async () => ({ state: await change(request.params.key, request.body) });
  if (!is('in-progress-lease-sticks')) return work();
  let open;
  try {
    open = await OpenRequest.create({ name: request.url });
  } catch (error) {
    if (error instanceof UniqueConstraintError) return reply.code(409).send({ error: 'this request is in progress' });
    throw error;
  }
  try {
    return await work();
  } finally {
    await open.destroy();
  }
};

if (is('sweeper-frees-old-holds')) {
  const sweep = async () => {
    const old = await Hold.findAll({ where: { state: 'held', createdAt: { [Op.lt]: new Date(Date.now() - 30 * 60_000) } } });
    for (const hold of old) await release(hold.key);
  };
  setInterval(() => sweep().catch((error) => console.error(error.message)), 60_000);
}

const app = Fastify();
app.post('/accounts', (request) => Account.create(request.body));
app.get('/accounts/:name', (request) => Account.findByPk(request.params.name, { rejectOnEmpty: true }));
app.put('/holds/:key', changing(reserve));
app.post('/holds/:key/capture', changing(capture));
app.post('/holds/:key/release', changing(release));
app.get('/holds/:key', async (request) => ({ state: await stateOf(request.params.key) }));
await app.listen({ host: '127.0.0.1', port: Number(process.env.PORT) });
