/**
 * This file describes a draft of composites to the prover: its problems, the assumptions that the report lists, and the searches and seeded
 * runs that look for counterexamples.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { GhostGlobalState } from '../../../../properties/composite/uncounted.ts';
import { monitorSettingsFor } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { type Act, groupOf, withChildren } from '../../../composite/act.ts';
import type { ViewSummarizer } from '../../../prover/attempt.ts';
import { crossCheckOf } from '../../../prover/cross-check.ts';
import type { ProverInput } from '../../../prover/provable.ts';
import { childStatePaths } from '../../../prover/views/view-words.ts';
import type { CompositeBounds } from '../model-checked/bounds.ts';
import { canDecisionReachOtherComposite } from '../model-checked/settings.ts';
import { hasSweeper } from '../model-checked/spontaneous-events.ts';
import { isRequired, whyNotClaimed } from '../required.ts';
import { CompositeSystem } from '../system.ts';
import { faultsText } from './faults.ts';
import { actWithEveryKindOfChild, problemsOf } from './problems.ts';
import { scenariosWithin } from './scenarios.ts';
import { searchesFor } from './searches.ts';

const CHILDREN = {
  preparing: 'a required child',
  unprepared: 'a child that cannot prepare',
  optional: 'an optional child',
} as const;

/** The report lists the states that each kind of child can have for each content of the log, without their substates. */
const summarize: ViewSummarizer = (states, view) => {
  // The ghost is a monitor that only remembers history, such as the log's value.
  const [global, , group] = states.ghostStateOf(view);
  // `byHand` says that there is no log, and that an operator has intervened in its place.
  const { log, byHand } = global as GhostGlobalState;
  const topStates = childStatePaths(states, view).map((path) => path.replace(/\..*/, ''));
  return [`${byHand ? 'after an act by hand' : `log ${log}`}, ${CHILDREN[group]}`, topStates.join(' and ')];
};

/**
 * Of the act `like`, only the join rule and the kinds of children matter. Each element of `faults` is one set of faults to prove under.
 * The searches for a counterexample try the faults of `focus` early.
 */
export function provableComposite(
  draft: Draft,
  like: Act,
  faults: readonly CompositeBounds[],
  focus: readonly string[] = [],
): ProverInput {
  const act = actWithEveryKindOfChild(like);
  const unprepared = act.children.some((child) => groupOf(child) === 'unprepared')
    ? ', also such that cannot prepare'
    : '';
  // `judgement` has the settings of the monitors.
  const system = { ...draft, properties: PROPERTIES, judgement: monitorSettingsFor(draft.switches) };
  const simulated = new CompositeSystem(draft);
  /** This keeps every child, and lowers a quorum to one that these few children can reach. */
  const simulatedAct = withChildren(act, () => true);
  const plans = faults.map((bounds) => ({ act: simulatedAct, scenarios: scenariosWithin(bounds) }));
  return {
    system,
    subject: `any number of required and optional children${unprepared}, joined by ${act.joinRule}`,
    assumptions: [
      'Each party follows its machine, and crashes only between two steps.',
      'A timer may fire at any moment. A message may be late, repeated or lost, but not made up.',
      ...(faults.some(({ logAccess }) => logAccess === 'split')
        ? []
        : ['An access to the log takes effect at the moment of its answer, or never.']),
      ...(draft.switches.profile === 'mitigation_nocdl'
        ? ['T1 and NoSplit say nothing once an operator has acted by hand.']
        : []),
      `T2 also needs that faults end, no child is stopped by law (A4), children restart and timers fire (A5), ${draft.switches.A7 === 'off' ? 'and the log answers (A6)' : 'the log answers (A6), and a coordinator runs until a child has promised (A7)'}.`,
      ...(hasSweeper(draft) ? ['The sweeper goes on trying to write ABORT until the log holds a decision.'] : []),
    ],
    settings: faults.map((bounds) => ({ name: faultsText(bounds), problems: problemsOf(draft, act, bounds) })),
    // `beyond` says why views cannot model the draft. No proof is attempted then.
    ...(canDecisionReachOtherComposite(draft) && {
      beyond: { why: 'under this draft one composite can decide another, and a view has only one', view: null },
    }),
    ...(draft.written?.isOpen === true && {
      beyond: { why: 'the machines of this draft are no tables', view: null },
    }),
    unclaimed: (each) => (isRequired(each, draft) ? null : whyNotClaimed(each, draft)),
    // The properties that a user's draft file adds are left to `finality verify`.
    own: Object.keys(draft.open?.properties ?? {}),
    summarize,
    searches: searchesFor(draft, act, faults, focus),
    crossCheck: crossCheckOf(simulated, plans, draft),
    // These mistakes in a draft's file keep a handler from being checked, which makes the result inconclusive.
    unchecked: draft.written?.unchecked,
  };
}
