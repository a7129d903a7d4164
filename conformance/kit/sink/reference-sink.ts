/**
 * The reference sink (`builtin:reference`) is the kit inside the harness's process. Its hooks call the simulated provider (`world.*`), and it uses
 * the simulated log and disk.
 */
import { isDefinite, Refusal } from '../contract/errors.ts';
import type { TargetHost } from '../contract/target-host.ts';
import type { HookAnswer, Hooks } from './hooks.ts';
import { ALERT_AFTER_MS, GRACE_MS, type JournalStore, type KitDependencies, type Row } from './options.ts';
import { KitUnderTest } from './under-test.ts';

export interface ProviderAnswer {
  readonly accepted?: boolean;
  readonly final?: boolean;
  readonly found?: boolean;
  readonly providerReference?: string;
}

/** Returns correct hooks for the provider that the harness simulates. */
export function providerHooks(host: Pick<TargetHost, 'call'>): Required<Hooks> {
  /** Calls the provider. `negative` is the outcome if the provider refuses permanently, or if a look-up finds nothing. */
  async function ask<Negative extends 'refused' | 'absent' | 'not now'>(
    method: string,
    params: object,
    negative: Negative,
  ): Promise<HookAnswer<Negative | 'done' | 'not now' | 'unknown'>> {
    try {
      const { accepted, final, found, providerReference } = (await host.call(method, params)) as ProviderAnswer;
      if (accepted || found) return { outcome: 'done', reference: providerReference ?? '' };
      return final || negative === 'absent' ? negative : 'not now';
    } catch (error) {
      return error instanceof Refusal && isDefinite(error.error) ? 'not now' : 'unknown';
    }
  }
  const post: Hooks['post'] = ({ compositeId, childId, act, handleId, idempotencyKey }) => {
    const effectId = `effect of ${handleId}`;
    return ask('world.post', { effectId, compositeId, childId, act, handleId, idempotencyKey }, 'refused');
  };
  return {
    reserve: ({ reservationId, handleId, compositeId, childId, idempotencyKey }) =>
      ask('world.reserve', { reservationId, handleId, compositeId, childId, idempotencyKey }, 'refused'),
    post,
    reverse: post,
    release: ({ reservationId, handleId, idempotencyKey }) =>
      ask('world.release', { reservationId, handleId, idempotencyKey }, 'not now'),
    lookUp: ({ idempotencyKey }) => ask('world.lookup', { idempotencyKey }, 'absent'),
  };
}

/** The whole journal is one value on the disk, so that a write is atomic. */
function journalOn(host: TargetHost): JournalStore {
  const kept = new Map<string, Row>();
  return {
    async load() {
      for (const row of (host.disk.get('journal') ?? []) as readonly Row[]) kept.set(row.key, row);
      return [...kept.values()];
    },
    async write(rows) {
      for (const row of rows) {
        if (row.value === null) kept.delete(row.key);
        else kept.set(row.key, row);
      }
      host.disk.set('journal', [...kept.values()]);
    },
  };
}

export class ReferenceSink extends KitUnderTest {
  readonly host: TargetHost;

  /** No call has a timeout, because the harness sends an error in place of a reply that is lost. */
  constructor(host: TargetHost, hooks: Hooks = providerHooks(host), names?: Pick<KitDependencies, 'name' | 'sinkId'>) {
    super({
      ...(names ?? { name: 'reference sink', sinkId: 'builtin-sink' }),
      hooks,
      store: journalOn(host),
      graceMs: GRACE_MS,
      alertAfterMs: ALERT_AFTER_MS,
      askLog: (method, params) => host.call(method, params),
      alert: (alert) => host.notify('alert', alert),
      withTimeout: (answer) => answer,
      warn: () => {},
      close: async () => {},
    });
    this.host = host;
  }
}
