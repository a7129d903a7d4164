/**
 * The part of the fence that wraps Node's sockets. While the fence is raised, a connection to a server outside the test gets an error, and a datagram to one is
 * dropped. Each `on…` function handles one intercepted call: `values` are its arguments, and `proceed` calls the real method.
 *
 * `within` runs a callback of the user behind the fence again.
 */
import { connect as connectHttp2, type Http2Session } from 'node:http2';
import { Server, Socket } from 'node:net';
import { constants } from 'node:os';
import { PassThrough } from 'node:stream';
import { type Address, addressText } from '../../../io/address.ts';
import { fieldsOf } from '../../../io/fields.ts';
import { undefinedIfThrows } from '../../../io/launch/tree.ts';
import { exists, realPathOf } from '../own-files.ts';
import { ownerOfAddress, serverEntry } from '../own-servers.ts';
import {
  behindFence,
  type FenceGuard,
  fenceError,
  type InterceptedCall,
  type Method,
  nativePrototypeOf,
  wrap,
} from './guard.ts';
import { guardOfRefusedServer, noteRefusedServer } from './stopped-calls.ts';

const UNKNOWN_PIPE = 'a Unix socket or a process that was connected before the case began';

/** The paths to which the native pipes were connected. */
const pathsOfPipes = new WeakMap<object, string>();

const nameOf = (address: Address): string => `the server at ${addressText(address)}`;

function refuse(guard: FenceGuard, server: string): void {
  guard.journal.add('refused', server);
  noteRefusedServer(guard, server);
}

/** The native `connect` returns the negative number of an error. */
function onConnect({ guard, self, proceed }: InterceptedCall, address: Address): unknown {
  const { journal } = guard;
  guard.connections.add(self);
  const listener = ownerOfAddress(journal, address);
  if (listener === 'of the test' && 'port' in address) guard.noteWork();
  if (listener === 'of the test') return proceed();
  if (!journal.isRaised) {
    if (listener === 'outside') guard.noteUse(nameOf(address));
    return proceed();
  }
  if (listener === 'outside') refuse(guard, nameOf(address));
  return -constants.errno.ECONNREFUSED;
}

function fenceConnect(owner: object, name: string, addressOf: (values: readonly unknown[]) => Address): void {
  wrap(
    owner,
    name,
    (call) => onConnect(call, addressOf(call.values)),
    (values) => guardOfRefusedServer(nameOf(addressOf(values))),
  );
}

/** A connection with TLS has the plain one as its parent. */
const plainHandleOf = (socket: Socket): object => {
  const { _handle: handle } = fieldsOf(socket);
  return fieldsOf(fieldsOf(handle)._parent ?? handle);
};

/** Names the server at the other end of a connection, unless that belongs to the test. A client of the program is no server. */
function outsidePeerOf({ journal, connections }: FenceGuard, socket: Socket): string | undefined {
  const { server, _isStdio: isStdio, _handle: handle } = fieldsOf(socket);
  if (server || isStdio || socket.connecting || !handle) return undefined;
  const { remoteAddress: host, remotePort: port } = socket;
  const pipe = plainHandleOf(socket);
  const path = pathsOfPipes.get(pipe);
  const address = host !== undefined && port !== undefined ? { host, port } : path && { path };
  if (address) return ownerOfAddress(journal, address) === 'outside' ? nameOf(address) : undefined;
  const isPipe = Object.getPrototypeOf(pipe) === nativePrototypeOf('pipe_wrap', 'Pipe');
  return isPipe && !connections.has(pipe) ? UNKNOWN_PIPE : undefined;
}

/**
 * A client that is older than the case serves other cases too, which a refusal would break. So if the program uses one for a server outside the
 * test, the fence is not raised.
 */
function noteOlderConnection(guard: FenceGuard, socket: Socket): void {
  const { journal, connections } = guard;
  if (socket.connecting || connections.has(plainHandleOf(socket))) return;
  const peer = outsidePeerOf(guard, socket);
  if (peer === undefined) connections.add(plainHandleOf(socket));
  else if (peer !== UNKNOWN_PIPE) journal.add('unfenced', `a connection from before the case to ${peer}`);
}

function refusalOf(guard: FenceGuard, socket: Socket): Error | undefined {
  if (!guard.journal.isRaised) return void noteOlderConnection(guard, socket);
  const peer = outsidePeerOf(guard, socket);
  if (peer === undefined) return undefined;
  refuse(guard, peer);
  /** The client may connect again when the socket closes, and that must happen behind the fence too. */
  const emit = socket.emit.bind(socket) as Method;
  Reflect.set(socket, 'emit', (...values: unknown[]) => behindFence(guard, () => emit(...values)));
  return fenceError('ECONNRESET', peer);
}

function onWrite({ guard, self, values, proceed, within }: InterceptedCall): unknown {
  const error = refusalOf(guard, self as Socket);
  return error === undefined ? proceed() : within(() => (values.at(-1) as Method)(error));
}

/** A session of HTTP/2 writes to its socket in native code. */
function onHttp2Request({ guard, self, proceed, within }: InterceptedCall): unknown {
  const session = self as Http2Session;
  const error = session.destroyed ? undefined : refusalOf(guard, session.socket);
  if (error !== undefined) within(() => session.destroy(error));
  return proceed();
}

function prototypeOfHttp2Sessions(): object {
  const session = connectHttp2('http://localhost', { createConnection: () => new PassThrough() });
  session.on('error', () => {}).destroy();
  return Object.getPrototypeOf(session);
}

/** The native `send` of a socket that is not connected has a port and a host. It returns one more than the number of bytes that it has sent. */
function onDatagram({ guard: { journal }, self, values, proceed }: InterceptedCall): unknown {
  if (!journal.isRaised) return proceed();
  const [, pieces, , port, host] = values;
  const peer = { address: String(host), port: Number(port) };
  if (typeof port !== 'number') Reflect.get(self, 'getpeername').call(self, peer);
  const address = { host: peer.address, port: peer.port };
  const listener = ownerOfAddress(journal, address);
  if (listener === 'of the test') return proceed();
  journal.noteIgnored(nameOf(address), 'altered');
  return 1 + Buffer.concat(pieces as Uint8Array[]).length;
}

/** Without /proc, the other processes of the program know its servers only from the journal. */
function onListen({ guard, self, proceed }: InterceptedCall): unknown {
  const server = self as Server;
  server.once('listening', () => {
    const at = server.address();
    if (typeof at === 'object' && at !== null)
      guard.run(({ journal }) => journal.add('server', serverEntry({ host: 'localhost', port: at.port })));
  });
  return proceed();
}

/** A socket holds no data, so the program may make one anywhere. It may then connect to that socket, and remove it. */
function onBindOfPipe({ guard, values: [path], proceed }: InterceptedCall): unknown {
  if (!exists(String(path))) guard.journal.add('own', realPathOf(String(path), false));
  return proceed();
}

let notesPaths = false;

/** Call this before the user's code first runs, also behind no fence, since a pool keeps its connections for later cases. */
export function notePathsOfPipes(): void {
  const pipes = notesPaths ? undefined : undefinedIfThrows(() => nativePrototypeOf('pipe_wrap', 'Pipe'));
  if (pipes === undefined) return;
  notesPaths = true;
  const noting = new Proxy(Reflect.get(pipes, 'connect') as Method, {
    apply(connect, pipe, values) {
      pathsOfPipes.set(pipe, String(values[1]));
      return Reflect.apply(connect, pipe, values);
    },
  });
  Reflect.set(pipes, 'connect', noting);
}

export function fenceSockets(): void {
  for (const name of ['connect', 'connect6'])
    fenceConnect(nativePrototypeOf('tcp_wrap', 'TCP'), name, ([, host, port]) => ({
      host: String(host),
      port: Number(port),
    }));
  notePathsOfPipes();
  fenceConnect(nativePrototypeOf('pipe_wrap', 'Pipe'), 'connect', ([, path]) => ({ path: String(path) }));
  wrap(nativePrototypeOf('pipe_wrap', 'Pipe'), 'bind', onBindOfPipe);
  wrap(Socket.prototype, '_writeGeneric', onWrite);
  wrap(Server.prototype, 'listen', onListen);
  wrap(prototypeOfHttp2Sessions(), 'request', onHttp2Request);
  for (const name of ['send', 'send6']) wrap(nativePrototypeOf('udp_wrap', 'UDP'), name, onDatagram);
}
