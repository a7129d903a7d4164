// For the effects file: `clear`, `lines QUOTE ID`, or `wrong QUOTE`, which prints the quote if its total is not the sum of its lines.
import { MongoClient } from 'mongodb';

const [verb, _id, id] = process.argv.slice(2);
const client = await MongoClient.connect(process.env.MONGO_URL);
const quotes = client.db().collection('quotes');
if (verb === 'clear') await quotes.deleteMany();
else {
  const found = await quotes.find({ _id }).toArray();
  const wrong = found.filter(({ total, lines }) => total !== lines.reduce((sum, line) => sum + line.amount, 0));
  console.log(JSON.stringify(verb === 'wrong' ? wrong : found.flatMap(({ lines }) => lines.filter((line) => line.id === id))));
}
await client.close();
