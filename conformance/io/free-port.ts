/**
 * Finds a free loopback port for a program that the harness is about to start. The port is only tested and not reserved, since the program must bind it itself.
 */
import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * The range lies below the ports that systems hand out by themselves, since another server could get one of those while the process starts. Two runs on one
 * machine may still, rarely, choose the same port at the same moment. Hooks that check their secret then refuse the other run's calls.
 */
const PORTS = { from: 20_000, to: 32_000 } as const;
const MAX_TRIES = 100;

/**
 * The latest ports that were handed out, oldest first. A port looks free until its program has started. If a second program got it
 * meanwhile, the calls that are meant for one would reach the other.
 */
const recent = new Set<number>();
const MAX_RECENT = 2_000;

function remember(port: number): void {
  recent.add(port);
  const [oldest = port] = recent;
  if (recent.size > MAX_RECENT) recent.delete(oldest);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}

export async function freePort(): Promise<number> {
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const port = randomInt(PORTS.from, PORTS.to);
    if (recent.has(port)) continue;
    remember(port);
    if (await isFree(port)) return port;
  }
  throw new Error(`no port from ${PORTS.from} to ${PORTS.to} is free on 127.0.0.1`);
}
