/**
 * The messages between the harness (`module-process.ts`) and the child process that runs a user's module (`module-host.ts`). Each message is one line. A module
 * has either hooks (`create hooks`, `call`) or a target that speaks JSON-RPC (`create target`, `rpc`). `set` and `delete` copy the writes to `host.disk`, a map
 * that the harness keeps across kills.
 */

import { deserialize, serialize } from 'node:v8';
import type { SocketContact } from '../../../io/socket-watch.ts';
import type { Thrown } from '../../../io/thrown.ts';
import type { HooksSetting } from '../../../kit/hooks/instance.ts';
import type { HookResponse } from '../../../kit/hooks/wire.ts';
import type { HookCall, HookName } from '../../../kit/sink/hooks.ts';
import type { Exception } from '../targets/target.ts';

export type ToModule =
  | { readonly type: 'create hooks'; readonly setting: HooksSetting; readonly watchesSockets: boolean }
  | { readonly type: 'call'; readonly id: number; readonly hook: HookName; readonly call: HookCall }
  | {
      readonly type: 'create target';
      readonly factory: string;
      readonly dataDir: string;
      readonly disk: ReadonlyMap<string, unknown>;
    }
  | { readonly type: 'rpc'; readonly message: object };

export type FromModule =
  | { readonly type: 'created'; readonly hooks: readonly string[] }
  /** The hooks have written to a new connection. */
  | { readonly type: 'contact'; readonly contact: SocketContact }
  | { readonly type: 'response'; readonly id: number; readonly heard: HookResponse }
  | { readonly type: 'rpc'; readonly message: unknown; readonly exception: Exception | undefined }
  | { readonly type: 'set'; readonly key: string; readonly value: unknown }
  | { readonly type: 'delete'; readonly key: string }
  /** A value of `host.disk` would not come back as it was, as an instance of a class would not. */
  | { readonly type: 'cannot copy' }
  /** An exception that nothing has caught. The process ends after this message. */
  | { readonly type: 'uncaught'; readonly thrown: Thrown };

/** The module may print, so its process sends messages on this descriptor, and not on stdout. */
export const MESSAGE_DESCRIPTOR = 4;

/** Encodes a message by V8's serializer and base64. JSON would not do, since `host.disk` may have maps, dates and big integers. */
export const encodeModuleMessage = (message: ToModule | FromModule): string =>
  `${serialize(message).toString('base64')}\n`;
export const decodeModuleMessage = <Message>(line: string): Message => deserialize(Buffer.from(line, 'base64'));

/** A listener for the chunks of a stream. Half a line, which a killed process may leave, is never delivered. */
export function messageReader<Message>(deliver: (message: Message) => void): (chunk: Buffer) => void {
  let rest = '';
  return (chunk) => {
    const lines = (rest + chunk.toString('latin1')).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) deliver(decodeModuleMessage(line));
  };
}
