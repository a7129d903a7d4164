/** `bind ORDER` makes a queue for the events of one order, and `list ORDER` prints an item for each event in it. */
import amqp from 'amqplib';

const [verb, order] = process.argv.slice(2);
const connection = await amqp.connect(process.env.AMQP_URL);
const channel = await connection.createChannel();
const { messageCount } = await channel.assertQueue(order, { expires: 3_600_000 });
if (verb === 'bind') await channel.bindQueue(order, 'amq.topic', order);
else process.stdout.write(JSON.stringify(Array.from({ length: messageCount }, () => ({ order }))));
await connection.close();
