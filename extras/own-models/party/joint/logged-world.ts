/**
 * Holds the states of all parties at one point of an order of their logs, as a condition reads them: `world.ROLE[index]`. Reading a party that has no
 * log throws `LogMissing`, so that the condition counts as undecided.
 */
import type { SystemDefinition } from '../../../../model/system/definition.ts';
import { type GlobalStateView, type PartyView, partyIdsOfRole } from '../../../../model/system/model.ts';
import { missingLogText } from './causes.ts';
import type { Histories, HistoryEntry } from './histories.ts';

/** The ids of the parties by role. */
export type PartyIdsByRole = ReadonlyMap<string, readonly string[]>;

/** Returns the parties that the logs list. A role that no log lists has the parties of the model. */
export function partyIdsInLogs({ roles }: SystemDefinition, { all }: Histories): PartyIdsByRole {
  const seats = [...all.values()].map(({ seat }) => seat);
  const listedIn = (role: string): readonly string[] => [
    ...seats.flatMap(({ parties }) => (Object.hasOwn(parties, role) ? (parties[role] ?? []) : [])),
    ...seats.filter((seat) => seat.role === role).map(({ id }) => id),
  ];
  const byNumber = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : 1);
  return new Map(
    Object.entries(roles).map(([role, definition]) => {
      const listed = [...new Set(listedIn(role))].sort(byNumber);
      return [role, listed.length > 0 ? listed : partyIdsOfRole(role, definition)];
    }),
  );
}

/** A condition has read a party that has no log. */
export class LogMissing extends Error {}

function withoutLog(id: string, why: string): PartyView {
  const missing = new LogMissing(why);
  return new Proxy({} as PartyView, {
    get: (_, member) => {
      if (member === 'id') return id;
      throw missing;
    },
  });
}

export class LoggedGlobalState {
  readonly world: GlobalStateView;
  private readonly views = new Map<string, PartyView>();

  constructor(partyIds: PartyIdsByRole, histories: Histories) {
    const { views } = this;
    for (const id of [...partyIds.values()].flat()) views.set(id, withoutLog(id, missingLogText(histories, id)));
    const roles = [...partyIds].map(([role, ids]) => [
      role,
      { enumerable: true, get: () => ids.map((id) => views.get(id)) },
    ]);
    this.world = Object.defineProperties({}, Object.fromEntries(roles));
  }

  viewOf(id: string): PartyView {
    return this.views.get(id) as PartyView;
  }

  take({ history: { seat }, kind, state, context }: HistoryEntry): void {
    this.views.set(seat.id, { ...state, context, id: seat.id, isUp: kind !== 'crash' });
  }
}
