/** Finds the parties of a trace, which are the columns of its sequence diagram, and puts them in order. */
import type { Role } from '../model/names.ts';
import { childOf, type Observation } from '../model/observation.ts';
import type { Timeline } from './results/timeline.ts';

export interface Parties {
  readonly parties: readonly Pick<Timeline['parties'][number], 'name' | 'role'>[];
  /** Returns the party at which an observation is drawn. */
  readonly nameOf: (observation: Observation) => string;
  /** This is the name of the party that is the decision log. */
  readonly log: string;
}

/**
 * Callers stand left of those that they call, with the log between them. `party` is any party of a user's own system,
 * and `world` is the provider behind a sink, such as a bank.
 */
const LEFT_TO_RIGHT: readonly Role[] = [
  'coordinator',
  'delegator',
  'log',
  'party',
  'child',
  'organization',
  'operator',
  'world',
];

export function partiesOf(trace: readonly Observation[]): Parties {
  // A composite may have further parties, which can act before its coordinator does.
  const isComposite = trace.some(({ type }) => type === 'composite.issued');
  const initiators: readonly Role[] = isComposite ? ['coordinator'] : ['coordinator', 'delegator', 'party'];
  const firstOfInitiator = trace.find(({ role }) => initiators.includes(role));
  const { party: initiator, role } = firstOfInitiator ?? { party: 'coordinator', role: 'coordinator' };
  const log = trace.find((each) => each.role === 'log')?.party ?? 'log';
  /** The engine that runs the parties has no column. Its lines go to the child that they name, or to the initiator. */
  const nameOf = (observation: Observation): string =>
    observation.role === 'engine' ? (childOf(observation) ?? initiator) : observation.party;
  const roles = new Map<string, Role>([[initiator, role]]);
  for (const observation of trace) {
    if (observation.type === 'composite.issued')
      for (const { child } of observation.children) roles.set(child, 'child');
    if (observation.type.startsWith('log.')) roles.set(log, 'log');
    const name = nameOf(observation);
    if (!roles.has(name)) roles.set(name, observation.role === 'engine' ? 'child' : observation.role);
  }
  const parties = [...roles].map(([name, role]) => ({ name, role }));
  const position = (party: { readonly role: Role }): number => LEFT_TO_RIGHT.indexOf(party.role);
  return { parties: parties.toSorted((a, b) => position(a) - position(b)), nameOf, log };
}
