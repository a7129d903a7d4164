/**
 * This file lists what can happen to a composite without any party sending a message: the coordinator starts, a party
 * crashes, an operator intervenes. Most of these events are faults, and each fault names the budget that limits it. Saved
 * failures refer to the events by name, so a name must never change.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { EventObject } from '../../../../model/machine/setup.ts';
import { ROGUE_RECEIPTS } from '../../../../model/outputs.ts';
import type { Act } from '../../../composite/act.ts';
import type { Assembly, SpontaneousEvent } from '../../../model-checker/assembly.ts';
import type { CompositeBounds } from './bounds.ts';

/** The name of the fact that so many children have promised that COMMIT is justified (AMB-05, AMB-20). */
export const ENOUGH_HAVE_PROMISED = 'enough have promised';

export const budgetsOf = (bounds: CompositeBounds): Assembly['budgets'] => ({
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
});

const event = (type: string, fields: object = {}): EventObject => ({ type, ...fields });

export const hasSweeper = ({ rules }: Draft): boolean => rules.abortWriters === 'and_sweeper';

export const hasOperator = (draft: Draft, bounds: CompositeBounds): boolean =>
  bounds.operatorActs > 0 || hasSweeper(draft);

/** The sweeper is an operator that tries to abort every composite. That is no fault and has no budget, so fairness requires it. */
export const SWEEP: SpontaneousEvent = {
  name: 'the sweeper asks for ABORT',
  at: 'operator',
  event: event('INTERVENE', { act: 'abort' }),
};

/** A rogue coordinator may send any message, write either decision, and issue any receipt, whatever the votes are. */
const ROGUE_ACTS: readonly Pick<SpontaneousEvent, 'name' | 'at' | 'event'>[] = [
  ...['ask', 'commit', 'abort'].map(
    (act) => ({ name: `a rogue coordinator sends ${act}`, at: 'leg', event: event(`ROGUE.${act}`) }) as const,
  ),
  ...['cas_commit', 'cas_abort'].map(
    (act) => ({ name: `a rogue ${act}`, at: 'head', event: event(`ROGUE.${act}`) }) as const,
  ),
  ...ROGUE_RECEIPTS.map(
    (state) => ({ name: `a rogue receipt ${state}`, at: 'head', event: event('ROGUE.receipt', { state }) }) as const,
  ),
];

/** Returns the events that can happen within these bounds. A fault whose budget is 0 is left out. */
export function spontaneousEvents(draft: Draft, act: Act, bounds: CompositeBounds): readonly SpontaneousEvent[] {
  // A draft file may add lies of its own. Only the first coordinator is ever dishonest.
  const dishonestActs = [...(draft.rules.coordinator === 'rogue' ? ROGUE_ACTS : []), ...(draft.lies ?? [])];
  const logReturns: SpontaneousEvent = { name: 'the log is reachable again', at: 'log', effect: 'log up' };
  const all: readonly SpontaneousEvent[] = [
    {
      name: 'the coordinator starts',
      at: 'head',
      event: event('START', { compositeHandle: act.compositeHandle }),
      eventOnceRevoked: event('START', { compositeHandle: 'EF-041' }),
      effect: 'start',
    },
    {
      name: 'the coordinator crashes',
      at: 'head',
      event: event('CRASH'),
      budget: 'coordinator crashes',
      effect: 'crash',
    },
    { name: 'the coordinator restarts', at: 'head', event: event('RESTART'), effect: 'restart' },
    { name: 'child crashes', at: 'child', event: event('CRASH'), budget: 'child crashes', effect: 'crash' },
    { name: 'child restarts', at: 'child', event: event('RESTART'), effect: 'restart' },
    { name: 'the log can no longer be reached', at: 'log', budget: 'log outages', effect: 'log down' },
    ...(bounds.logOutages > 0 ? [logReturns] : []),
    { name: 'the log restarts', at: 'log', event: event('CRASH'), budget: 'log restarts', effect: 'log crash' },
    { name: 'the log collects an old decision', at: 'log', event: event('COLLECT'), budget: 'log collections' },
    {
      name: 'EH_C is revoked',
      at: 'head',
      event: event('HANDLE.revoked'),
      budget: 'revocations',
      effect: 'revoke composite',
    },
    {
      name: 'the handle of child is revoked',
      at: 'child',
      event: event('REVOKED'),
      budget: 'revocations',
      effect: 'revoke handle',
    },
    { name: 'child is stopped by law', at: 'child', event: event('STOP'), budget: 'stops', effect: 'stop' },
    {
      name: 'an operator asks for ABORT',
      at: 'operator',
      event: event('INTERVENE', { act: 'abort' }),
      budget: 'operator acts',
    },
    {
      name: 'an operator asks for COMMIT',
      at: 'operator',
      event: event('INTERVENE', { act: 'commit' }),
      when: ENOUGH_HAVE_PROMISED,
      budget: 'operator acts',
    },
    ...(hasSweeper(draft) ? [SWEEP] : []),
    { name: 'child loses its patience', at: 'child', event: event('IMPATIENT'), budget: 'impatience' },
    { name: 'child is told to undo through its handle', at: 'child', event: event('UNDO'), budget: 'attacks' },
    { name: 'the pending effect of child is changed', at: 'child', event: event('EFFECT.changed'), budget: 'attacks' },
    ...dishonestActs.map((dishonest) => ({ ...dishonest, head: 0 as const, budget: 'rogue acts' })),
    {
      name: 'child is told to compensate with a wrong handle',
      at: 'child',
      event: event('COMPENSATE.unverified'),
      budget: 'attacks',
    },
  ];
  const budgets = budgetsOf(bounds);
  return all.filter(({ budget }) => budget === undefined || (budgets[budget] ?? 0) > 0);
}
