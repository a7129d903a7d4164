/**
 * The delegator as `finality test delegator` drives it. Its clock is that of the harness, so it asks agents only when it
 * is told that time has passed.
 */
import { join } from 'node:path';
import { Delegator, type Trust } from './delegator.ts';
import { type Delegation, isBudgetHeld, isOpen, Records } from './records.ts';

interface Params {
  readonly dataDir: string;
  readonly trust: Trust;
  readonly now: number;
  readonly delegation: string;
  readonly agent: string;
  readonly organization: string;
  readonly taskClass: string;
  readonly hasSharedCoordinator: boolean;
  readonly text: string;
  readonly budget: number;
  readonly by: string;
  readonly reason: string;
  readonly ms: number;
}

export const createDelegator = (): Adapter => new Adapter();

export class Adapter {
  now = 0;
  #started: Delegator | undefined;

  get delegator(): Delegator {
    if (this.#started === undefined) throw new Error('initialize comes first');
    return this.#started;
  }

  start(dataDir: string, trust: Trust): Delegator {
    return new Delegator(new Records(join(dataDir, 'delegator.db')), trust);
  }

  withBudgetHeld(id?: string): readonly Delegation[] {
    const { records } = this.delegator;
    return (id === undefined ? records.unsettled() : records.where('id = ?', id)).filter(isBudgetHeld);
  }

  async handle(method: string, given: unknown): Promise<object> {
    const params = given as Params;
    switch (method) {
      case 'initialize': {
        this.#started = this.start(params.dataDir, params.trust);
        this.now = params.now;
        const delegator = { name: 'reference delegator', version: '1' };
        return { protocolVersion: '0.1', delegator, capabilities: { virtualClock: true, earlierA2a: true } };
      }
      case 'delegation.begin': {
        const isReadOnly = params.taskClass === 'read_only' || params.hasSharedCoordinator;
        await this.delegator.delegate({ ...params, id: params.delegation, isReadOnly });
        return {};
      }
      case 'delegation.cancel':
        await this.delegator.cancel(params.delegation);
        return {};
      case 'delegation.writeOff':
        this.delegator.writeOff(params.delegation, params.by, params.reason);
        return {};
      case 'delegation.list':
        return { delegations: this.delegator.records.listed().map(shown) };
      case 'budget.held':
        return { held: this.withBudgetHeld(params.delegation).length > 0 };
      case 'clock.advance':
        this.now += params.ms;
        for (const { id } of this.withBudgetHeld()) await this.delegator.settle(id);
        return { now: this.now };
      default:
        throw Object.assign(new Error(`There is no method ${method}`), { code: -32601 });
    }
  }

  close(): void {
    this.#started?.records.close();
  }
}

function shown(row: ReturnType<Records['listed']>[number]): object {
  const obligation = isOpen(row) ? 'open' : row.obligation;
  return { delegation: row.id, obligation, references: JSON.parse(row.references) };
}
