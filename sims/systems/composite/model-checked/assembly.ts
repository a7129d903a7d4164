/**
 * The parties of a draft as an assembly: one or two composites, coordinators, children, the log, and the faults that
 * may happen.
 */
import { narratedMachineOf } from '../../../../model/composite/added-messages.ts';
import { boundsOf, type Fold, foldsIn, NOTHING_TO_POST } from '../../../../model/composite/coordinator.ts';
import { type Draft, timersOf } from '../../../../model/composite/draft.ts';
import { heardByChild, legEvent, refusalOf } from '../../../../model/composite/heard-events.ts';
import { leastOf, parseJoinRule } from '../../../../model/composite/join-rule.ts';
import { editedMachines, machineOf, startOfChild } from '../../../../model/composite/machines.ts';
import { PROMISED } from '../../../../model/composite/promise-status.ts';
import {
  chartTellsRetriesApart,
  firstAttemptOf,
  isRetry,
  tableTellsRetriesApart,
} from '../../../../model/composite/retries.ts';
import { type EventObject, eventKey } from '../../../../model/machine/setup.ts';
import { PRESENTATIONS, type Presentation, type Verification, WRONG_PRESENTATIONS } from '../../../../model/names.ts';
import { addresseesOf, type Group, type Message, ROGUE_RECEIPTS } from '../../../../model/outputs.ts';
import type { Property } from '../../../../properties/property.ts';
import { type Act, groupOf } from '../../../composite/act.ts';
import { SECOND } from '../../../composite/engine-letters.ts';
import type {
  Assembly,
  ChildKind,
  Count,
  Fact,
  LogEvent,
  MachineRole,
  Outcome,
  Spontaneous,
} from '../../../model-checker/assembly.ts';
import type { CompositeBounds } from './bounds.ts';
import { compositeObserver } from './observer.ts';

export const REQUIRED: readonly Group[] = ['preparing', 'unprepared'];
/** COMMIT is proven once enough children have promised (AMB-05, AMB-20). */
const ENOUGH = 'enough have promised';
export const promiseTags = ({ written }: Draft): readonly string[] =>
  written === undefined ? [PROMISED] : [PROMISED, NOTHING_TO_POST];

const type = (name: string, more: object = {}): EventObject => ({ type: name, ...more }) as EventObject;

export const hasSweeper = ({ rules }: Draft): boolean => rules.abortWriters === 'and_sweeper';

export const hasOperator = (draft: Draft, bounds: CompositeBounds): boolean =>
  bounds.operatorActs > 0 || hasSweeper(draft);

/** The sweeper is an operator that tries to abort every composite. That is no fault and has no budget, so fairness owes it. */
export const SWEEP: Spontaneous = {
  name: 'the sweeper asks for ABORT',
  at: 'operator',
  event: type('INTERVENE', { act: 'abort' }),
};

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
    leg: narratedMachineOf(draft, 'leg'),
    child: narratedMachineOf(draft, 'child'),
    log: machineOf(draft, 'log'),
    ...(hasOperator(draft, bounds) ? { operator: narratedMachineOf(draft, 'operator') } : {}),
  };
}

/** How the parties meet, and what may go wrong; the open engine follows the same rules. */
export function compositeRules(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
): Omit<Assembly, MachineRole | 'observer'> {
  const { rules } = draft;
  const joinRule = parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' };
  const folds = foldsIn(draft, joinRule);
  const kinds = kindsOf(draft, act, bounds);
  const children = act.children.map(groupOf);
  if (bounds.secondCoordinator && bounds.composites === 2)
    throw new RangeError('two composites have one coordinator each');
  const unheard = rules.profile === 'mitigation_nocdl';
  const edited = editedMachines(draft);
  const keepsRetries = tellsRetriesApart(draft);
  const asHeard = (message: Message): Message => (keepsRetries ? message : firstAttemptOf(message));
  return {
    children: kinds.length,
    heads: bounds.secondCoordinator || bounds.composites === 2 ? 2 : 1,
    composites: bounds.composites,
    sharedRegister: rules.cdlKey === 'id' && bounds.composites === 2,
    endsWhateverIsPending: rules.decisionFor === 'whatever_is_pending',
    kinds,
    edited,
    called: { second: SECOND },
    timers: timersOf(draft),
    facts: [
      ...folds.map((fold) => factOf(fold, children)),
      {
        name: ENOUGH,
        counts: [
          {
            tags: promiseTags(draft),
            from: leastOf(joinRule, children.filter((group) => group === 'preparing').length),
            to: children.length,
            over: ['preparing'],
          },
        ],
      },
    ],
    folds: folds.map((fold) => ({ fact: eventKey(fold.event), event: fold.event })),
    budgets: {
      'coordinator crashes': bounds.coordinatorCrashes,
      'child crashes': bounds.childCrashes,
      'log outages': bounds.logOutages,
      losses: bounds.losses,
      revocations: bounds.revocations,
      stops: bounds.stops,
      'operator acts': bounds.operatorActs,
      impatience: bounds.impatience,
      'rogue acts': bounds.rogueActs,
      attacks: bounds.attacks,
      'log restarts': bounds.logRestarts,
      'log collections': bounds.logCollections,
    },
    ...(bounds.losses > 0 ? { loss: 'losses' } : {}),
    spontaneous: spontaneousOf(draft, act, bounds),
    toldTo: addresseesOf,
    kindOf: (message, to) => JSON.stringify(to === 'child' ? asHeard(message) : message),
    heardByChild: (message, { verification }, revoked) =>
      heard(asHeard(message), bounds, revoked ? 'revoked' : verification, edited.includes('child')),
    heardByLeg: (message) => [legEvent(message)],
    logAccess: bounds.logAccess,
    asked: (access, caller, revoked) => {
      if (access.operation === 'read') return nodes('READ', bounds.replica);
      if (access.value === 'ABORT') return nodes('CAS.ABORT', bounds.replica);
      if (caller === 'child') return [{ event: type('CAS.COMMIT.participant') }];
      if (access.guarded === true && revoked) return [{ event: type('CAS.COMMIT.revoked') }];
      const proven = nodes('CAS.COMMIT', bounds.replica);
      if (rules.commitGuard !== 'log_checks_votes' && !edited.includes('log')) return proven;
      return [
        ...proven.map((each) => ({ ...each, when: ENOUGH })),
        { event: type('CAS.COMMIT.unproven'), unless: ENOUGH },
      ];
    },
    unknown: (access) => (access.operation === 'read' ? 'READ.unknown' : 'CAS.unknown'),
    outcomes: (caller, { operation }) =>
      unheard && caller === 'child' ? ['unreachable'] : outcomesOf(bounds, operation),
    ...(bounds.revocations > 0 ? { revocation: type('HANDLE.revoked') } : {}),
  };
}

/** Whether some child reacts to a retry in another way than to the first message, as one that takes it for a new act (PY-04a). */
export function tellsRetriesApart({ rules, written, open }: Draft): boolean {
  if (rules.repeats === 'taken_for_new') return true;
  const table = written?.machines.child;
  if (table !== undefined) return tableTellsRetriesApart(table);
  const charts = [open?.charts.child, open?.charts.firstChild, open?.charts.lastChild];
  return charts.some((role) => role !== undefined && chartTellsRetriesApart(role));
}

/**
 * Two composites are two lists of children under one id at the same sinks: the more they share, the more can go wrong.
 */
function kindsOf(draft: Draft, { children }: Act, { composites }: CompositeBounds): readonly ChildKind[] {
  const mistakes = composites === 2 && draft.rules.decisionFor === 'whatever_is_pending';
  const preparing = children.filter((child) => groupOf(child) === 'preparing').length;
  const first = children.map((child, sink): ChildKind => {
    const start = startOfChild(draft, sink, preparing);
    return {
      group: groupOf(child),
      verification: child.verification,
      ...(mistakes ? { sink } : {}),
      ...(start === 0 ? {} : { start }),
    };
  });
  return composites === 1 ? first : [...first, ...first.map((kind): ChildKind => ({ ...kind, composite: 1 }))];
}

/** CEF-LOG-08: without a log, the coordinator's own journal replaces it, and children cannot ask it. */
function outcomesOf(
  { unreachable, lostReplies, refusedWithoutValue }: CompositeBounds,
  operation: 'read' | 'cas',
): readonly Outcome[] {
  const isLost = lostReplies === 'all' || (lostReplies === 'of writes' && operation === 'cas');
  return [
    'answered',
    ...(unreachable ? (['unreachable'] as const) : []),
    ...(isLost ? (['reply lost'] as const) : []),
    ...(refusedWithoutValue ? (['refused without value'] as const) : []),
  ];
}

function nodes(name: string, replica: boolean): readonly LogEvent[] {
  const primary = { event: type(name) };
  return replica ? [primary, { event: type(`${name}.replica`) }] : [primary];
}

function factOf(fold: Fold, children: readonly Group[]): Fact {
  const over: readonly Group[] = fold.over === 'preparing' ? ['preparing'] : REQUIRED;
  const all = children.filter((group) => over.includes(group)).length;
  const optional = children.filter((group) => group === 'optional').length;
  const counts: Count[] = [{ tags: fold.tags, ...boundsOf(fold.quantifier, all), over }];
  for (const tag of fold.needs ?? []) counts.push({ tags: [tag], from: 1, to: all, over });
  if (fold.least !== undefined)
    counts.push({ tags: fold.least.tags, from: Math.min(fold.least.count, all), to: all, over });
  if (fold.optionalTags !== undefined)
    counts.push({ tags: fold.optionalTags, from: optional, to: optional, over: ['optional'] });
  return { name: eventKey(fold.event), counts };
}

/**
 * The events that a message may arrive as; the environment chooses the sink's own answer. `handle`: the verdict on the
 * child's handle, or that it was revoked. The built-in child refuses a bad handle whatever else goes wrong with the prepare.
 */
function heard(
  message: Message,
  bounds: CompositeBounds,
  handle: Verification | 'revoked',
  isEdited: boolean,
): readonly EventObject[] {
  switch (message.type) {
    case 'PREPARE': {
      const prepare = (verification: Verification, presented: Presentation, act = 'accepted') =>
        type('PREPARE', { verification, act, presented });
      const wrong = bounds.attacks > 0 ? WRONG_PRESENTATIONS.map((each) => prepare(PRESENTATIONS[each], each)) : [];
      const storeDown = bounds.storeDown ? [prepare('EF-081', 'bound')] : [];
      if (handle === 'revoked')
        return [prepare('EF-041', 'revoked handle'), ...(isEdited ? [...storeDown, ...wrong] : [])];
      if (handle !== 'ok') return [prepare(handle, 'bound'), ...(isEdited ? storeDown : []), ...wrong];
      return [
        { ...prepare('ok', 'bound'), ...(isRetry(message) && { retry: true }) },
        ...(bounds.refusals ? [prepare('ok', 'bound', 'refused')] : []),
        ...storeDown,
        ...(bounds.atOnce ? [prepare('ok', 'bound', 'at_once')] : []),
        ...wrong,
      ];
    }
    case 'ATTEMPT':
    case 'COMPENSATE': {
      const accepted = heardByChild(message);
      const refused = refusalOf(accepted);
      if (handle !== 'ok' && message.type === 'ATTEMPT') return [refused];
      return bounds.refusals ? [accepted, refused] : [accepted];
    }
    default:
      return [heardByChild(message)];
  }
}

function spontaneousOf(draft: Draft, act: Act, bounds: CompositeBounds): readonly Spontaneous[] {
  const isRogue = draft.rules.coordinator === 'rogue';
  const all: readonly (Spontaneous & { readonly only?: boolean })[] = [
    {
      name: 'the coordinator starts',
      at: 'head',
      event: type('START', { compositeHandle: act.compositeHandle }),
      eventOnceRevoked: type('START', { compositeHandle: 'EF-041' }),
      effect: 'start',
    },
    {
      name: 'the coordinator crashes',
      at: 'head',
      event: type('CRASH'),
      budget: 'coordinator crashes',
      effect: 'crash',
    },
    { name: 'the coordinator restarts', at: 'head', event: type('RESTART'), effect: 'restart' },
    { name: 'child crashes', at: 'child', event: type('CRASH'), budget: 'child crashes', effect: 'crash' },
    { name: 'child restarts', at: 'child', event: type('RESTART'), effect: 'restart' },
    { name: 'the log can no longer be reached', at: 'log', budget: 'log outages', effect: 'log down' },
    { name: 'the log is reachable again', at: 'log', effect: 'log up', only: bounds.logOutages > 0 },
    { name: 'the log restarts', at: 'log', event: type('CRASH'), budget: 'log restarts', effect: 'log crash' },
    { name: 'the log collects an old decision', at: 'log', event: type('COLLECT'), budget: 'log collections' },
    {
      name: 'EH_C is revoked',
      at: 'head',
      event: type('HANDLE.revoked'),
      budget: 'revocations',
      effect: 'revoke composite',
    },
    {
      name: 'the handle of child is revoked',
      at: 'child',
      event: type('REVOKED'),
      budget: 'revocations',
      effect: 'revoke handle',
    },
    { name: 'child is stopped by law', at: 'child', event: type('STOP'), budget: 'stops', effect: 'stop' },
    {
      name: 'an operator asks for ABORT',
      at: 'operator',
      event: type('INTERVENE', { act: 'abort' }),
      budget: 'operator acts',
    },
    {
      name: 'an operator asks for COMMIT',
      at: 'operator',
      event: type('INTERVENE', { act: 'commit' }),
      when: ENOUGH,
      budget: 'operator acts',
    },
    { ...SWEEP, only: hasSweeper(draft) },
    { name: 'child loses its patience', at: 'child', event: type('IMPATIENT'), budget: 'impatience' },
    { name: 'child is told to undo through its handle', at: 'child', event: type('UNDO'), budget: 'attacks' },
    { name: 'the pending effect of child is changed', at: 'child', event: type('EFFECT.changed'), budget: 'attacks' },
    ...ROGUE.map((each) => ({ ...each, budget: 'rogue acts', only: isRogue })),
    ...(draft.lies ?? []).map((lie) => ({ ...lie, head: 0 as const, budget: 'rogue acts' })),
    {
      name: 'child is told to compensate with a wrong handle',
      at: 'child',
      event: type('COMPENSATE.unverified'),
      budget: 'attacks',
    },
  ];
  return all
    .filter(({ only, budget }) => only !== false && (budget === undefined || budgetOf(budget, bounds) > 0))
    .map(({ only: _, ...rest }) => rest);
}

const ROGUE: readonly Spontaneous[] = [
  ...(['ask', 'commit', 'abort'] as const).map(
    (act): Spontaneous => ({
      name: `a rogue coordinator sends ${act}`,
      at: 'leg',
      head: 0,
      event: type(`ROGUE.${act}`),
    }),
  ),
  ...(['cas_commit', 'cas_abort'] as const).map(
    (act): Spontaneous => ({ name: `a rogue ${act}`, at: 'head', head: 0, event: type(`ROGUE.${act}`) }),
  ),
  ...ROGUE_RECEIPTS.map(
    (state): Spontaneous => ({
      name: `a rogue receipt ${state}`,
      at: 'head',
      head: 0,
      event: type('ROGUE.receipt', { state }),
    }),
  ),
];

/** The bound for a budget's name. */
function budgetOf(budget: string, bounds: CompositeBounds): number {
  const camel = budget.replace(/ (.)/g, (_, letter: string) => letter.toUpperCase());
  return bounds[camel as 'attacks'] ?? 0;
}
