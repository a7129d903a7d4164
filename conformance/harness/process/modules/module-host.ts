/**
 * The main script of the child process that runs a user's module, so that a kill really destroys the module's variables. `module-process.ts` starts it as
 * `module-host FILE CACHE_FOLDER`, and the two exchange the messages of `messages.ts`. The script starts anew after every kill, so it must import little.
 */

import { writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { importUserModule } from '../../../io/module.ts';
import { SocketWatch } from '../../../io/socket-watch.ts';
import { summarizeThrown } from '../../../io/thrown.ts';
import { type CreateHooks, callHookOfInstance, type HooksInstance, hookNamesOf } from '../../../kit/hooks/instance.ts';
import { type CreateTarget, InProcessIncarnation } from '../targets/in-process.ts';
import type { Wire } from '../wire/wire.ts';
import {
  decodeModuleMessage,
  encodeModuleMessage,
  type FromModule,
  MESSAGE_DESCRIPTOR,
  messageReader,
  type ToModule,
} from './messages.ts';

/** The arguments are removed, so that the module does not take them for its own. */
const [file = '', cacheFolder] = process.argv.splice(2);

/** Sends synchronously, so that a write to `host.disk` has left the process before anything that follows it. */
const send = (message: FromModule): void => writeFileSync(MESSAGE_DESCRIPTOR, encodeModuleMessage(message));

function canCopy(message: FromModule): boolean {
  try {
    return isDeepStrictEqual(decodeModuleMessage(encodeModuleMessage(message)), message);
  } catch {
    return false;
  }
}

/** Sends each change to the harness, which keeps the disk across kills. */
class MirroredDisk extends Map<string, unknown> {
  constructor(before: ReadonlyMap<string, unknown>) {
    super();
    for (const [key, value] of before) super.set(key, value);
  }

  override set(key: string, value: unknown): this {
    const change = { type: 'set', key, value } as const;
    send(canCopy(change) ? change : { type: 'cannot copy' });
    return super.set(key, value);
  }

  override delete(key: string): boolean {
    send({ type: 'delete', key });
    return super.delete(key);
  }

  override clear(): void {
    for (const key of this.keys()) this.delete(key);
  }
}

async function loadFactory<Factory>(...names: readonly string[]): Promise<Factory> {
  const loaded = await importUserModule(file, cacheFolder);
  const factory = names.map((name) => loaded[name]).find((each) => typeof each === 'function');
  if (factory === undefined) throw new Error(`it exports no function ${names[0]}`);
  return factory as Factory;
}

let hooks: HooksInstance;
let wire: Wire;
let sockets: SocketWatch | undefined;

const watched = <Result>(work: () => Result): Result => (sockets === undefined ? work() : sockets.inside(work));

async function handleMessage(message: ToModule): Promise<void> {
  switch (message.type) {
    case 'create hooks': {
      if (message.watchesSockets) sockets = new SocketWatch((contact) => send({ type: 'contact', contact }));
      const create = await loadFactory<CreateHooks>('createHooks');
      hooks = await watched(() => create(message.setting));
      return send({ type: 'created', hooks: hookNamesOf(hooks) });
    }
    case 'call': {
      const response = await watched(() => callHookOfInstance(hooks, message.hook, message.call));
      return send({ type: 'response', id: message.id, heard: response });
    }
    case 'create target': {
      const create: CreateTarget = async (host) =>
        (await loadFactory<CreateTarget>(message.factory, 'default').catch(reportAndExit))(host);
      const incarnation = new InProcessIncarnation(create, message.dataDir, new MirroredDisk(message.disk));
      const forward = (rpc: unknown): void => send({ type: 'rpc', message: rpc, exception: incarnation.exception });
      wire = incarnation.connect({ message: forward, trouble: () => {} });
      return;
    }
    case 'rpc':
      return wire.send(message.message);
  }
}

function reportAndExit(error: unknown): never {
  send({ type: 'uncaught', thrown: summarizeThrown(error) });
  process.exit(1);
}

process.on('uncaughtException', reportAndExit);
process.stdin.on(
  'data',
  messageReader<ToModule>((message) => void handleMessage(message).catch(reportAndExit)),
);
/** The harness has ended, and an open pool must not keep this process alive. */
process.stdin.on('end', () => process.exit());
