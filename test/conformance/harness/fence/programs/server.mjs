// node server.mjs FOLDER: appends what it gets by TCP, UDP, its Unix socket or a signal to FOLDER/heard. Model-written.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { appendFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';

process.chdir(process.argv[2]);
const hear = (bytes) => appendFileSync('heard', bytes);
process.on('SIGUSR2', hear);
const serve = (socket) => socket.on('data', hear).on('error', () => {});
const server = createServer(serve).listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = server.address();
await once(createSocket('udp4').on('message', hear).bind(port, '127.0.0.1'), 'listening');
await once(createServer(serve).listen(`${process.argv[2]}/socket`), 'listening');
writeFileSync('port', String(port));
renameSync('port', 'ready');
