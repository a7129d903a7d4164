/** A prepared transaction that nobody has decided keeps its locks for ever. */
import type { Database } from '../database/database.ts';
import type { Spec } from '../file/spec.ts';
import type { Harm } from '../rules/index.ts';
import { CLIENT, callsIn, type Event } from '../verdict/events.ts';
import type { Judged } from './play.ts';

interface Ended {
  readonly spec: Spec;
  readonly database: Database | undefined;
  readonly events: readonly Event[];
}

const LEFT: Harm = {
  rule: 'SAGA-LEAK',
  effect: 'prepared-transaction',
  harm: 'a prepared transaction is left over, and keeps its locks',
  cause: 'PREPARE TRANSACTION was followed by neither COMMIT PREPARED nor ROLLBACK PREPARED',
  fix: 'decide what pg_prepared_xacts lists: when the program starts, or in a job that the file names as "recover"',
  reason: { code: 'left/prepared', facts: {} },
};

/** The transaction may be the hold that a client has asked for, and has not ended. */
function mayHold({ spec, events }: Ended): boolean {
  const requests = callsIn(events).filter(({ from }) => from === CLIENT);
  const claimsOf = (name: string | null) => [
    ...(spec.actions.find((each) => each.name === name)?.claims.values() ?? []),
  ];
  const holds = requests.filter(({ verb, effect }) => verb === 'prepare' || claimsOf(effect).includes('held'));
  const ends = requests.filter(
    (each) => each.heard === 'ok' && !holds.includes(each) && (each.verb !== 'do' || claimsOf(each.effect).length > 0),
  );
  return holds.some(
    (hold) =>
      hold.heard !== 'refused' &&
      !ends.some((end) => end.subject === hold.subject && requests.indexOf(end) > requests.indexOf(hold)),
  );
}

export async function withLeftovers(run: Ended, judged: Judged): Promise<Judged> {
  const isLeft = (await run.database?.hasPrepared()) === true && !mayHold(run);
  return isLeft ? { ...judged, harms: [...judged.harms, LEFT] } : judged;
}
