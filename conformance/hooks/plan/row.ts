/** A *row of the plan* says that the call of one transition meets some interruptions, and how. `../cases/plan-run.ts` carries a row out. */
import type { CallHandling } from '../interruptions/interrupt.ts';
import type { Interruption } from '../interruptions/table.ts';
import type { Rounds } from '../interruptions/worth-trying.ts';
import type { Transition } from '../order/machine.ts';
import type { PointKind } from '../pause-points/pause-points.ts';

/** The ways to take the orders of an attempt to an end. `../cases/endings.ts` has each. */
export type EndingName =
  | 'repeat the call'
  | 'abort'
  | 'go on as the kit'
  | 'repeat the reserve'
  | 'leave the order open'
  | 'recover from the kill'
  | 'abort after the kill'
  | 'expect no hold'
  | 'look the payment up'
  | 'end both rivals'
  | 'end the expired hold'
  | 'leave it to the case';

export interface PlanRow extends Required<Pick<CallHandling, 'checks'>> {
  readonly caseId: string;
  readonly transition: Transition;
  readonly interruptions: readonly Interruption[];
  /** The kinds of pause points to look for. The points themselves are found while the case runs. */
  readonly kinds: readonly PointKind[];
  /** At how many points of the call each interruption is tried. Every attempt uses up an order. */
  readonly mostPoints: number;
  readonly rounds: Rounds;
  readonly ending: EndingName;
}
