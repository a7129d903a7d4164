/** A small gRPC service that keeps one message for each key. `serve` starts it, and `list ORDER` prints the messages of an order. */
import grpc from '@grpc/grpc-js';

const ADDRESS = process.env.BUS_ADDRESS ?? '127.0.0.1:50051';
const serialize = (value) => Buffer.from(JSON.stringify(value));
const deserialize = (bytes) => JSON.parse(bytes);
const pathOf = (method) => `/bus.Bus/${method}`;

export function call(method, request) {
  const client = new grpc.Client(ADDRESS, grpc.credentials.createInsecure());
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(pathOf(method), serialize, deserialize, request, (error, response) => {
      client.close();
      if (error) reject(error);
      else resolve(response);
    });
  });
}

function serve() {
  const orderByKey = new Map();
  const server = new grpc.Server();
  const offer = (method, respond) => {
    const handle = ({ request }, done) => done(null, respond(request));
    server.register(pathOf(method), handle, serialize, deserialize, 'unary');
  };
  offer('Publish', ({ key, order }) => ({ count: orderByKey.set(key, order).size }));
  offer('List', ({ order }) => [...orderByKey].flatMap(([key, each]) => (each === order ? { key, order } : [])));
  server.bindAsync(ADDRESS, grpc.ServerCredentials.createInsecure(), (error) => {
    if (error) throw error;
  });
}

const [verb, order] = process.argv.slice(2);
if (verb === 'serve') serve();
if (verb === 'list') process.stdout.write(JSON.stringify(await call('List', { order })));
