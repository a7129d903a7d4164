/**
 * Starts the user's probe, a program that looks at the real system behind a sink, and wraps it as an `EffectSource`. The probe lists the effects and
 * reservations, and declares how long they take to show (`settleMs`). If it declares `claims`, it can also try to take a reserved resource, as
 * another customer would.
 */

import { ProbeProcess } from '../../harness/process/probe-process.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { PROBE_METHODS } from '../../kit/contract/probe-methods.ts';
import type { EffectSource, SeenEffect, SeenReservation } from './effect-source.ts';

export async function openProbe(command: string, dataDir: string, responseTimeoutMs: number): Promise<EffectSource> {
  const probe = await ProbeProcess.start(PROBE_METHODS, command, dataDir, responseTimeoutMs);
  const { name, settleMs, claims } = await probe.ask('probe.describe', {}).catch(async (error: unknown) => {
    await probe.end();
    throw error;
  });
  return {
    name: `the probe "${name}"`,
    settleMs,
    effects: async (): Promise<readonly SeenEffect[]> => (await probe.ask('probe.effects', {})).effects,
    reservations: async (): Promise<readonly SeenReservation[]> =>
      (await probe.ask('probe.reservations', {})).reservations,
    ...(claims === true
      ? {
          claim: async ({ compositeId, childId, act }: IssuedChild) =>
            (await probe.ask('probe.claim', { compositeId, childId, act })).claimed,
        }
      : {}),
    end: () => probe.end(),
  };
}
