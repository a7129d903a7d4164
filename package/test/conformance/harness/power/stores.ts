/** Real stores that keep their files in FINALITY_DATA_DIR, and the suite of logs on them with `--power-loss`. */
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { targetNamed } from '../../../../../conformance/harness/runner/named-target.ts';
import { runSuite } from '../../../../../conformance/harness/runner/suite.ts';
import type { LogCase } from '../../../../../extras/production/conformance/log/cases/context.ts';
import { LOG } from '../../../../../extras/production/conformance/log/role.ts';
import type { Servers } from '../../../../../extras/production/test/conformance/log/servers.ts';
import type { ConformanceResult } from '../../../../../properties/results/result.ts';

export interface Store {
  readonly url: string;
  readonly start?: string;
}

/** The first start copies what was installed at `installed`, and syncs it. */
function inDataFolder({ url, start }: Required<Store>, installed: string): Store {
  const own = '"$FINALITY_DATA_DIR"/store';
  const copy = `[ -e ${own} ] || { cp -a ${installed} ${own} && sync -f ${own}; }`;
  return { url, start: `${copy}; ${start.replace(new RegExp(`(-D |--datadir=)${installed}`), `$1${own}`)}` };
}

export async function postgres(servers: Servers, ...settings: readonly string[]): Promise<Store> {
  const server = await servers.postgres('shared_buffers=16MB', ...settings);
  return inDataFolder(server, server.data);
}

export async function mariadb(servers: Servers, ...settings: readonly string[]): Promise<Store> {
  const server = await servers.mysql('mariadb', settings);
  return inDataFolder(server, join(server.socket, '..'));
}

/** Plays the first case of the suite, and then these. */
export async function withPowerLoss(
  { url, ...commands }: Store,
  cases: readonly LogCase[],
): Promise<ConformanceResult> {
  const target = await targetNamed(LOG, url, commands);
  if (!target.ok) throw new Error(target.problems.map(({ reason }) => reason).join());
  /** PostgreSQL runs as another user if the test is root. */
  const enterable = (parent: string): string => {
    const folder = mkdtempSync(join(parent, 'finality-power-'));
    chmodSync(folder, 0o711);
    return folder;
  };
  const scratch = enterable(tmpdir());
  try {
    const settings = {
      version: 'test',
      responseTimeoutMs: 60_000,
      level: 'MUST',
      nonce: 'test',
      cutsPower: true,
    } as const;
    const role = { ...LOG, cases: [...LOG.cases.slice(0, 1), ...cases] };
    return await runSuite(role, { ...settings, target: target.value, dataDir: () => enterable(scratch) });
  } finally {
    await target.value.end?.();
    rmSync(scratch, { recursive: true, force: true });
  }
}
