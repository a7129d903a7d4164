/** The books in MongoDB, with the driver's own retries. */
import { MongoClient } from 'mongodb';

const updateOfMoney = ({ free, held, paid, newFree }) =>
  newFree === undefined ? { $inc: { free, held, paid } } : { $inc: { held, paid }, $set: { free: newFree } };

/** The states of the orders are in the document of their account, so a change is one update. */
function inOneDocument(accounts) {
  const stateOf = async (key, account) => (await accounts.findOne({ _id: account })).orders?.[key] ?? 'new';
  async function change({ key, account, from, to, needs = -Infinity, ...money }) {
    const field = `orders.${key}`;
    const filter = { _id: account, free: { $gte: needs } };
    if (from !== undefined) filter[field] = from === 'new' ? { $in: [null, 'new'] } : from;
    const { $inc, $set } = updateOfMoney(money);
    const { matchedCount } = await accounts.updateOne(filter, { $inc, $set: { ...$set, [field]: to } });
    return matchedCount === 1 ? to : stateOf(key, account);
  }
  return { stateOf, change };
}

/** Each order is a document, so a change is a transaction. */
function inTransactions(client, accounts, orders) {
  const stateOf = async (key, session) => (await orders.findOne({ _id: key }, { session }))?.state ?? 'new';
  async function change({ key, account, from, to, needs = -Infinity, ttl, ...money }, session) {
    const state = await stateOf(key, session);
    if ((from ?? state) !== state) return state;
    const filter = { _id: account, free: { $gte: needs } };
    const { matchedCount } = await accounts.updateOne(filter, updateOfMoney(money), { session });
    if (matchedCount === 0) return state;
    const expires = ttl && new Date(Date.now() + 1000 * ttl);
    await orders.replaceOne({ _id: key }, { state: to, expires }, { session, upsert: true });
    return to;
  }
  return {
    stateOf: (key) => stateOf(key),
    change: (fields) => client.withSession((session) => session.withTransaction(() => change(fields, session))),
  };
}

export async function setup({ databaseUrl }) {
  const client = await MongoClient.connect(databaseUrl);
  await client.db().collection('orders').createIndex({ expires: 1 }, { expireAfterSeconds: 0 });
  await client.close();
}

export async function connect({ databaseUrl }, design) {
  const client = await MongoClient.connect(databaseUrl);
  const accounts = client.db().collection('accounts');
  /** A TTL index removes only whole documents. */
  const hasOrderDocuments = design === 'transactions' || design === 'early-expiry';
  return {
    open: (account, funds) => accounts.insertOne({ _id: account, free: funds, held: 0, paid: 0 }),
    balance: (account) => accounts.findOne({ _id: account }, { projection: { _id: 0, orders: 0 } }),
    ...(hasOrderDocuments
      ? inTransactions(client, accounts, client.db().collection('orders'))
      : inOneDocument(accounts)),
    close: () => client.close(),
  };
}
