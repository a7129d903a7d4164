/** The settings of PostgreSQL that decide whether a decision is kept. */
import type { Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { setting, unread } from './store.ts';

/**
 * Every role sees a row for each standby, but only `pg_read_all_stats` sees its state. A standby that is away is known by
 * its slot.
 */
export const SETTINGS = `SELECT
  current_setting('fsync') AS fsync,
  current_setting('full_page_writes') AS pages,
  current_setting('synchronous_standby_names') AS names,
  ARRAY(SELECT coalesce(sync_state, 'hidden') FROM pg_stat_replication) AS states,
  (SELECT count(*)::int FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active) AS away`;

type Shown = Readonly<Record<'fsync' | 'pages' | 'commit' | 'names', string>> & {
  readonly states: readonly string[];
  readonly away: number;
};

export function settingsIn(shown: Shown): readonly Setting[] {
  const { fsync, pages, commit, names, states } = shown;
  const on = (name: string, value: string, isWrong: boolean, risk: string) =>
    setting(name, value, isWrong, risk, `set ${name} = on`);
  return [
    on('fsync', fsync, fsync === 'off', 'a power failure can lose every decision'),
    on('full_page_writes', pages, pages === 'off', 'a power failure can damage the table of decisions'),
    commit === 'local'
      ? on('synchronous_commit', commit, names !== '' || states.length > 0, 'a commit waits for no standby')
      : on('synchronous_commit', commit, commit === 'off', 'a crash forgets the decisions of the last moments'),
    standbysOf(shown),
  ];
}

function standbysOf({ names, states, away }: Shown): Setting {
  const name = 'asynchronous standbys';
  /** A `potential` one is not waited for either. */
  const count = away + states.filter((state) => names === '' || /^(async|potential)$/.test(state)).length;
  if (count === 0 && states.includes('hidden'))
    return unread(name, 'this role does not see which standbys are waited for', 'GRANT pg_read_all_stats TO the role');
  return setting(
    name,
    String(count),
    count > 0,
    'one that is promoted forgets the decisions that it has not received, and a second writer wins',
    `name them in synchronous_standby_names, or never promote one${away > 0 ? '; drop the slot of one that is gone' : ''}`,
  );
}
