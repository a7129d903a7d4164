/** What is proved of a draft of composites, for any number of children. */

import type { Draft } from '../../../../model/composite/draft.ts';
import { parseJoinRule } from '../../../../model/composite/join-rule.ts';
import { faultHints, unreachedChanges } from '../../../../model/composite/unreached-changes.ts';
import {
  GHOST,
  type GhostWhole,
  hasPosted,
  isStarted,
  OF_EVERY_CHILD,
  UNCOUNTED,
} from '../../../../properties/composite/uncounted.ts';
import { judgementFor, type Property, type PropertyId } from '../../../../properties/property.ts';
import { PROPERTIES, property } from '../../../../properties/registry.ts';
import { type Act, groupOf, withChildren } from '../../../composite/act.ts';
import { sampledFailure } from '../../../model-checker/counterexamples/sampled-failure.ts';
import type { Summary } from '../../../prover/attempt.ts';
import { crossCheckOf } from '../../../prover/cross-check.ts';
import type { Claim, Problem } from '../../../prover/problem.ts';
import type { Provable } from '../../../prover/proving.ts';
import { statePaths } from '../../../prover/view-words.ts';
import { fairnessOf } from '../fairness.ts';
import { allowedNames } from '../model-checked/allow-option.ts';
import { compositeAssembly } from '../model-checked/assembly.ts';
import type { CompositeBounds } from '../model-checked/bounds.ts';
import { plainAct } from '../model-checked/searchable.ts';
import { mixesComposites } from '../model-checked/settings.ts';
import { hasSweeper } from '../model-checked/spontaneous-events.ts';
import { isRequired, whyNotClaimed } from '../required.ts';
import { CompositeSystem } from '../system.ts';
import { conditionsOf } from './conditions.ts';
import { faultsText, forViews } from './faults.ts';
import { scenariosWithin } from './scenarios.ts';
import { searchesFor } from './searches.ts';

const claim = (id: keyof typeof OF_EVERY_CHILD): Claim => ({ id, holds: OF_EVERY_CHILD[id] as Claim['holds'] });

const claimAboutPosts = (id: 'T1' | 'NoSplit'): Claim => ({ ...claim(id), comesUp: hasPosted as Claim['holds'] });

/** The act's join rule with one child of each kind. Three prepare, because the first and the last may have machines of their own. */
export function everyKindOf({ joinRule, children }: Act): Act {
  const plain = plainAct(4, 1);
  const hasUnprepared = children.some((child) => groupOf(child) === 'unprepared');
  return {
    ...plain,
    joinRule,
    children: plain.children.flatMap((child, index) => {
      if (index === 3) return hasUnprepared ? [{ ...child, child: 'last child', noPrepare: true }] : [];
      return [child.required ? child : { ...child, child: 'optional child' }];
    }),
  };
}

export function problemsOf(draft: Draft, act: Act, bounds: CompositeBounds): readonly Problem[] {
  const joinRule = parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' };
  const under = (faults: CompositeBounds): Problem => ({
    assembly: (monitors) => compositeAssembly(draft, act, forViews(faults, draft), monitors),
    conditions: conditionsOf(draft, joinRule),
    isAlone: false,
    monitors: [],
    claims: [],
  });
  /** That no two replies under way both say "won" is about two children. */
  const claimed = (ids: readonly PropertyId[]): readonly Property[] =>
    ids.map(property).filter((each) => isRequired(each, draft) && !(each.id === 'A3' && bounds.logAccess === 'split'));
  const fairness = fairnessOf(draft);
  /** Under mitigation, closure counts the children that have posted. */
  const closes = isRequired(property('T2'), draft) && draft.switches.profile === 'strict';
  return [
    { ...under(bounds), ghost: GHOST, claims: [claimAboutPosts('T1'), claimAboutPosts('NoSplit')] },
    ...UNCOUNTED.map((ids) => ({ ...under(bounds), monitors: claimed(ids) })),
    ...(closes
      ? [
          {
            ...under({ ...bounds, stops: 0 }),
            ghost: GHOST,
            goal: {
              ...claim('T2'),
              owesAnswers: fairness.owesNoAnswer !== true,
              ...(fairness.A7 && { isStarted: isStarted as Claim['holds'] }),
            },
          },
        ]
      : []),
  ];
}

const CHILDREN = {
  preparing: 'a required child',
  unprepared: 'a child that cannot prepare',
  optional: 'an optional child',
} as const;

const summarize: Summary = (moves, view) => {
  const [whole, , group] = moves.remembered(view);
  const { log, byHand } = whole as GhostWhole;
  const states = statePaths(moves.machines.child, moves.locals.get(view.local).child).map((path) =>
    path.replace(/\..*/, ''),
  );
  return [`${byHand ? 'after an act by hand' : `log ${log}`}, ${CHILDREN[group]}`, states.join(' and ')];
};

/** `like`: an act whose join rule and kinds of children count. */
export function provableComposite(draft: Draft, like: Act, faults: readonly CompositeBounds[]): Provable {
  const act = everyKindOf(like);
  const unprepared = act.children.some((child) => groupOf(child) === 'unprepared')
    ? ', also such that cannot prepare'
    : '';
  const system = { ...draft, properties: PROPERTIES, judgement: judgementFor(draft.switches) };
  const simulated = new CompositeSystem(draft);
  /** The children of each kind, with a quorum that they can reach. */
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
    ...(mixesComposites(draft) && {
      beyond: { why: 'under this draft one composite can decide another, and a view has only one', view: null },
    }),
    unclaimed: (each) => (isRequired(each, draft) ? null : whyNotClaimed(each, draft)),
    own: Object.keys(draft.open?.properties ?? {}),
    summarize,
    searches: searchesFor(draft, act, faults),
    crossCheck: crossCheckOf(simulated, plans, (run) => sampledFailure(system, simulated, simulatedAct, run)),
    unreached: (tables) => unreachedChanges(draft, tables),
    warnings: (tables) => faultHints(draft, tables, faults.flatMap(allowedNames)),
    unchecked: draft.written?.unchecked,
  };
}
