/**
 * Checks the settings of PostgreSQL that decide whether a write survives a crash or a failover, for the log and the journal. A caller runs the query
 * `SETTINGS_QUERY`, with a further column `commit` for its `synchronous_commit`, and passes the row to `durabilitySettingsIn`.
 */
import type { Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { checkedSetting, unreadableSetting } from './store.ts';

/** A backup, an archiver of the WAL and a reader of changes, such as Debezium, are sent the WAL too. No failover promotes them. */
const IS_NO_STANDBY = `application_name IN ('pg_basebackup', 'pg_receivewal', 'barman_receive_wal', 'barman_streaming_backup')
  OR EXISTS (SELECT FROM pg_replication_slots WHERE slot_type = 'logical' AND active_pid = pid)`;
/** A commit may then wait for this receiver in place of a standby. */
const MAY_BE_AWAITED = `application_name <> 'pg_basebackup' AND current_setting('synchronous_standby_names') <> '' AND (
  strpos(current_setting('synchronous_standby_names'), '*') > 0
  OR strpos(lower(current_setting('synchronous_standby_names')), lower(application_name)) > 0)`;

/**
 * Every role sees a row for each standby, but only `pg_read_all_stats` sees its state. A standby that is away is known by
 * its slot.
 */
export const SETTINGS_QUERY = `SELECT
  current_setting('fsync') AS fsync,
  current_setting('full_page_writes') AS pages,
  current_setting('synchronous_standby_names') AS names,
  ARRAY(SELECT coalesce(sync_state, 'hidden') FROM pg_stat_replication WHERE NOT (${IS_NO_STANDBY}) OR (${MAY_BE_AWAITED})) AS states,
  (SELECT count(*)::int FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active) AS away`;

type Shown = Readonly<Record<'fsync' | 'pages' | 'commit' | 'names', string>> & {
  readonly states: readonly string[];
  readonly away: number;
};

export function durabilitySettingsIn(shown: Shown): readonly Setting[] {
  const { fsync, pages, commit, names, states } = shown;
  const on = (name: string, value: string, isWrong: boolean, risk: string) =>
    checkedSetting(name, value, isWrong, risk, `set ${name} = on`);
  return [
    on('fsync', fsync, fsync === 'off', 'a power failure can lose every decision'),
    on('full_page_writes', pages, pages === 'off', 'a power failure can damage the table of decisions'),
    commit === 'local'
      ? on('synchronous_commit', commit, names !== '' || states.length > 0, 'a commit waits for no standby')
      : on('synchronous_commit', commit, commit === 'off', 'a crash forgets the decisions of the last moments'),
    standbysOf(shown),
  ];
}

/**
 * Reads `synchronous_standby_names`, such as `ANY 1 (a, b)`, `FIRST 1 (a, b)`, `1 (a, b)` or `a, b`. Each of these lists two
 * standbys, and lets a commit wait for one.
 */
function standbysIn(names: string): { readonly awaited: number; readonly listed: number } {
  const [, awaited = '1', list = names] = /^\s*(?:any\s+|first\s+)?(\d+)\s*\((.*)\)\s*$/is.exec(names) ?? [];
  const listed = list.match(/"(?:[^"]|"")*"|[^\s,]+/g)?.filter((each) => each !== '*') ?? [];
  return { awaited: names === '' ? 0 : Number(awaited), listed: new Set(listed).size };
}

function standbysOf({ names, states, away }: Shown): Setting {
  const name = 'asynchronous standbys';
  const { awaited, listed } = standbysIn(names);
  const neverAwaited = away + states.filter((state) => /^(async|potential)$/.test(state)).length;
  /** A commit waits for only so many members of a quorum, and a failover may promote one of the others. */
  const beyondAwaited = Math.max(listed, away + states.length) - awaited;
  const count = Math.max(neverAwaited, beyondAwaited);
  if (count === 0 && states.includes('hidden'))
    return unreadableSetting(
      name,
      'this role does not see which standbys are waited for',
      'GRANT pg_read_all_stats TO the role',
    );
  return checkedSetting(
    name,
    String(count),
    count > 0,
    'one that is promoted forgets the decisions that it has not received, and a second writer wins',
    `let synchronous_standby_names wait for every standby, as 'ANY 2 (a, b)' does, or never promote one${away > 0 ? '; drop the slot of one that is gone' : ''}`,
  );
}
