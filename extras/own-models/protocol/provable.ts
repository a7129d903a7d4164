/**
 * Describes a user's protocol to the prover, which shows its `never` properties for any number of participants. Each property becomes a situation
 * that must be unreachable: tags of the coordinator (`head`), patterns that `some` participant matches, and patterns that `none` does. If the proof
 * fails, searches with 1 to 8 participants look for a real counterexample.
 *
 * An `Exclusion` has the `excluded` situation, and the `occasion` that exercises it. A `view` is the prover's state of the coordinator with one
 * participant. `unclaimed` lists properties that need not hold, and `unchecked` the handlers whose event never comes.
 */

import { GENERIC_SCENARIOS } from '../../../sims/generic/scenario.ts';
import type { ViewSummarizer } from '../../../sims/prover/attempt.ts';
import { crossCheckOf } from '../../../sims/prover/cross-check.ts';
import type { ChildPattern, Exclusion, Problem, ViewSituation } from '../../../sims/prover/problem.ts';
import type { ProverInput } from '../../../sims/prover/provable.ts';
import { childStatePaths, headStatePaths } from '../../../sims/prover/views/view-words.ts';
import { conditionsIn, protocolAssembly, searchableProtocol } from './assembly.ts';
import type { ClosedProtocol } from './model/closed-protocol.ts';
import type { Condition as Asked, OfParticipants } from './model/definition.ts';
import { MOST_PARTICIPANTS, type ProtocolSystem } from './system.ts';

const SETTING = 'all its faults';

/** Matches a participant with this tag. All participants are in the assembly's group `preparing`. */
const carrying = (tag: string): ChildPattern => ({ groups: ['preparing'], tags: [tag] });

/** Over-approximates the conditions: the prover cannot count, so "at least k" becomes "at least one". */
function situationOf(conditions: readonly Asked[]): ViewSituation {
  const tagsOf = (isWanted: (condition: Asked) => boolean): readonly string[] =>
    conditions.filter(isWanted).map(({ tag }) => tag);
  const needsOne = (condition: Asked): boolean =>
    condition.of === 'some' || (condition.of === 'at least' && condition.least > 0);
  return {
    head: tagsOf(({ of }) => of === 'coordinator'),
    some: tagsOf(needsOne).map(carrying),
    none: [
      ...tagsOf(({ of }) => of === 'no').map(carrying),
      ...tagsOf(({ of }) => of === 'every').map((tag): ChildPattern => ({ ...carrying(tag), lacksTags: true })),
    ],
  };
}

function exclusionsOf({ properties }: ClosedProtocol): readonly Exclusion[] {
  return properties.flatMap((property) => {
    if (!('never' in property)) return [];
    const { id, never } = property;
    /** The situation that exercises the property. As in a search, a single condition is exercised by every step. */
    const occasion = situationOf(never.length > 1 ? never.slice(0, 1) : []);
    return [{ id, excluded: situationOf(never), occasion }];
  });
}

function problemOf(protocol: ClosedProtocol): Problem {
  const conditionOf = (awaited: readonly OfParticipants[]) => ({ ...situationOf(awaited), isExact: false });
  return {
    assembly: (monitors) => ({
      ...protocolAssembly(protocol, 1, monitors),
      partyNames: { child: 'participant', leg: 'its memory' },
    }),
    conditions: [...conditionsIn(protocol).values()].map(conditionOf),
    hasOneChild: false,
    monitors: [],
    claims: [],
    exclusions: exclusionsOf(protocol),
  };
}

const summarize: ViewSummarizer = (states, view) => [
  `coordinator ${headStatePaths(states, view).join(' and ')}, a participant`,
  childStatePaths(states, view).join(' and '),
];

export function provableProtocol(system: ProtocolSystem): ProverInput {
  const { protocol } = system.sent;
  const sizes = Array.from({ length: MOST_PARTICIPANTS }, (_, index) => index + 1);
  /** The proof is about any number of participants. A `finally` rule is claimed only for the number in the file, as a quorum may need it. */
  const finallyRules = protocol.properties.filter((property) => !('never' in property)).map(({ id }) => id);
  const plans = [...new Set([protocol.participants, 1, 3, MOST_PARTICIPANTS])].map((participants) => ({
    act: { participants },
    scenarios: GENERIC_SCENARIOS,
    unclaimed: participants === protocol.participants ? [] : finallyRules,
  }));
  return {
    system,
    subject: 'any number of participants',
    assumptions: [
      'Each party follows its chart.',
      'A timer may fire at any moment. A message may be late, repeated or lost, but not made up.',
    ],
    settings: [{ name: SETTING, problems: [problemOf(protocol)] }],
    unclaimed: () => null,
    own: [],
    unchecked: protocol.unchecked,
    summarize,
    searches: sizes.map((participants) => [
      { name: `--children ${participants}`, searched: searchableProtocol(protocol, participants) },
    ]),
    crossCheck: crossCheckOf(system, plans),
  };
}
