/** node consumer.mjs PORT: a consumer on amqplib that prints each message, and ends with an error if its connection breaks. */
import { connect } from 'amqplib';

const connection = await connect(`amqp://127.0.0.1:${process.argv[2]}?heartbeat=10`);
const channel = await connection.createChannel();
await channel.assertQueue('orders');
await channel.consume('orders', ({ content }) => process.stdout.write(`${content}\n`), { noAck: true });
process.stdout.write('ready\n');
