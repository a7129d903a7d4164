import { MongoClient } from 'mongodb';
import { repaired, serve, sleep } from '../shared/service.mjs';

const client = new MongoClient(process.env.MONGO_URL, { maxPoolSize: 8, serverSelectionTimeoutMS: 5000, socketTimeoutMS: 10_000 });
const quotes = (await client.connect()).db().collection('quotes');

/** Saves the changed fields and the embedded list, unless somebody else has saved since `quote` was read. */
async function save(quote, fields, lists) {
  const current = { _id: quote._id, version: quote.version };
  const { matchedCount } = await quotes.updateOne(current, { $set: repaired ? { ...fields, ...lists } : fields, $inc: { version: 1 } });
  if (matchedCount && !repaired) await quotes.updateOne({ _id: quote._id }, { $set: lists });
  return matchedCount > 0;
}

serve({
  async 'POST /lines'({ id, quote: _id, amount }) {
    for (const pause of [20, 40, 80, 160, 320]) {
      const empty = { $setOnInsert: { version: 0, total: 0, lines: [] } };
      const quote = await quotes.findOneAndUpdate({ _id }, empty, { upsert: true, returnDocument: 'after' });
      if (quote.lines.some((line) => line.id === id)) return [200, { id }];
      if (await save(quote, { total: quote.total + amount }, { lines: [...quote.lines, { id, amount }] })) return [201, { id }];
      await sleep(pause);
    }
    return [503, { error: 'busy' }];
  },
  async 'GET /quotes'() {
    return [200, await quotes.find().toArray()];
  },
});
