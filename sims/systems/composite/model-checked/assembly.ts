/**
 * This file describes a composite to the model checker. It takes the machines from the draft, the children from the act, and
 * the faults from the bounds. `spontaneous-events.ts` adds the events that no party sends, and `arrivals.ts` says how a
 * message or an access to the log may arrive.
 */

import { machineWithMessageObservations } from '../../../../model/composite/added-messages.ts';
import { type Fold, foldsOfDraft, legCountBoundsOf, NOTHING_TO_POST } from '../../../../model/composite/coordinator.ts';
import { type Draft, timersOf } from '../../../../model/composite/draft.ts';
import { minPostsOf, parseJoinRule } from '../../../../model/composite/join-rule.ts';
import { editedMachines, initialStateOfChild, machineOf } from '../../../../model/composite/machines.ts';
import { PROMISED } from '../../../../model/composite/promise-status.ts';
import { legEventOfMessage } from '../../../../model/composite/received-events.ts';
import {
  chartTellsRetriesApart,
  tableTellsRetriesApart,
  withoutRetryFlag,
} from '../../../../model/composite/retries.ts';
import { hasPlaceholderSender } from '../../../../model/composite/unnamed-senders.ts';
import { eventKey } from '../../../../model/machine/setup.ts';
import { type ChildGroup, type CompositeMessage, childGroupsOfOrder } from '../../../../model/outputs.ts';
import type { Property } from '../../../../properties/property.ts';
import { type Act, groupOf } from '../../../composite/act.ts';
import { SECOND_COORDINATOR_NAME } from '../../../composite/engine-observation-ids.ts';
import type { Assembly, ChildKind, Fact, MachineRole, TaggedChildCount } from '../../../model-checker/assembly.ts';
import { eventsAtChild, eventsAtLog, isFaultyArrival, outcomesOfAccess } from './arrivals.ts';
import type { CompositeBounds } from './bounds.ts';
import { compositeObserver } from './observer.ts';
import { sequenceOfLegsMatters } from './sequence-of-legs.ts';
import { budgetsOf, ENOUGH_HAVE_PROMISED, hasOperator, spontaneousEvents } from './spontaneous-events.ts';

/** The groups of the children that are not optional. */
export const REQUIRED_CHILD_GROUPS: readonly ChildGroup[] = ['preparing', 'unprepared'];

/** Returns the tags of a child that has voted yes. In a draft file, a child may also vote that it has nothing to post. */
export const promiseTags = ({ written }: Draft): readonly string[] =>
  written === undefined ? [PROMISED] : [PROMISED, NOTHING_TO_POST];

/**
 * Returns the model checker's input for this act. Its monitors check `properties`. `machineWithMessageObservations`
 * returns a machine that also observes the messages that a draft file adds.
 */
export function compositeAssembly(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  properties: readonly Property[],
): Assembly {
  return {
    ...compositeRules(draft, act, bounds),
    ...(properties.length === 0 ? {} : { observer: compositeObserver(draft, act, properties) }),
    head: machineOf(draft, 'head'),
    leg: machineWithMessageObservations(draft, 'leg'),
    child: machineWithMessageObservations(draft, 'child'),
    log: machineOf(draft, 'log'),
    ...(draft.calledRoles && { calledRoles: draft.calledRoles }),
    ...(hasOperator(draft, bounds) ? { operator: machineWithMessageObservations(draft, 'operator') } : {}),
  };
}

/** Returns the assembly without its machines and monitors. The generic engine of the extras follows these rules too. */
export function compositeRules(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
): Omit<Assembly, MachineRole | 'observer'> {
  if (bounds.secondCoordinator && bounds.composites === 2)
    throw new RangeError('two composites have one coordinator each');
  const { rules } = draft;
  const groups = act.children.map(groupOf);
  const joinRule = parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' };
  // A fold is a condition on all children, such as "every child has voted yes", with the event that the head then gets. Each becomes a fact
  // and a trigger.
  const folds = foldsOfDraft(draft, joinRule);
  const promisesNeeded = minPostsOf(joinRule, groups.filter((group) => group === 'preparing').length);
  const enoughHavePromised: Fact = {
    name: ENOUGH_HAVE_PROMISED,
    counts: [{ tags: promiseTags(draft), from: promisesNeeded, to: groups.length, over: ['preparing'] }],
  };
  const kinds = kindsOf(draft, act, bounds);
  const edited = editedMachines(draft);
  const logChecksVotes = rules.commitGuard === 'log_checks_votes' || edited.includes('log');
  // Where no child can tell a retry from the first message, the two count as one message, which saves states.
  const keepsRetries = tellsRetriesApart(draft);
  // A message that a draft file sends to a named receiver (`hasPlaceholderSender`) stays as it is.
  const asSeenByChild = (message: CompositeMessage): CompositeMessage =>
    keepsRetries || hasPlaceholderSender(message) ? message : withoutRetryFlag(message);
  return {
    children: kinds.length,
    heads: bounds.secondCoordinator || bounds.composites === 2 ? 2 : 1,
    composites: bounds.composites,
    sharedRegister: rules.cdlKey === 'id' && bounds.composites === 2,
    sinkMisappliesDecisions: rules.decisionFor === 'whatever_is_pending',
    kinds,
    edited,
    sequenceOfLegsMatters: sequenceOfLegsMatters(draft),
    partyNames: { second: SECOND_COORDINATOR_NAME },
    timers: timersOf(draft),
    facts: [...folds.map((fold) => factOf(fold, groups)), enoughHavePromised],
    triggers: folds.map(({ event }) => ({ fact: eventKey(event), event })),
    budgets: budgetsOf(bounds),
    ...(bounds.losses > 0 ? { loss: 'losses' } : {}),
    spontaneous: spontaneousEvents(draft, act, bounds),
    recipientsOf: childGroupsOfOrder,
    messageKey: (message, to) => JSON.stringify(to === 'child' ? asSeenByChild(message) : message),
    eventsAtChild: (message, { verification }, isRevoked) =>
      eventsAtChild(asSeenByChild(message), bounds, isRevoked ? 'revoked' : verification, edited.includes('child')),
    isFaultyArrival,
    eventsAtLeg: (message) => [legEventOfMessage(message)],
    logAccess: bounds.logAccess,
    eventsAtLog: (access, caller, isRevoked) =>
      eventsAtLog(access, caller, { isRevoked, logChecksVotes, hasReplica: bounds.replica }),
    timeoutReply: ({ operation }) => (operation === 'read' ? 'READ.unknown' : 'CAS.unknown'),
    // CEF-LOG-08: in the profile without a log, the coordinator's own journal replaces it, and children cannot ask that.
    outcomes: (caller, access) =>
      rules.profile === 'mitigation_nocdl' && caller === 'child' ? ['unreachable'] : outcomesOfAccess(access, bounds),
    ...(bounds.revocations > 0 ? { revocation: { type: 'HANDLE.revoked' } } : {}),
  };
}

/**
 * Whether some child reacts to a retry differently than to the first message, like one that takes it for a new act. A draft file has its
 * machines as tables (`written`), or as XState configs (`open`).
 */
export function tellsRetriesApart({ rules, written, open }: Draft): boolean {
  if (rules.repeats === 'taken_for_new') return true;
  const table = written?.machines.child;
  if (table !== undefined) return tableTellsRetriesApart(table);
  const charts = [open?.charts.child, open?.charts.firstChild, open?.charts.lastChild];
  return charts.some((role) => role !== undefined && chartTellsRetriesApart(role));
}

/** A second composite has the same children at the same sinks, because the more the two share, the more can go wrong. */
function kindsOf(draft: Draft, { children }: Act, { composites }: CompositeBounds): readonly ChildKind[] {
  const sinksMatter = composites === 2 && draft.rules.decisionFor === 'whatever_is_pending';
  const preparing = children.filter((child) => groupOf(child) === 'preparing').length;
  const ofFirstComposite = children.map((child, index): ChildKind => {
    // A first or last child with a machine of its own begins in another state than 0, in the table that all share.
    const start = initialStateOfChild(draft, index, preparing);
    return {
      group: groupOf(child),
      verification: child.verification,
      ...(sinksMatter ? { sink: index } : {}),
      ...(start === 0 ? {} : { start }),
    };
  });
  if (composites === 1) return ofFirstComposite;
  return [...ofFirstComposite, ...ofFirstComposite.map((kind): ChildKind => ({ ...kind, composite: 1 }))];
}

/**
 * Turns the condition of a fold into counts of children. `groups` has the group of each child. Besides the quantifier,
 * some child must have each tag in `needs`, `least.count` children one of `least.tags`, and every optional child one of
 * `optionalTags`. A *tag* is a label on a state of a machine.
 */
function factOf(fold: Fold, groups: readonly ChildGroup[]): Fact {
  const over: readonly ChildGroup[] = fold.over === 'preparing' ? ['preparing'] : REQUIRED_CHILD_GROUPS;
  const all = groups.filter((group) => over.includes(group)).length;
  const optional = groups.filter((group) => group === 'optional').length;
  const counts: TaggedChildCount[] = [{ tags: fold.tags, ...legCountBoundsOf(fold.quantifier, all), over }];
  for (const tag of fold.needs ?? []) counts.push({ tags: [tag], from: 1, to: all, over });
  if (fold.least !== undefined)
    counts.push({ tags: fold.least.tags, from: Math.min(fold.least.count, all), to: all, over });
  if (fold.optionalTags !== undefined)
    counts.push({ tags: fold.optionalTags, from: optional, to: optional, over: ['optional'] });
  return { name: eventKey(fold.event), counts };
}
