// For the effects files: deletes the queue that the argument names.
import amqp from 'amqplib';

const connection = await amqp.connect(process.env.AMQP_URL);
await (await connection.createChannel()).deleteQueue(process.argv[2]);
await connection.close();
