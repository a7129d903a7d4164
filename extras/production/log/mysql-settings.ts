/**
 * Reads the settings of MariaDB or MySQL that decide whether a decision survives a crash or a failover; mysql.ts reports them. `checkedSetting` attaches the
 * risk and the remedy if a value is wrong, and `unreadableSetting` stands for a setting that the server did not show.
 */
import type { Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { checkedSetting, messageOf, unreadableSetting } from './store.ts';

type Query = (sql: string) => Promise<readonly Readonly<Record<string, unknown>>[]>;

const FLUSH = 'innodb_flush_log_at_trx_commit';
/** After its timeout, semi-synchronous replication goes on asynchronously. */
const LONG_ENOUGH_MS = 86_400_000;

type Switch = readonly [name: string, wrong: RegExp, risk: string, remedy: string];

/** A server that does not show one of these has no such switch. */
const OF_SOME_SERVERS: readonly Switch[] = [
  [
    'innodb_flush_method',
    /^(nosync|littlesync|O_DIRECT_NO_FSYNC)$/i,
    'some files are never synced, so a power failure can lose decisions',
    'set innodb_flush_method = O_DIRECT or fsync',
  ],
  ['Innodb_redo_log_enabled', /^OFF$/, 'a crash can lose every decision', 'run ALTER INSTANCE ENABLE INNODB REDO_LOG'],
  ['sync_frm', /^OFF$/, 'a power failure can lose a new table of decisions', 'set sync_frm = ON'],
];

export async function mysqlSettings(query: Query): Promise<readonly Setting[]> {
  const rows = [...(await query('SHOW GLOBAL VARIABLES')), ...(await query('SHOW GLOBAL STATUS'))];
  const all = new Map(
    rows.map((row) => [String(row.Variable_name).replace('_master_', '_source_'), String(row.Value)]),
  );
  const one = (name: string, right: RegExp, risk: string, remedy: string): Setting => {
    const value = all.get(name);
    if (value === undefined) return unreadableSetting(name, 'the server does not show it', 'test a server that does');
    return checkedSetting(name, value, !right.test(value), risk, `set ${name} = ${remedy}`);
  };
  const always = [
    one(FLUSH, /^[13]$/, 'a crash or a power failure forgets the decisions of the last second', '1'),
    one('innodb_doublewrite', /^(ON|DETECT_AND_RECOVER)$/, 'a power failure can damage the table of decisions', 'ON'),
    ...OF_SOME_SERVERS.flatMap(([name, wrong, risk, remedy]) => {
      const value = all.get(name);
      return value === undefined ? [] : [checkedSetting(name, value, wrong.test(value), risk, remedy)];
    }),
    ...debugNoSync(all),
  ];
  /** Without a binary log there is no replica. */
  if (all.get('log_bin') === 'OFF') return always;
  return [
    ...always,
    one('sync_binlog', /^1$/, 'after a power failure, recovery rolls back decisions that the binary log has lost', '1'),
    await replicasOf(all, query),
  ];
}

/** MariaDB shows `--debug-no-sync` nowhere, but its count of syncs stays at 0, even after a table was created. */
function debugNoSync(all: ReadonlyMap<string, string>): readonly Setting[] {
  const syncs = all.get('Syncs');
  if (syncs === undefined) return [];
  const isOn = syncs === '0';
  const risk = 'syncs are left out, so a power failure can lose the table of decisions';
  return [checkedSetting('debug_no_sync', isOn ? 'ON' : 'OFF', isOn, risk, 'start the server without --debug-no-sync')];
}

async function replicasOf(all: ReadonlyMap<string, string>, query: Query): Promise<Setting> {
  const name = 'asynchronous replicas';
  let connected: number;
  try {
    connected = await countReplicas(all, query);
  } catch (error) {
    return unreadableSetting(name, messageOf(error), 'GRANT PROCESS ON *.* TO the user');
  }
  const isWaitedFor =
    all.get('Rpl_semi_sync_source_status') === 'ON' &&
    all.get('rpl_semi_sync_source_wait_point') === 'AFTER_SYNC' &&
    Number(all.get('rpl_semi_sync_source_timeout')) >= LONG_ENOUGH_MS;
  const count = Math.max(0, connected - (isWaitedFor ? Number(all.get('Rpl_semi_sync_source_clients')) : 0));
  return checkedSetting(
    name,
    String(count),
    count !== 0,
    'one that is promoted forgets the decisions that it has not received, and a second writer wins',
    'replicate semi-synchronously, with AFTER_SYNC and a timeout of a day or more, or never promote one',
  );
}

async function countReplicas(all: ReadonlyMap<string, string>, query: Query): Promise<number> {
  /** MariaDB shows it to every user. */
  if (all.has('Slaves_connected')) return Number(all.get('Slaves_connected'));
  /** MySQL counts each request for its binary log here, among others: at 0 no replica has come since its start. */
  if (all.get('Com_admin_commands') === '0') return 0;
  /** Without PROCESS this fails, while the list of processes would only leave out those of other users. */
  await query('SELECT 1 FROM information_schema.innodb_trx LIMIT 1');
  return (await query('SHOW PROCESSLIST')).filter(({ Command }) => String(Command).startsWith('Binlog Dump')).length;
}
