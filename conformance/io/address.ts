/**
 * The address of a server, which is a host with a port or the path of a Unix socket. The helpers here print an address, tell whether it is on this machine, and
 * find out by connecting whether a server listens there.
 */

import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { setStallTolerantTimeout } from './clock.ts';

export interface TcpAddress {
  readonly host: string;
  readonly port: number;
}

/** `path` is that of a Unix socket. */
export type Address = TcpAddress | { readonly path: string };

export const addressText = (at: Address): string =>
  'path' in at ? at.path : `${at.host.includes(':') ? `[${at.host}]` : at.host}:${at.port}`;

/** Returns the host of the address, or undefined if the address is on this machine. */
export function remoteHostOf(address: Address): string | undefined {
  if ('path' in address || /^(|localhost|127(\.\d+){3}|0\.0\.0\.0|::1?)$/i.test(address.host)) return undefined;
  const ownAddresses = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  return ownAddresses.some((own) => own.address === address.host) ? undefined : address.host;
}

/** Whether a server accepts connections at the address. */
export function isListening(at: Address, withinMs = 1_000): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(at);
    const end = (hasConnected: boolean) => {
      cancel();
      socket.destroy();
      resolve(hasConnected);
    };
    const cancel = setStallTolerantTimeout(withinMs, () => end(false));
    socket.once('connect', () => end(true)).once('error', () => end(false));
  });
}

/** Opens a connection, and resolves with true once it has ended or was refused. False if it is still open after `withinMs`. */
export function endOfConnection(at: Address, withinMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(at);
    const cancel = setStallTolerantTimeout(withinMs, () => {
      resolve(false);
      socket.destroy();
    });
    /** The server's data must be read, or the end of the connection would never be seen. */
    socket.resume().on('error', () => {});
    socket.once('close', () => {
      cancel();
      resolve(true);
    });
  });
}

/** `host` is a name or an address, without brackets. */
export const isLoopback = (host: string): boolean => /^(localhost|127(\.\d+){3}|::1)$/i.test(host);

/** Why a URL with a login is refused if it leads beyond loopback. The defaults of the stores' own clients check no certificate. */
export const MISSING_TLS_OPTION = {
  reason:
    'it names another machine and says nothing of TLS, so others on the network could read the login and forge answers',
  remedy: 'add ?sslmode=verify-full, or ?sslmode=disable if only trusted machines are on that network',
} as const;

export const isBeyondLoopback = (at: Address): boolean => 'host' in at && !isLoopback(at.host);
