/**
 * A lock on a folder that ends with its process, however that ends. Node.js cannot lock a file, so each contender
 * listens on a socket of its own in the folder, and then tries all others. Of two that overlap, the later one always
 * finds the earlier. The kernel decides which sockets are alive, so it also holds between containers on one machine.
 */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The path of a socket has about a hundred bytes at most. A longer folder is reached through a link. */
const LONGEST_FOLDER = 80;

export const JOURNAL_IN_USE_MESSAGE =
  'another process has this journal open: stop that one, or give this sink a journal of its own';

/** Whether a process listens on the socket. Any doubt counts as alive. */
const isAlive = (path: string): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(path, () => resolve(true)).once('connect', () => socket.destroy());
    socket.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code !== 'ECONNREFUSED' && code !== 'ENOENT'));
  });

/** Takes the lock, and returns the function that releases it. `folder` is an absolute path. `inUse` is the message if another process has the lock. */
export async function becomeSoleWriter(folder: string, inUse = JOURNAL_IN_USE_MESSAGE): Promise<() => void> {
  const own = randomBytes(8).toString('hex');
  const shortPath = Buffer.byteLength(folder) > LONGEST_FOLDER ? join(tmpdir(), `finality-${own}`) : folder;
  const server = createServer((socket) => socket.destroy()).unref();
  const unlock = () => {
    server.close();
    rmSync(join(folder, own), { force: true });
  };
  mkdirSync(folder, { recursive: true });
  if (shortPath !== folder) symlinkSync(folder, shortPath);
  try {
    await once(server.listen(join(shortPath, own)), 'listening');
    server.on('error', () => {});
    for (const other of readdirSync(folder).filter((name) => name !== own)) {
      if (await isAlive(join(shortPath, other))) throw new Error(inUse);
      rmSync(join(folder, other), { force: true });
    }
    /** Another contender may have taken this socket for dead in the instant before it listened. */
    if (!existsSync(join(folder, own))) throw new Error(inUse);
    return unlock;
  } catch (error) {
    unlock();
    throw error;
  } finally {
    if (shortPath !== folder) rmSync(shortPath);
  }
}
