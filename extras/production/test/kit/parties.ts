/** What stands around a kit in its tests: a PED, a log, a provider, and a journal in memory. */
import { setImmediate as breathe } from 'node:timers/promises';
import { type IssuedChild, Issuer } from '../../../../conformance/harness/simulated/issuer.ts';
import type { DecisionLog } from '../../../../conformance/kit/contract/decision-log.ts';
import type { Decision } from '../../../../model/names.ts';
import type { HookCall, JournalStore, Row, SinkHooks } from '../../sink/index.ts';

export { KEYS } from '../../../../conformance/harness/simulated/keys.ts';

export const SINK_ID = 'bank';

/** The result issues one child at each call. */
export function ped(now = Date.now()): (ttlMs?: number) => IssuedChild {
  const issuer = new Issuer(SINK_ID, 'shop');
  return (ttlMs = 600_000) => issuer.composite(now, { ttlMs }).children[0] as IssuedChild;
}

export class MemoryLog implements Pick<DecisionLog, 'read' | 'write'> {
  readonly decided = new Map<string, Decision>();
  isDown = false;

  read: DecisionLog['read'] = async ({ compositeId }) => {
    if (this.isDown) throw new Error('the log is down');
    return { value: this.decided.get(compositeId) ?? 'EMPTY' };
  };

  write: DecisionLog['write'] = async (register, wanted) => {
    if (this.isDown) throw new Error('the log is down');
    const value = this.decided.get(register.compositeId);
    this.decided.set(register.compositeId, value ?? wanted);
    return value === undefined ? { outcome: 'won' } : { outcome: 'refused', value };
  };
}

type Call = Pick<HookCall, 'reservationId' | 'idempotencyKey' | 'compositeId'>;

/** It forgets a key at once, so every post is another effect: only the kit stands between it and a double. */
export class Provider implements SinkHooks {
  readonly held = new Set<string>();
  /** By composite. */
  readonly effects = new Map<string, number>();
  private readonly released = new Set<string>();
  private readonly posted = new Set<string>();

  reserve = ({ reservationId }: Call) => {
    if (this.released.has(reservationId)) return 'refused' as const;
    this.held.add(reservationId);
    return { outcome: 'done', reference: `hold for ${reservationId}` } as const;
  };

  post = ({ reservationId, idempotencyKey, compositeId }: Call) => {
    this.held.delete(reservationId);
    this.posted.add(idempotencyKey);
    this.effects.set(compositeId, (this.effects.get(compositeId) ?? 0) + 1);
    return { outcome: 'done', reference: `payment for ${compositeId}` } as const;
  };

  release = ({ reservationId }: Call) => {
    this.released.add(reservationId);
    return this.held.delete(reservationId) ? ('done' as const) : ('absent' as const);
  };

  lookup = ({ idempotencyKey }: Call) => (this.posted.has(idempotencyKey) ? ('done' as const) : ('absent' as const));
}

/** Like a database, it answers later, and gives out only the rows that it is asked for. */
export function storeOver(kept: Map<string, Row>): Required<Pick<JournalStore, 'load' | 'read' | 'write'>> {
  return {
    load: async (which) => [...kept.values()].filter(({ isLive }) => isLive || which === 'all'),
    read: (keys) => breathe(keys.flatMap((key) => kept.get(key) ?? [])),
    async write(rows) {
      await breathe();
      for (const row of rows) {
        if (row.value === null) kept.delete(row.key);
        else kept.set(row.key, row);
      }
    },
  };
}
