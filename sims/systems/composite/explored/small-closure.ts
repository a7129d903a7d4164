/**
 * Theorem 2 in a few small explorations, each with one kind of fault. They are cheap enough to be done with every
 * search. Theorem 2 is claimed for one composite whose children are not stopped, so nothing else is needed here.
 */
import type { Tables } from '../../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { type Closure, decisive } from '../../../explorer/closure.ts';
import { type Act, groupOf, withChildren } from '../act.ts';
import { CALM, type CompositeBounds } from './bounds.ts';
import { closing } from './closure.ts';

/** The setting of a closure. */
export interface ClosureScene {
  readonly act: Act;
  readonly bounds: CompositeBounds;
}

const COMMON = { lostReplies: 'of writes', refusals: true } as const;

/** `children`: number of children that can prepare. */
const SCENES: readonly { readonly children: number; readonly bounds: Partial<CompositeBounds> }[] = [
  { children: 2, bounds: { ...COMMON, coordinatorCrashes: 1 } },
  { children: 2, bounds: { ...COMMON, childCrashes: 1 } },
  { children: 1, bounds: { ...COMMON, coordinatorCrashes: 1, childCrashes: 1, logOutages: 1, losses: 1 } },
];

const MOST_STATES = 60_000;

/** In words, for a report. */
export const SMALL_SCENES =
  'in small composites of at most 2 children that can prepare, with a crash, an outage, a lost message and refusals';

/** The first children that can prepare, and one child of each other kind. */
export function smaller(act: Act, preparing: number): Act {
  const kept = { preparing, unprepared: 1, optional: 1 };
  const left = { ...kept };
  const isKept = act.children.map((child) => left[groupOf(child)]-- > 0);
  return withChildren(act, (index) => isKept[index] === true);
}

const closureScenes = (act: Act): readonly ClosureScene[] =>
  SCENES.map(({ children, bounds }) => ({ act: smaller(act, children), bounds: { ...CALM, ...bounds } }));

export interface SmallClosure extends ClosureScene {
  readonly closure: Closure;
  /** The tables of every scene, which record the events that came up. */
  readonly tables: readonly Tables[];
}

/** Ends with the first scene that does not close. Yields the number of states so far. */
export function* closingSmall(
  draft: Draft,
  act: Act,
): Generator<number, SmallClosure | undefined, boolean | undefined> {
  const done: SmallClosure[] = [];
  const tables: Tables[] = [];
  let states = 0;
  for (const scene of closureScenes(act)) {
    const slices = closing(draft, scene.act, scene.bounds, { A5: true, A6: true, A7: true }, MOST_STATES);
    let slice = slices.next();
    while (slice.done !== true) slice = slices.next(yield states + slice.value);
    states += slice.value.states;
    tables.push(slice.value.tables);
    done.push({ ...scene, closure: slice.value, tables });
    if (slice.value.verdict === 'violated') break;
  }
  return decisive(done);
}
