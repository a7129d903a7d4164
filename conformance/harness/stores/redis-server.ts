/** Starts an empty Redis for a program under test, and sends it single commands. `RedisCommandWords` is a command with its arguments. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Address } from '../../io/address.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { Process } from '../../io/launch/process.ts';
import { encodeRedisCommand, type RedisCommandWords } from './redis-wire.ts';
import { createServerWorkspace, lastErrorLines, SERVER_START_TIMEOUT_MS } from './server-workspace.ts';

interface RedisSetting {
  /** An empty string means that the server demands no password. */
  readonly password: string;
  /** Further arguments of `redis-server`. */
  readonly settings: readonly string[];
  /** The server is added to this list. */
  readonly processes: Process[];
  /** The variables of the server's clock. */
  readonly clock: object | undefined;
}

/** Sends the command, and returns whether the server at this address responds with OK. */
export async function sendRedisCommand(
  address: Address,
  password: string | undefined,
  words: RedisCommandWords,
): Promise<boolean> {
  const socket = connect(address);
  const succeeds = async (command: RedisCommandWords): Promise<boolean> => {
    socket.write(encodeRedisCommand(command));
    const [answer] = await once(socket, 'data').catch(() => []);
    return String(answer).startsWith('+OK');
  };
  const isLoggedIn = !password || (await succeeds(['AUTH', Buffer.from(password).toString('latin1')]));
  const isDone = isLoggedIn && (await succeeds(words));
  socket.destroy();
  return isDone;
}

/** Resolves with the path of the server's socket, which lies two folders below `parent`. */
export async function startRedis(
  parent: string,
  { password, settings, processes, clock }: RedisSetting,
): Promise<string> {
  const { folder, start } = createServerWorkspace(parent, [], processes, clock);
  const path = join(folder, 'socket');
  const server = start('redis-server', ['--unixsocket', path, '--requirepass', password, '--save', '', ...settings]);
  if (await server.ready(() => sendRedisCommand({ path }, password, ['SELECT', '0']), SERVER_START_TIMEOUT_MS))
    return path;
  throw new CouldNotRun(
    'harness',
    `Redis, which must be of version 7 or later, did not start: ${lastErrorLines(server)}`,
  );
}
