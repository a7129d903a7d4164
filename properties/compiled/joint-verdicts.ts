/**
 * A *joint verdict* is what all monitors together say about one observation, such as "T1 is violated, and I1 is exercised". This file
 * numbers the distinct joint verdicts, so that a transition of the joint monitor can store its verdict as one integer. The number 0 means
 * that no monitor says anything.
 */
import { type PropertySet, propertySet } from '../property-set.ts';
import { EXERCISED, UNJUDGED, type VerdictFlags, VIOLATED } from './monitor-transition.ts';

/** Each list has the indexes of the monitors that give that verdict. */
export interface JointVerdict {
  readonly exercised: readonly number[];
  readonly unjudged: readonly number[];
  readonly violated: readonly number[];
  /** These are the same three lists as bit sets. */
  readonly sets: Readonly<Record<'exercised' | 'unjudged' | 'violated', PropertySet>>;
}

export const NO_JOINT_VERDICT = 0;

/** A joint verdict is built up as a string, which serves as its key. Each monitor with a verdict adds two characters: its index and its flags. */
export type JointVerdictKey = string;
export const EMPTY_KEY: JointVerdictKey = '';

export const keyWithVerdictFlags = (key: JointVerdictKey, monitor: number, flags: VerdictFlags): JointVerdictKey =>
  flags === 0 ? key : key + String.fromCharCode(monitor, flags);

export class JointVerdictTable {
  /** The index of a joint verdict in this list is its number. */
  readonly all: JointVerdict[] = [];
  /** This has 1 for each joint verdict that violates a property, and 0 for the others, so that a loop can add them up without a branch. */
  readonly violating: number[] = [];
  private readonly numbersByKey = new Map<JointVerdictKey, number>();

  constructor() {
    this.numberOf(EMPTY_KEY);
  }

  numberOf(key: JointVerdictKey): number {
    const known = this.numbersByKey.get(key);
    if (known !== undefined) return known;
    const exercised = monitorsWith(EXERCISED, key);
    const unjudged = monitorsWith(UNJUDGED, key);
    const violated = monitorsWith(VIOLATED, key);
    const sets = {
      exercised: propertySet(exercised),
      unjudged: propertySet(unjudged),
      violated: propertySet(violated),
    };
    const number = this.all.length;
    this.all.push({ exercised, unjudged, violated, sets });
    this.violating.push(Number(violated.length > 0));
    this.numbersByKey.set(key, number);
    return number;
  }
}

function monitorsWith(flag: VerdictFlags, key: JointVerdictKey): readonly number[] {
  const monitors: number[] = [];
  for (let at = 0; at < key.length; at += 2)
    if ((key.charCodeAt(at + 1) & flag) !== 0) monitors.push(key.charCodeAt(at));
  return monitors;
}
