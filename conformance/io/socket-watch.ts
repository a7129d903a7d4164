/**
 * Sees which addresses a user's JavaScript talks to. It wraps three methods of `net.Socket`, so it misses native drivers, worker threads
 * and child processes. A report may name what was seen, and must never claim that there was nothing else.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { Socket } from 'node:net';
import type { Address } from './address.ts';
import { fieldsOf } from './fields.ts';

export interface SocketContact {
  readonly address: Address;
  /** True if the first write looked like HTTP. */
  readonly isHttp: boolean;
}

type Method = (this: Socket, ...values: unknown[]) => unknown;

const HTTP_REQUEST = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) \/\S*/;

const current = new AsyncLocalStorage<SocketWatch>();
const destinations = new WeakMap<Socket, Address>();
const watches = new Set<SocketWatch>();
let unwrappers: readonly (() => void)[] = [];

/** Calls `before` ahead of a method of all sockets. Returns the function that takes the wrapper away. */
function wrap(
  name: 'connect' | 'write' | 'end',
  before: (socket: Socket, values: readonly unknown[]) => void,
): () => void {
  const wasOwn = Object.hasOwn(Socket.prototype, name);
  const method = Socket.prototype[name] as Method;
  const wrapper: Method = function (...values) {
    before(this, values);
    return method.apply(this, values);
  };
  Reflect.set(Socket.prototype, name, wrapper);
  return () => {
    if (Reflect.get(Socket.prototype, name) !== wrapper) return;
    if (wasOwn) Reflect.set(Socket.prototype, name, method);
    else Reflect.deleteProperty(Socket.prototype, name);
  };
}

const isData = (value: unknown): boolean => typeof value === 'string' || ArrayBuffer.isView(value);

/** `connect` takes options, a port with a host, or a path. `net.connect` hands those on in a list. */
function noteDestination(socket: Socket, values: readonly unknown[]): void {
  const [first, second] = values.flat();
  const isPath = typeof first === 'string' && Number.isNaN(Number(first));
  const positional = isPath ? { path: first } : { port: first, host: second };
  const { path, port, host } = fieldsOf(typeof first === 'object' ? first : positional);
  const address = path
    ? { path: String(path) }
    : { host: typeof host === 'string' ? host : 'localhost', port: Number(port) };
  destinations.set(socket, address);
}

/** Undefined for the pipes of the process, and for a connection that a server has accepted. */
function destinationOf(socket: Socket): Address | undefined {
  if (destinations.has(socket) || Reflect.get(socket, 'server')) return destinations.get(socket);
  const { remoteAddress: host, remotePort: port } = socket;
  return host === undefined || port === undefined ? undefined : { host, port };
}

/**
 * Takes the wrappers away, unless a watch is open. Call this at the end of a run, and not after each case: whenever the methods of sockets
 * change, Node discards the optimised code that uses them.
 */
export function restoreSockets(): void {
  if (watches.size > 0) return;
  for (const unwrap of unwrappers) unwrap();
  unwrappers = [];
}

export class SocketWatch {
  private readonly onContact: (contact: SocketContact) => void;
  private readonly known = new WeakSet<Socket>();

  /** `onContact` is told of the first write to each connection. */
  constructor(onContact: (contact: SocketContact) => void) {
    this.onContact = onContact;
    if (unwrappers.length === 0)
      unwrappers = [
        wrap('connect', noteDestination),
        wrap('write', (socket, [data]) => current.getStore()?.noteWrite(socket, data)),
        /** `end` may send last data, which does not pass through `write`. */
        wrap('end', (socket, [data]) => isData(data) && current.getStore()?.noteWrite(socket, data)),
      ];
    watches.add(this);
  }

  /** The work, and all that it starts, is watched. */
  inside<Result>(work: () => Result): Result {
    return watches.has(this) ? current.run(this, work) : work();
  }

  /** The wrappers stay for the next watch, until `restoreSockets` is called. */
  close(): void {
    if (watches.delete(this) && watches.size === 0) current.disable();
  }

  private noteWrite(socket: Socket, data: unknown): void {
    const address = destinationOf(socket);
    if (address === undefined) return;
    if (this.known.has(socket)) return;
    this.known.add(socket);
    this.onContact({ address, isHttp: HTTP_REQUEST.test(String(data)) });
  }
}
