/** The wallet's own service over gRPC, which has no bug. It listens at PORT. */
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { METHOD } from './books/grpc.mjs';
import { ROUTES } from './memory.mjs';

const server = new Server();
server.addService(
  { ask: METHOD },
  { ask: ({ request: { route, id, body } }, respond) => respond(null, ROUTES[route](id, body)) },
);
server.bindAsync(`127.0.0.1:${process.env.PORT}`, ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});
