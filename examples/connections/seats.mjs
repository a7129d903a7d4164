/** Sells the one seat of a show, on MongoDB. With STYLE=wrong, it counts the tickets and then writes one, in two steps. */
import { MongoClient } from 'mongodb';
import { IS_WRONG, serve } from './serve.mjs';

const tickets = (await MongoClient.connect(process.env.MONGO_URL)).db().collection('tickets');
const DUPLICATE_KEY = 11_000;

async function countThenWrite(show, order) {
  if ((await tickets.countDocuments({ show, order: { $ne: order } })) > 0) return false;
  await tickets.updateOne({ _id: order }, { $set: { show, order } }, { upsert: true });
  return true;
}

/** The show is the key of the ticket, so the server refuses a second one. */
async function writeOnce(show, order) {
  try {
    await tickets.insertOne({ _id: show, show, order });
  } catch (error) {
    if (error.code !== DUPLICATE_KEY) throw error;
  }
  return (await tickets.countDocuments({ show, order })) > 0;
}

serve(async (method, show, order) => {
  if (method === 'GET') return { status: 200, body: await tickets.find({ show, order }).toArray() };
  return { status: (await (IS_WRONG ? countThenWrite : writeOnce)(show, order)) ? 201 : 410 };
});
