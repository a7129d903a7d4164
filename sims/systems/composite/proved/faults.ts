/** The faults of a proof. They are bounds in which every budget is 0 or 1, and 1 stands for any number. */
import type { Draft } from '../../../../model/composite/draft.ts';
import { editedMachines } from '../../../../model/composite/machines.ts';
import { MODEL_CHECKED_FAULTS } from '../../../composite/faults.ts';
import { allowedFrom, allowedText, boundFrom } from '../model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../model-checked/bounds.ts';

export const BUDGETS = MODEL_CHECKED_FAULTS.filter(({ bound }) => bound.kind === 'number').map(
  ({ bound }) => bound.limits,
);

/** The same faults, each with this budget. */
export const eachUpTo = (bounds: CompositeBounds, most: number): CompositeBounds => ({
  ...bounds,
  ...Object.fromEntries(BUDGETS.filter((name) => bounds[name] !== 0).map((name) => [name, most])),
});

/** A second coordinator squares the number of views, so it is no part of this. */
const EVERY_FAULT: CompositeBounds = Object.assign(
  { ...FAULT_FREE },
  ...MODEL_CHECKED_FAULTS.map((row) => boundFrom(row, undefined)),
  {
    secondCoordinator: false,
  },
);

const usual = allowedFrom('usual');
export const USUAL: CompositeBounds = { ...FAULT_FREE, ...(usual.ok && usual.value) };

export function defaultFaults({ rules }: Draft, logAccess?: CompositeBounds['logAccess']): readonly CompositeBounds[] {
  const all: readonly CompositeBounds[] =
    logAccess === undefined
      ? [EVERY_FAULT, { ...USUAL, secondCoordinator: true }, { ...USUAL, logAccess: 'split' }]
      : [{ ...EVERY_FAULT, logAccess }];
  return all.map((bounds) => ({ ...bounds, rogueActs: Number(rules.coordinator === 'rogue') }));
}

/** An edited machine may go wrong only if a request outlives its caller, or if a message overtakes an answer. */
export const withBothAccesses = (bounds: CompositeBounds, draft: Draft): readonly CompositeBounds[] =>
  editedMachines(draft).length > 0 ? [bounds, { ...bounds, logAccess: 'split' }] : [bounds];

/**
 * The faults as views have them. No message has to arrive, so none needs to be lost. An outage is a series of accesses that
 * find no log, and an answer may be lost although nothing was written.
 *
 * An edited machine may react to anything while it waits for the log. So even an atomic access comes a step after its
 * request, as it does in a simulated run.
 */
export function forViews(bounds: CompositeBounds, draft: Draft): CompositeBounds {
  const isEdited = editedMachines(draft).length > 0;
  return {
    ...bounds,
    losses: 0,
    logOutages: 0,
    unreachable: bounds.unreachable || bounds.logOutages > 0 || bounds.lostReplies === 'all',
    logAccess: isEdited && bounds.logAccess === 'atomic' ? 'late' : bounds.logAccess,
  };
}

export const faultNames = (bounds: CompositeBounds): readonly string[] => [
  ...allowedText(bounds)
    .split(',')
    .filter((name) => name !== 'none'),
  ...(bounds.logAccess === 'split' ? ['split accesses to the log'] : []),
];

export function faultsText(bounds: CompositeBounds): string {
  const names = faultNames(bounds);
  const sets = [
    ['all faults', faultNames({ ...EVERY_FAULT, rogueActs: 0 })],
    ['the usual faults', faultNames(USUAL)],
  ] as const;
  const set = sets.find(([, members]) => members.every((name) => names.includes(name)));
  return (
    (set === undefined ? names : [set[0], ...names.filter((name) => !set[1].includes(name))]).join(' + ') || 'no fault'
  );
}
