/** Compares the outlines (`outline.ts`) of a draft with those of a baseline, and lists the transitions that differ. */
import { type OutlinedTransition, type Outlines, signatureOf } from './outline.ts';

export interface OutlineChange extends OutlinedTransition {
  readonly machine: string;
  /**
   * `redirected`: the transition has another target. `changed`: it has other actions. `reordered`: it is tried earlier
   * or later among the branches for its event.
   */
  readonly change: 'added' | 'removed' | 'redirected' | 'changed' | 'reordered';
  /** What a redirected or changed transition had in the baseline. Otherwise both are empty. */
  readonly formerTo: string;
  readonly formerActions: string;
}

type Outline = readonly OutlinedTransition[];

const isSameHandler = (one: OutlinedTransition, other: OutlinedTransition): boolean =>
  one.from === other.from && one.trigger === other.trigger;

function without(outline: Outline, other: Outline): Outline {
  const signatures = new Set(other.map(signatureOf));
  return outline.filter((each) => !signatures.has(signatureOf(each)));
}

/**
 * Merges equal transitions into one. The machines of delegated tasks and sagas are built anew for each task or
 * workflow, so their outlines have a transition several times. Each copy lists the table rows that take it, and those
 * are joined.
 */
function distinct(outline: Outline): Outline {
  const bySignature = new Map<string, OutlinedTransition>();
  for (const each of outline) {
    const knownRows = bySignature.get(signatureOf(each))?.rows ?? [];
    bySignature.set(
      signatureOf(each),
      each.rows === undefined ? each : { ...each, rows: [...knownRows, ...each.rows] },
    );
  }
  return [...bySignature.values()];
}

/** The guarded branches whose position has changed. Both outlines must have the same transitions. */
function reorderedIn(now: Outline, before: Outline): Outline {
  const placeOf = (branch: OutlinedTransition, outline: Outline): number =>
    outline
      .filter((each) => isSameHandler(each, branch))
      .map(signatureOf)
      .indexOf(signatureOf(branch));
  return now.filter((branch) => branch.guard !== '' && placeOf(branch, now) !== placeOf(branch, before));
}

/** The guard to show for a branch. One without a guard that follows guarded ones is shown as their fallback. */
function guardAmong(outline: Outline, branch: OutlinedTransition): string {
  const earlier = outline.slice(0, outline.map(signatureOf).indexOf(signatureOf(branch)));
  const isFallback = branch.guard === '' && earlier.some((each) => isSameHandler(each, branch) && each.guard !== '');
  return isFallback ? 'no other branch applies' : branch.guard;
}

function changesOfMachine(machine: string, before: Outline, now: Outline): readonly OutlineChange[] {
  const [onlyNow, onlyBefore] = [without(now, before), without(before, now)];
  const labelled = (
    each: OutlinedTransition,
    change: OutlineChange['change'],
    former?: OutlinedTransition,
  ): OutlineChange => ({
    machine,
    change,
    ...each,
    guard: guardAmong(change === 'removed' ? before : now, each),
    formerTo: former?.to ?? '',
    formerActions: former?.actions ?? '',
  });
  const removed = new Set(onlyBefore);
  // A new transition replaces a removed one if the two have the same state, event and guard.
  const addedOrChanged = onlyNow.map((each) => {
    const former = [...removed].find((other) => isSameHandler(each, other) && each.guard === other.guard);
    if (former === undefined) return labelled(each, 'added');
    removed.delete(former);
    return labelled(each, former.to === each.to ? 'changed' : 'redirected', former);
  });
  const reordered = reorderedIn(without(now, onlyNow), without(before, onlyBefore));
  // A state that is deleted, or that no transition leads to any more, gets one entry in place of all its transitions.
  const stateStillExists = (path: string): boolean => now.some(({ from, to }) => from === path || to === path);
  const removals = [...removed].map(({ rows: _, ...each }) =>
    stateStillExists(each.from)
      ? each
      : { from: each.from, trigger: 'the whole state', guard: '', to: '', actions: '' },
  );
  return [
    ...addedOrChanged,
    ...reordered.map((each) => labelled(each, 'reordered')),
    ...distinct(removals).map((each) => labelled(each, 'removed')),
  ];
}

export function outlineChanges(before: Outlines, now: Outlines): readonly OutlineChange[] {
  return Object.keys({ ...before, ...now }).flatMap((machine) =>
    changesOfMachine(machine, distinct(before[machine] ?? []), distinct(now[machine] ?? [])),
  );
}

/**
 * A change as the JSON output shows it. The rows are only needed to find out whether a run has taken the transition.
 */
export const withoutRows = ({ rows: _, ...transition }: OutlineChange): Omit<OutlineChange, 'rows'> => transition;
