/** What may go wrong in an exploration of a composite, and how often. */

import { MODEL_CHECKED_FAULTS, type ModelCheckedRow } from '../../../composite/faults.ts';
import type { Assembly } from '../../../model-checker/assembly.ts';

interface Limits {
  /** A budget for all parties together. */
  readonly number: number;
  /** Whether it may happen, then any number of times. */
  readonly switch: boolean;
  /** Which answers of the log may be lost. */
  readonly replies: 'none' | 'of writes' | 'all';
}

/** A limit for each mishap that an exploration knows. */
type MishapLimits = { readonly [Row in ModelCheckedRow as Row['bound']['limits']]: Limits[Row['bound']['kind']] };

export interface CompositeBounds extends MishapLimits {
  /** How many steps an access to the log takes; see `Assembly.logAccess`. */
  readonly logAccess: Assembly['logAccess'];
  /**
   * 2: a second composite has the same children at the same sinks, and its own coordinator. A crash of a sink affects
   * only one composite; two crashes in a row affect both.
   */
  readonly composites: 1 | 2;
  /** Whether a refused write may return without the log's value (AMB-02). */
  readonly refusedWithoutValue: boolean;
}

const NEVER: Limits = { number: 0, switch: false, replies: 'none' };

/** No faults; only the order of events varies. */
export const FAULT_FREE: CompositeBounds = {
  logAccess: 'atomic',
  composites: 1,
  ...(Object.fromEntries(
    MODEL_CHECKED_FAULTS.map(({ bound }) => [bound.limits, NEVER[bound.kind]]),
  ) as unknown as MishapLimits),
  refusedWithoutValue: false,
};

/** The bounds that are not zero, in words and in a fixed order. */
export function namedBounds(bounds: CompositeBounds): readonly { readonly name: string; readonly value: string }[] {
  return Object.keys(FAULT_FREE).flatMap((key) => {
    const value = bounds[key as keyof CompositeBounds];
    if (key === 'composites' && value === 1) return [];
    if (key !== 'logAccess' && (value === 0 || value === false || value === 'none')) return [];
    const name = key.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    return [{ name, value: value === true ? 'yes' : String(value) }];
  });
}
