// A server that orders from an agent through the official SDK. Unless CAREFUL is set, it reports "canceled" as undone.
import { createServer } from 'node:http';
import { ClientFactory } from '@a2a-js/sdk/client';

createServer(async ({ url }, response) => {
  const [, action, id] = url.split('/');
  const agent = await new ClientFactory().createFromUrl(process.env.AGENT_URL);
  const order = { message: { messageId: id, parts: [] }, configuration: { returnImmediately: true } };
  const task = await (action === 'order' ? agent.sendMessage(order) : agent.cancelTask({ id }));
  response.writeHead(action === 'cancel' && process.env.CAREFUL ? 202 : 200).end(JSON.stringify({ id: task.id }));
}).listen(process.env.PORT, '127.0.0.1');
