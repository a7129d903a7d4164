/** The bounds of a search say which faults may happen to a composite, and how often. They keep the state space finite. */
import { MODEL_CHECKED_FAULTS, type ModelCheckedRow } from '../../../composite/faults.ts';
import type { Assembly } from '../../../model-checker/assembly.ts';

/** A limit on a fault is of one of these three kinds. */
interface Limits {
  /** The fault may happen so often on one path, at all parties together. */
  readonly number: number;
  /** If this is true, the fault may happen any number of times. */
  readonly switch: boolean;
  /** Which answers of the log may be lost. */
  readonly replies: 'none' | 'of writes' | 'all';
}

/** This type has one field for each fault in the table `MODEL_CHECKED_FAULTS`, such as `childCrashes: number` or `replica: boolean`. */
type FaultLimits = { readonly [Row in ModelCheckedRow as Row['bound']['limits']]: Limits[Row['bound']['kind']] };

export interface CompositeBounds extends FaultLimits {
  /** How many steps an access to the log takes; see `Assembly.logAccess`. */
  readonly logAccess: Assembly['logAccess'];
  /**
   * With 2, a second composite has the same children at the same sinks, and its own coordinator. A crash of a sink affects
   * only one composite; two crashes in a row affect both.
   */
  readonly composites: 1 | 2;
  /** Whether a refused write may return without the log's value (AMB-02). */
  readonly refusedWithoutValue: boolean;
}

const NEVER: Limits = { number: 0, switch: false, replies: 'none' };

/** Under these bounds nothing goes wrong, and only the order of events varies. */
export const FAULT_FREE: CompositeBounds = {
  logAccess: 'atomic',
  composites: 1,
  ...(Object.fromEntries(
    MODEL_CHECKED_FAULTS.map(({ bound }) => [bound.limits, NEVER[bound.kind]]),
  ) as unknown as FaultLimits),
  refusedWithoutValue: false,
};

/** Lists the bounds for a report, in a fixed order, and leaves out the faults that cannot happen. */
export function namedBounds(bounds: CompositeBounds): readonly { readonly name: string; readonly value: string }[] {
  return Object.keys(FAULT_FREE).flatMap((key) => {
    const value = bounds[key as keyof CompositeBounds];
    if (key === 'composites' && value === 1) return [];
    if (key !== 'logAccess' && (value === 0 || value === false || value === 'none')) return [];
    const name = key.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    return [{ name, value: value === true ? 'yes' : String(value) }];
  });
}

/** Whether `outer` allows each fault of `inner` at least as often, with the same composites and the same accesses to the log. */
export function isWithinBounds(inner: CompositeBounds, outer: CompositeBounds): boolean {
  const hasSameShape = inner.logAccess === outer.logAccess && inner.composites === outer.composites;
  const isAllowed = (name: keyof CompositeBounds): boolean => {
    const [limit, outerLimit] = [inner[name], outer[name]];
    if (typeof limit === 'number' && typeof outerLimit === 'number') return limit <= outerLimit;
    return limit === FAULT_FREE[name] || limit === outerLimit;
  };
  return hasSameShape && (Object.keys(FAULT_FREE) as (keyof CompositeBounds)[]).every(isAllowed);
}
