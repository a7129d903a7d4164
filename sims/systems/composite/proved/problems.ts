/**
 * This file poses the problems that prove the properties of a composite under one set of faults: one for atomicity, one for each group of
 * monitors that count no children, and one for closure. Separate problems are cheaper, because monitors multiply each other's states.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { parseJoinRule } from '../../../../model/composite/join-rule.ts';
import {
  canCloseWithoutCoordinator,
  GHOST,
  GROUPS_OF_NON_COUNTING_PROPERTIES,
  hasPosted,
  PER_CHILD_PREDICATES,
} from '../../../../properties/composite/uncounted.ts';
import type { Property } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import { type Act, groupOf } from '../../../composite/act.ts';
import type { Problem, ViewClaim } from '../../../prover/problem.ts';
import { fairnessOf } from '../fairness.ts';
import { compositeAssembly } from '../model-checked/assembly.ts';
import type { CompositeBounds } from '../model-checked/bounds.ts';
import { plainAct } from '../model-checked/searchable.ts';
import { isRequired } from '../required.ts';
import { conditionsOf } from './conditions.ts';
import { boundsForProver } from './faults.ts';
import { messagesToRemember } from './history.ts';

/** A claim states a property of one child, without counting children. It reads the *ghost*, a monitor that only remembers history. */
const claim = (id: keyof typeof PER_CHILD_PREDICATES): ViewClaim => ({
  id,
  holds: PER_CHILD_PREDICATES[id] as ViewClaim['holds'],
});

/** Atomicity holds vacuously until some child has posted. */
const claimAboutPosts = (id: 'T1' | 'NoSplit'): ViewClaim => ({
  ...claim(id),
  isExercised: hasPosted as ViewClaim['holds'],
});

/** Three children prepare, because the first and the last may have machines of their own. */
const PREPARING_CHILDREN = 3;
const OPTIONAL_CHILDREN = 1;

/** Returns an act with the same join rule and a child of each kind. */
export function actWithEveryKindOfChild({ joinRule, children }: Act): Act {
  const plain = plainAct(PREPARING_CHILDREN + 1, OPTIONAL_CHILDREN);
  const hasUnprepared = children.some((child) => groupOf(child) === 'unprepared');
  return {
    ...plain,
    joinRule,
    children: plain.children.flatMap((child, index) => {
      /** The fourth required child becomes the one that cannot prepare, or is dropped. */
      if (index === PREPARING_CHILDREN)
        return hasUnprepared ? [{ ...child, child: 'last child', noPrepare: true }] : [];
      return [child.required ? child : { ...child, child: 'optional child' }];
    }),
  };
}

export function problemsOf(draft: Draft, act: Act, bounds: CompositeBounds): readonly Problem[] {
  const joinRule = parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' };
  const { remembered, statesOfSenders } = messagesToRemember(draft);
  const modelWith = (faults: CompositeBounds): Problem => ({
    assembly: (monitors) => ({
      ...compositeAssembly(draft, act, boundsForProver(faults, draft), monitors),
      remembered,
    }),
    conditions: conditionsOf(draft, joinRule),
    hasOneChild: false,
    statesOfSenders,
    // Only the first and the last child can begin in a state of their own.
    isOnlyOneOf: ({ start }) => start !== undefined,
    monitors: [],
    claims: [],
  });
  /**
   * With split accesses, the property A3 (only one write to the log wins) says that no two replies in flight both say "won". That is about two
   * children, so views cannot show it.
   */
  const isProvable = (each: Property): boolean =>
    isRequired(each, draft) && !(each.id === 'A3' && bounds.logAccess === 'split');
  const atomicity = { ...modelWith(bounds), ghost: GHOST, claims: [claimAboutPosts('T1'), claimAboutPosts('NoSplit')] };
  // Each list in `GROUPS_OF_NON_COUNTING_PROPERTIES` has the ids of properties whose monitors count no children, and which are proved together.
  const ofMonitors = GROUPS_OF_NON_COUNTING_PROPERTIES.map((ids) => ({
    ...modelWith(bounds),
    monitors: ids.map(property).filter(isProvable),
  }));

  /** Under mitigation, closure counts the children that have posted, which views cannot do. */
  if (!isRequired(property('T2'), draft) || draft.switches.profile !== 'strict') return [atomicity, ...ofMonitors];
  const fairness = fairnessOf(draft);
  // The goal is closure. It may assume that the log answers, and under A7 that a coordinator runs until a child has promised or the log has
  // decided.
  const goal = {
    ...claim('T2'),
    owesAnswers: fairness.owesNoAnswer !== true,
    ...(fairness.A7 && { isStarted: canCloseWithoutCoordinator as ViewClaim['holds'] }),
  };
  /** Closure assumes that no child is stopped by law. */
  return [atomicity, ...ofMonitors, { ...modelWith({ ...bounds, stops: 0 }), ghost: GHOST, goal }];
}
