/** The target `builtin:reference`: a correct decision log, with one write-once register for each composite id and digest. */

import {
  Refusal,
  type TargetHost,
  type TargetObject,
} from '../../../../../conformance/harness/process/targets/in-process.ts';
import { ERROR_CODES } from '../../../../../conformance/kit/contract/errors.ts';

interface RegisterEntry {
  readonly value: string;
  readonly writer: string;
  readonly isRetired?: true;
}

interface LogRequest {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly value: string;
  readonly writer: string;
  readonly role: string;
}

const valueIn = ({ value, isRetired }: RegisterEntry): object =>
  isRetired ? { value: 'RETIRED', retiredValue: value } : { value };

export class ReferenceLog implements TargetObject {
  /** This map is the host's simulated disk, so a write is durable before its response. */
  registers: Map<string, RegisterEntry>;
  capabilities: object = { keepsInFolder: true, checksWriters: true, retires: true };

  constructor({ disk }: TargetHost) {
    this.registers = disk as Map<string, RegisterEntry>;
  }

  async handle(method: string, params: unknown): Promise<object> {
    const request = params as LogRequest;
    switch (method) {
      case 'initialize': {
        const log = { name: 'built-in log', version: '1' };
        return { protocolVersion: '0.1', log, logId: 'builtin', capabilities: this.capabilities };
      }
      case 'log.cas':
        if (this.mayWrite(request)) return this.write(request, this.registers.get(this.keyOf(request)));
        throw new Refusal({ code: ERROR_CODES.definite, message: 'a child may write ABORT only' });
      case 'log.read':
        return this.read(request);
      case 'log.retire':
        this.retire(this.keyOf(request));
        return {};
      case 'log.settings':
        return { settings: [{ name: 'storage', value: 'written before a write is answered' }] };
      case 'log.remove':
      case 'shutdown':
        return {};
      default:
        throw new Refusal({ code: ERROR_CODES.methodNotFound, message: `a log has no ${method}` });
    }
  }

  mayWrite({ role, value }: LogRequest): boolean {
    return role !== 'child' || value === 'ABORT';
  }

  /** Nothing is awaited between reading `held` and writing, which makes the compare-and-set atomic. */
  async write(request: LogRequest, held: RegisterEntry | undefined): Promise<object> {
    if (held !== undefined) return { outcome: 'refused', ...valueIn(held) };
    this.store(this.keyOf(request), { value: request.value, writer: request.writer });
    return { outcome: 'won', value: request.value };
  }

  read(request: LogRequest): { readonly value?: string; readonly writer?: string } {
    const held = this.registers.get(this.keyOf(request));
    return held === undefined ? { value: 'EMPTY' } : { ...valueIn(held), writer: held.writer };
  }

  /** A retired register keeps its decision, so that it is never taken for empty. */
  retire(key: string): void {
    const held = this.registers.get(key);
    if (held !== undefined) this.store(key, { ...held, isRetired: true });
  }

  keyOf({ compositeId, compositeDigest }: LogRequest): string {
    return `${compositeId}\n${compositeDigest}`;
  }

  store(key: string, entry: RegisterEntry): void {
    this.registers.set(key, entry);
  }
}
