/** The row of `npm run bench -- effects` that compares whole searches of depth 1 with those of release 0.5.0, on right programs. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { OlderFile } from '../../conformance/harness/effects-file/migration/older-schema.ts';
import { EXPIRY_SHOP, twin } from '../../extras/effects/test/clock/files.ts';
import { wallet } from '../../extras/effects/test/small-programs.ts';
import { shopOnQueue, shopOnRedis } from '../../extras/effects/test/workers/files.ts';
import { rounded } from './applications.ts';
import { buildOfCommit, buildOfWorkingTree, type Side } from './builds.ts';
import { BACKING_OFF } from './clock.ts';

const RELEASE = '54ba82cd';

const SHOP = twin(EXPIRY_SHOP, true);
const WALLET = wallet('mark-in-transaction');
const CHARGE = `curl -s -o /dev/null -w '%{http_code}' -H "Idempotency-Key: {order}" -d order={order} $BANK_URL/charges`;
const CAREFUL = `for try in 1 2 3; do case $(${CHARGE}) in 200) exit 0;; 402) exit 1;; esac; sleep 10; done; exit 2`;

/** Without a written clock, the release would only measure the pauses of the script. */
const FILES: Readonly<Record<string, OlderFile>> = {
  shopWithClock: SHOP,
  shop: { ...SHOP, clock: undefined },
  databaseWithClock: { ...WALLET, clock: '2d' },
  database: WALLET,
  scriptWithClock: { ...BACKING_OFF, run: CAREFUL, outcome: { done: [0], failed: [1], unknown: [2] }, clock: '2d' },
  workerOnRedis: shopOnRedis('right'),
  workerOnRq: shopOnQueue('rq', 'right', {}),
};

/** It throws unless the search passes. */
function searched({ command }: Side, path: string) {
  const args = [command, 'test', 'effects', path, '--depth', '1', '--yes-sandbox', '--json'];
  const began = performance.now();
  const printed = execFileSync(process.execPath, args, { encoding: 'utf8', stdio: 'pipe' });
  const seconds = rounded((performance.now() - began) / 1000);
  const { search } = JSON.parse(printed) as { readonly search: { readonly levels: readonly { ran: number }[] } };
  return { schedules: search.levels[1]?.ran, seconds };
}

export function againstRelease(built: string | undefined) {
  const work = mkdtempSync(join(tmpdir(), 'effects-bench-'));
  try {
    const [theirs, ours] = [buildOfCommit(RELEASE, work, built), buildOfWorkingTree()];
    const rows = Object.entries(FILES).map(([name, file]) => {
      const path = join(work, `${name}.effects.json`);
      writeFileSync(path, JSON.stringify(file));
      const [release, now] = [searched(theirs, path), searched(ours, path)];
      return [name, { release, now, ratio: rounded(now.seconds / release.seconds) }] as const;
    });
    return Object.fromEntries(rows);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
