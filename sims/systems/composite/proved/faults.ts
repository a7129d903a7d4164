/**
 * This file chooses the faults of a proof, and names them for the report. They have the form of the model checker's bounds, in which the
 * prover reads any budget above 0 as any number of such faults.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { editedMachines } from '../../../../model/composite/machines.ts';
import { MODEL_CHECKED_FAULTS } from '../../../composite/faults.ts';
import {
  allowedFaultNames,
  allowOptionValue,
  parseAllowOption,
  parseFaultBound,
} from '../model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../model-checked/bounds.ts';

/** These are the names of the bounds that count faults, as opposed to switching them on. */
const BUDGETS = MODEL_CHECKED_FAULTS.filter(({ bound }) => bound.kind === 'number').map(({ bound }) => bound.limits);

/** Returns bounds with the same faults, each of which has this budget. */
export const withEveryBudgetSetTo = (bounds: CompositeBounds, most: number): CompositeBounds => ({
  ...bounds,
  ...Object.fromEntries(BUDGETS.filter((name) => bounds[name] !== 0).map((name) => [name, most])),
});

/** A second coordinator would square the number of views, so it is not among these faults. */
const EVERY_FAULT: CompositeBounds = Object.assign(
  { ...FAULT_FREE },
  ...MODEL_CHECKED_FAULTS.map((row) => parseFaultBound(row, undefined)),
  {
    secondCoordinator: false,
  },
);

const usual = parseAllowOption('usual');
/** These are the faults of `--allow usual`. */
export const USUAL_FAULT_BOUNDS: CompositeBounds = { ...FAULT_FREE, ...(usual.ok && usual.value) };

/** Adds the faults of these names, which must be those of `--allow`. A fault that is there already keeps its budget. */
export function withFaults(bounds: CompositeBounds, names: readonly string[]): CompositeBounds {
  const added = MODEL_CHECKED_FAULTS.filter(
    ({ name }) => names.includes(name) && !allowedFaultNames(bounds).includes(name),
  );
  return Object.assign({ ...bounds }, ...added.map((row) => parseFaultBound(row, undefined)));
}

/**
 * Returns those of these faults that a proof under the usual faults does not cover. An outage also covers a single access that finds no log,
 * and whether the coordinator may lie is up to the draft.
 */
export const faultsNotCoveredByUsual = (names: readonly string[]): readonly string[] =>
  names.filter((name) => ![...allowedFaultNames(USUAL_FAULT_BOUNDS), 'unreachable', 'rogue'].includes(name));

/**
 * Returns one set of bounds for each pair of faults. Each named fault may happen twice, and is paired with each other named fault, and with
 * each common one.
 */
export function faultPairsWith(names: readonly string[]): readonly CompositeBounds[] {
  const commonFaults = ['unreachable', 'reply-loss', 'coordinator-crash', 'child-crash', 'refusal'];
  return names.flatMap((name, index) => {
    const repeated = withEveryBudgetSetTo(withFaults(FAULT_FREE, [name]), 2);
    const others = new Set([...commonFaults, ...names.slice(index + 1)].filter((other) => other !== name));
    return [...others].map((other) => withFaults(repeated, [other]));
  });
}

/** Returns the two default sets with atomic accesses, which have every fault between them. */
export const everyFaultOf = (draft: Draft): readonly CompositeBounds[] =>
  defaultFaults(draft).filter(({ logAccess }) => logAccess === 'atomic');

/** Without `--allow`, a property must be proved under three sets of faults, or under one if the user has chosen `--log-access`. */
export function defaultFaults({ rules }: Draft, logAccess?: CompositeBounds['logAccess']): readonly CompositeBounds[] {
  const all: readonly CompositeBounds[] =
    logAccess === undefined
      ? [EVERY_FAULT, { ...USUAL_FAULT_BOUNDS, secondCoordinator: true }, { ...USUAL_FAULT_BOUNDS, logAccess: 'split' }]
      : [{ ...EVERY_FAULT, logAccess }];
  return all.map((bounds) => ({ ...bounds, rogueActs: Number(rules.coordinator === 'rogue') }));
}

/**
 * Returns the bounds, and for some drafts also the same bounds with split accesses to the log. An edited machine may go wrong only if a
 * request outlives its caller, or if a message overtakes a reply. A draft that adds roles (`isOpen`) gets split accesses too.
 */
export const withSplitAccessIfNeeded = (bounds: CompositeBounds, draft: Draft): readonly CompositeBounds[] =>
  editedMachines(draft).length > 0 || draft.written?.isOpen === true
    ? [bounds, { ...bounds, logAccess: 'split' }]
    : [bounds];

/**
 * Replaces faults by those that have the same effect on views. A view never promises that a message arrives, so no loss is needed. An outage
 * of the log becomes a series of accesses that find no log, which also covers a lost reply to an access without effect.
 *
 * An edited machine may react to anything while it waits for the log. So even an atomic access then comes one step after its request (`late`).
 */
export function boundsForProver(bounds: CompositeBounds, draft: Draft): CompositeBounds {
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
  ...allowOptionValue(bounds)
    .split(',')
    .filter((name) => name !== 'none'),
  ...(bounds.logAccess === 'split' ? ['split accesses to the log'] : []),
];

/** Names the faults briefly, as in `the usual faults + second-coordinator`. */
export function faultsText(bounds: CompositeBounds): string {
  const names = faultNames(bounds);
  const sets = [
    ['all faults', faultNames({ ...EVERY_FAULT, rogueActs: 0 })],
    ['the usual faults', faultNames(USUAL_FAULT_BOUNDS)],
  ] as const;
  const set = sets.find(([, members]) => members.every((name) => names.includes(name)));
  return (
    (set === undefined ? names : [set[0], ...names.filter((name) => !set[1].includes(name))]).join(' + ') || 'no fault'
  );
}
