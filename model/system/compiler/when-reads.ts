/**
 * Detects a `when` that reads the state of another party, which no message has told it. That suits a failure detector, and is a mistake elsewhere, so
 * it gets a warning.
 */
import type { GlobalStateView, PartyCondition, PartyView, Self } from '../../../model/system/model.ts';

/** Returns the same condition, which also calls `note` with the role of each other party that it reads. `role` is that of its own party. */
export function notingReads(when: PartyCondition, role: string, note: (other: string) => void): PartyCondition {
  const peers = (parties: readonly PartyView[], ownIndex: number | undefined): readonly PartyView[] =>
    new Proxy(parties, {
      get(target, key): unknown {
        const isPeer = typeof key === 'string' && /^\d+$/.test(key) && Number(key) !== ownIndex;
        if (isPeer && target.length > 1) note(role);
        return Reflect.get(target, key);
      },
    });
  const watched = (world: GlobalStateView, ownIndex?: number): GlobalStateView =>
    new Proxy(world, {
      get(target, key): unknown {
        const parties = Reflect.get(target, key);
        if (key === role) return peers(parties, ownIndex);
        if (typeof key === 'string') note(key);
        return parties;
      },
    });
  /** The engine passes `self` only to a condition with two parameters, so the wrapper must keep the number of parameters. */
  if (when.length === 1) return (world: GlobalStateView, ...rest: [Self]) => when(watched(world), ...rest);
  return (world, self) => when(watched(world, self.index), self);
}

export const readsOthersText = (role: string, event: string, other: string): string =>
  `the \`when\` of ${event} at ${role} reads the state of ${other === role ? `another ${role}` : other}, which no message has told it: send a message, or say \`readsOthers: true\` beside \`when\` if that is meant`;
