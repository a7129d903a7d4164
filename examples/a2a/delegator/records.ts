/**
 * What the delegator must not forget. A record has two lives: that of the task, as the agent tells it, and that of the
 * obligation. The budget follows the second one.
 */
import { Database, type DatabaseOptions } from '../database.ts';

export type Obligation =
  'none' | 'revocation_pending_compensation' | 'compensation_unconfirmed' | 'escalated' | 'discharged' | 'written_off';

export interface Delegation {
  readonly id: string;
  /** Base address of the agent, where its card is. */
  readonly agent: string;
  /** The address to which the task was sent. */
  readonly endpoint: string;
  readonly organization: string;
  readonly budget: number;
  readonly isReadOnly: boolean;
  readonly taskId: string | null;
  readonly isRevoked: boolean;
  /** The first terminal state that was heard; TASK_NOT_FOUND if the agent has forgotten a revoked task. */
  readonly ended: string | null;
  readonly key: string | null;
  readonly obligation: Obligation;
  /** Payload of the statement that counted. */
  readonly statement: string | null;
  /** For people: what was heard last, or who wrote it off and why. */
  readonly note: string | null;
}

/** The only place that says when money is free again. */
export function isBudgetHeld({ obligation, ended }: Delegation): boolean {
  switch (obligation) {
    case 'discharged':
    case 'written_off':
      return false;
    case 'none':
      return ended === null;
    default:
      return true;
  }
}

export const isOpen = ({ obligation }: Pick<Delegation, 'obligation'>): boolean =>
  obligation === 'revocation_pending_compensation' || obligation === 'compensation_unconfirmed';

type Row = Omit<Delegation, 'isReadOnly' | 'isRevoked'> & { readonly isReadOnly: 0 | 1; readonly isRevoked: 0 | 1 };

export class Records {
  readonly db: Database;

  constructor(file: string, options: DatabaseOptions = {}) {
    this.db = new Database(file, options);
    this.db.exec(`
      create table if not exists delegations (
        id text primary key, agent text not null, endpoint text not null, organization text not null, budget real not null,
        isReadOnly integer not null, isRevoked integer not null default 0, taskId text, ended text, key text,
        obligation text not null default 'none', statement text, note text);
      create table if not exists serials (agent text primary key, serial integer not null);`);
  }

  close(): void {
    this.db.close();
  }

  add(row: Pick<Delegation, 'id' | 'agent' | 'endpoint' | 'organization' | 'budget' | 'isReadOnly'>): void {
    const { id, agent, endpoint, organization, budget, isReadOnly } = row;
    const insert =
      'insert into delegations (id, agent, endpoint, organization, budget, isReadOnly) values (?, ?, ?, ?, ?, ?)';
    this.db.run(insert, id, agent, endpoint, organization, budget, isReadOnly ? 1 : 0);
  }

  all(): readonly Delegation[] {
    return this.where('true');
  }

  /** Those whose obligation is not over. */
  unsettled(): readonly Delegation[] {
    return this.where(`obligation not in ('discharged', 'written_off') and (obligation <> 'none' or ended is null)`);
  }

  /** What reconciliation is shown. `references` is the JSON text of an array. */
  listed(): readonly (Pick<Delegation, 'id' | 'obligation'> & { readonly references: string })[] {
    return this.db.all(`select id, obligation, (select json_group_array(value ->> 'reference')
      from json_each(statement, '$.effects')) as "references" from delegations order by rowid`);
  }

  where(condition: string, ...values: readonly string[]): readonly Delegation[] {
    const rows = this.db.all<Row>(`select * from delegations where ${condition} order by rowid`, ...values);
    return rows.map((row) => ({ ...row, isReadOnly: row.isReadOnly === 1, isRevoked: row.isRevoked === 1 }));
  }

  get(id: string): Delegation {
    const [found] = this.where('id = ?', id);
    if (found === undefined) throw new Error(`There is no delegation ${id}`);
    return found;
  }

  revoke(id: string): void {
    this.db.run('update delegations set isRevoked = 1 where id = ?', id);
  }

  hearTask(id: string, taskId: string): void {
    this.db.run('update delegations set taskId = coalesce(taskId, ?) where id = ?', taskId, id);
  }

  /** The first terminal state stays. */
  hearEnd(id: string, state: string): void {
    this.db.run('update delegations set ended = coalesce(ended, ?) where id = ?', state, id);
  }

  /** Opens the obligation under this key, unless it has one: the first key stays. */
  open(id: string, key: string): void {
    this.db.run(
      `update delegations set key = ?, obligation = 'revocation_pending_compensation' where id = ? and key is null`,
      key,
      id,
    );
  }

  /** Moves an open obligation on. One that is over, or in the hands of a person, stays as it is. */
  move(
    id: string,
    to: 'compensation_unconfirmed' | 'escalated' | 'discharged',
    note: string,
    statement?: string,
  ): void {
    this.db.run(
      `update delegations set obligation = ?, note = ?, statement = coalesce(statement, ?) where id = ?
        and obligation in ('revocation_pending_compensation', 'compensation_unconfirmed')`,
      to,
      note,
      statement ?? null,
      id,
    );
  }

  writeOff(id: string, note: string): boolean {
    const changes = this.db.run(
      `update delegations set obligation = 'written_off', note = ? where id = ?
        and obligation in ('revocation_pending_compensation', 'compensation_unconfirmed', 'escalated')`,
      note,
      id,
    );
    return changes === 1;
  }

  /** False if a later card of this agent has been seen. */
  isNewest(agent: string, serial: number): boolean {
    this.db.run(
      'insert into serials values (?, ?) on conflict do update set serial = max(serial, excluded.serial)',
      agent,
      serial,
    );
    const [row] = this.db.all<{ serial: number }>('select serial from serials where agent = ?', agent);
    return row?.serial === serial;
  }
}
