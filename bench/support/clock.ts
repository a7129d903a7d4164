/** The rows of `npm run bench -- effects` about `clock`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { OlderFile } from '../../conformance/harness/effects-file/migration/older-schema.ts';
import { testEffects } from '../../extras/effects/library/test-effects.ts';
import { ScheduleRunner } from '../../extras/effects/search/runner.ts';
import { BASE, EXPIRY, EXPIRY_SHOP, twin } from '../../extras/effects/test/clock/files.ts';
import { specOfOlder } from '../../test/conformance/harness/effects-file/older-files.ts';
import { rounded } from './applications.ts';

const PLAYS = 7;

export const BACKING_OFF: OlderFile = {
  ...BASE,
  run: 'for try in 1 2 3; do curl -sf -H "Idempotency-Key: k" -d order={order} $BANK_URL/charges && exit; sleep 10; done; exit 1',
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
};

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work();
  return (performance.now() - began) / 1000;
}

/** The median of the schedule without faults, each time in a new process. */
async function scheduleSeconds(file: OlderFile): Promise<number> {
  const player = new ScheduleRunner({ spec: specOfOlder(file), here: EXPIRY, isContained: false });
  const all: number[] = [];
  for (let play = 0; play < PLAYS; play++) all.push(await secondsOf(() => player.play([], undefined)));
  await player.close();
  return all.sort((a, b) => a - b)[PLAYS >> 1] ?? 0;
}

const compared = (without: number, withClock: number) => ({
  msWithout: Math.round(1000 * without),
  msWith: Math.round(1000 * withClock),
  ratio: rounded(withClock / without),
});

/** A horizon of two days beside the default one. */
export async function twoDays() {
  const shop = twin(EXPIRY_SHOP, true);
  const measured = async (file: OlderFile) =>
    compared(await scheduleSeconds({ ...file, clock: undefined }), await scheduleSeconds({ ...file, clock: '2d' }));
  return {
    server: await measured(shop),
    serverWithJob: await measured({ ...shop, recover: 'node -e 0' }),
    script: await measured(BACKING_OFF),
  };
}

/** The default clock beside real time. */
export async function backoff() {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  const path = join(folder, 'backoff.effects.json');
  writeFileSync(path, JSON.stringify(BACKING_OFF));
  const measured = (realTime: boolean) => secondsOf(() => testEffects(path, { depth: 1, yesSandbox: true, realTime }));
  try {
    return compared(await measured(true), await measured(false));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
