/** Right and wrong ways to store a promise. Each wrong one is blamed with the sync that it lacks. */
import { execFileSync } from 'node:child_process';
import { afterAll, describe, expect, test } from 'vitest';
import { LOG_CASES } from '../../../../../extras/production/conformance/log/cases/index.ts';
import { broken } from '../../../../../extras/production/test/conformance/log/judged.ts';
import { Servers } from '../../../../../extras/production/test/conformance/log/servers.ts';
import { SEARCH_OF_HOOKS } from '../../../../../test/conformance/harness/power/right-programs.ts';
import { program, user } from '../../../../../test/conformance/harness/power/user.ts';
import { searchRows } from '../../../../../test/search.ts';
import { causeOf, fixOf, pattern } from '../../../../../test/sentences.ts';
import { mariadb, postgres, type Store, withPowerLoss } from './stores.ts';

const adviceOf = (code: string, facts: Record<string, RegExp>) => pattern`${causeOf(code, facts)} Fix ${fixOf(code)}`;
const NO_FSYNC = adviceOf('power/file-not-synced', { file: /books/ });
const NO_FOLDER = adviceOf('power/folder-not-synced', { change: /rename|creation/, file: /books/ });
const IN_WAL = adviceOf('power/sqlite-wal', { unsynced: /.*books-wal \w+/ });
const IN_JOURNAL = adviceOf('power/sqlite-journal', { unsynced: /.*books-journal \w+/ });

type Row = readonly [language: keyof typeof COMMANDS, way: string, blame: RegExp | 'is right'];
const COMMANDS = {
  Python: `python3 ${program('ledger.py')}`,
  'Node.js': `node ${program('ledger.mjs')}`,
  Go: './ledger',
};
const ROWS: readonly Row[] = [
  ...(['Python', 'Node.js', 'Go'] as const).flatMap((language): Row[] => [
    [language, 'rename', NO_FSYNC],
    [language, 'rename-file', NO_FOLDER],
    [language, 'rename-file-folder', 'is right'],
  ]),
  ['Python', 'sqlite-wal-off', pattern`${IN_WAL}|${adviceOf('power/sqlite-journal', { unsynced: /.*books.*/ })}`],
  ['Python', 'sqlite-wal-normal', IN_WAL],
  ['Python', 'sqlite-delete-full', IN_JOURNAL],
  ['Python', 'sqlite-wal-full', 'is right'],
  ['Python', 'sqlite-delete-extra', 'is right'],
  ['Python', 'append', NO_FSYNC],
  ['Python', 'append-dsync', 'is right'],
  ['Python', 'mmap', NO_FSYNC],
  ['Python', 'mmap-msync', 'is right'],
];

test.each(ROWS)('hooks in %s, %s: only a missing sync is blamed', (language, way, blame) => {
  const { run, path } = user();
  const env = { ...process.env, CGO_ENABLED: '0' };
  if (language === 'Go') execFileSync('go', ['build', '-o', 'ledger', program('ledger.go')], { cwd: path, env });
  const words = ['test', 'sink', `hooks:stdio:${COMMANDS[language]} ${way}`];
  const { code, text } = run(
    ...words,
    '--power-loss',
    ...(blame === 'is right' ? SEARCH_OF_HOOKS : ['--case', 'hooks-restarts']),
  );
  expect(code, text).toBe(blame === 'is right' ? 0 : 1);
  if (blame === 'is right') return;
  expect(text).toMatch(blame);
  expect(run(...words, '--no-power-loss', '--case', 'hooks-restarts').code).toBe(0);
});

test('hooks that start a sync and do not wait for it are blamed', () => {
  const { code, text } = user().run(
    'test',
    'sink',
    `hooks:node ${program('unawaited.mjs')}`,
    '--power-loss',
    '--fail-fast',
  );
  expect(code, text).toBe(1);
  expect(text).toMatch(NO_FSYNC);
});

describe('servers under --start-cmd', () => {
  const servers = new Servers();
  afterAll(() => servers.end());
  const CUTS = LOG_CASES.filter(({ id }) => /^(crash-keeps-decisions|power-cut-at-each-sync)$/.test(id));
  const SAFE_REDIS = '--appendonly yes --appendfsync always';

  /** partial-losses.full.test.ts cuts the power of PostgreSQL and etcd too. */
  test.each<readonly [string, () => Promise<Store>]>([
    ['Redis', () => servers.redis(SAFE_REDIS)],
    ['MariaDB', () => mariadb(servers)],
    ...searchRows<readonly [string, () => Promise<Store>]>([
      ['PostgreSQL', () => postgres(servers)],
      ['etcd', () => servers.etcd()],
    ]),
  ])('%s with safe settings keeps its decisions', async (_, store) => {
    expect(broken(await withPowerLoss(await store(), CUTS))).toEqual([]);
  });

  test.each<readonly [string, () => Promise<Store>]>([
    ['PostgreSQL with fsync=off', () => postgres(servers, 'fsync=off')],
    ['PostgreSQL with synchronous_commit=off', () => postgres(servers, 'synchronous_commit=off')],
    ['Redis with everysec', () => servers.redis('--appendonly yes --appendfsync everysec')],
    ['MariaDB with nosync', () => mariadb(servers, '--innodb-flush-method=nosync')],
    ['etcd with --unsafe-no-fsync', () => servers.etcd('--unsafe-no-fsync')],
  ])('%s loses decisions', async (_, store) => {
    expect(broken(await withPowerLoss(await store(), CUTS))).toContainEqual(
      expect.stringContaining('CONTRACT-DURABLE'),
    );
  });
});
