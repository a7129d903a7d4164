/**
 * Adapts a `DecisionLog`, the TypeScript interface with `read` and `write`, to a target that handles the JSON-RPC methods of the log's contract. The built-in
 * stores and users' modules are tested through it. The adapter itself refuses a child's COMMIT.
 */

import {
  type CreateTarget,
  Refusal,
  type TargetObject,
} from '../../../../conformance/harness/process/targets/in-process.ts';
import type { DecisionLog, Register, Writer } from '../../../../conformance/kit/contract/decision-log.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import type { Decision } from '../../../../model/names.ts';

/** An open log, with what `initialize` reports about it. */
export interface DescribedLog {
  readonly log: DecisionLog;
  readonly name: string;
  readonly version: string;
  readonly keepsMs?: number;
  /** True if the log's data is in a file, and it runs in a process of its own. */
  readonly keepsInFolder?: boolean;
}

/** Wraps a user's factory, which may return a {@link DecisionLog} instead of an object with `handle`. */
export const adaptedLog =
  (create: CreateTarget): CreateTarget =>
  async (host) => {
    const made = (await create(host)) as TargetObject | DecisionLog;
    if ('handle' in made) return made;
    const { name = 'decision log', version = '0', keepsInFolder = false } = made;
    return new DecisionLogAdapter(() => Promise.resolve({ log: made, name, version, keepsInFolder }));
  };

/** `open` is called once, at the first request. */
export const logTarget =
  (open: () => Promise<DescribedLog>): CreateTarget =>
  () =>
    new DecisionLogAdapter(open);

export class DecisionLogAdapter implements TargetObject {
  private readonly open: () => Promise<DescribedLog>;
  private opened: Promise<DescribedLog> | undefined;

  constructor(open: () => Promise<DescribedLog>) {
    this.open = open;
  }

  async handle(method: string, params: unknown): Promise<object> {
    this.opened ??= this.open();
    const { log, name, version, keepsMs, keepsInFolder = false } = await this.opened;
    const asked = params as Register & {
      readonly value: Decision;
      readonly writer: string;
      readonly role: Writer['role'];
    };
    const register = { compositeId: asked.compositeId, compositeDigest: asked.compositeDigest };
    switch (method) {
      case 'initialize':
        return {
          protocolVersion: '0.1',
          log: { name, version },
          logId: name,
          capabilities: { checksWriters: true, keepsInFolder, ...(keepsMs === undefined ? {} : { keepsMs }) },
        };
      case 'log.cas':
        if (asked.role === 'child' && asked.value !== 'ABORT')
          throw new Refusal({ code: ERROR_CODES.definite, message: 'a child may write ABORT only' });
        return log.write(register, asked.value, { name: asked.writer, role: asked.role });
      case 'log.read':
        return log.read(register);
      case 'log.settings':
        return { settings: (await log.settings?.()) ?? [] };
      case 'log.remove':
        await log.remove?.((params as { readonly registers: readonly Register[] }).registers);
        return {};
      case 'shutdown':
        return {};
      default:
        throw new Refusal({ code: ERROR_CODES.methodNotFound, message: `there is no ${method}` });
    }
  }

  close(): void {
    void this.opened?.then(({ log }) => log.close?.()).catch(() => {});
  }
}
