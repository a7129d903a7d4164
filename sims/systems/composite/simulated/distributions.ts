/**
 * This file says which fault each choice of a seeded run stands for. A fault point draws one of 64 equally likely choices, and its
 * *distribution* maps that choice to a fault or to none. Each class of faults has as many choices as its weight in the scenario.
 *
 * Faults have the highest choices, so that shrinking removes a fault by lowering its choice. Saved failures depend on the meaning of every
 * choice, so a new class of faults must come last in its distribution.
 */
import type { FaultKey, OutsideFaultClass } from '../../../composite/faults.ts';
import { type CompositeScenario, FAULT_CLASSES, type RefusalKind } from '../../../composite/scenario.ts';
import { TOTAL_WEIGHT } from '../../../run/choices.ts';
import type { Crash, Delay, NetworkFault } from '../../../simulator/faults.ts';
import type { ClockSkew, LogFault, PrepareFault } from './fault-points.ts';
import type { Timing } from './timing.ts';

/** A set of classes of faults has one bit for each, in the order of `FAULT_CLASSES`. */
export type ClassSet = number;

export interface DrawnFault<Fault> {
  readonly fault: Fault;
  /** This is the index of the fault's class in `FAULT_CLASSES`. */
  readonly faultClass: number;
}

export interface Distribution<Fault> {
  readonly byChoice: readonly (DrawnFault<Fault> | undefined)[];
  /** These are the classes that have at least one choice. */
  readonly classes: ClassSet;
}

export interface Distributions {
  readonly message: Distribution<NetworkFault>;
  readonly logCall: Distribution<LogFault>;
  readonly coordinatorCrash: Distribution<Crash>;
  readonly childCrash: Distribution<Crash>;
  readonly prepare: Distribution<PrepareFault>;
  readonly timer: Distribution<ClockSkew>;
  /** This draws the time until the next fault of a class that comes from outside. Without a result, no further one comes. */
  waitFor(faultClass: OutsideFaultClass): Distribution<Delay>;
}

const REFUSALS: Readonly<Record<RefusalKind, PrepareFault>> = {
  refusals: { fault: 'prepare refused' },
  storeDown: { fault: 'store down' },
  atOnce: { fault: 'provider posts at once' },
};

/** A timer takes at most twice its time, so that a run does not count as finished while a slow timer is running. */
const SKEW_FACTORS = [0.1, 2, 0.5];

/** A class that is off in a run keeps its choices, which then inject nothing. So no choice ever stands for two different faults. */
export function faultAt<Fault>(
  { byChoice }: Distribution<Fault>,
  choice: number,
  classesOn: ClassSet,
): DrawnFault<Fault> | undefined {
  const drawn = byChoice[choice];
  return drawn !== undefined && (classesOn & (1 << drawn.faultClass)) !== 0 ? drawn : undefined;
}

export function distributionsOf(scenario: CompositeScenario, { delays, outages }: Timing): Distributions {
  const withEachDelay = <Name extends string>(fault: Name) => delays.map((delayMs) => ({ fault, delayMs }));
  const withEachOutage = <Name extends string>(fault: Name) => outages.map((forMs) => ({ fault, forMs }));
  const plain = <Name extends string>(...faults: readonly Name[]) => faults.map((fault) => ({ fault }));
  return {
    message: distributionOf<NetworkFault>(scenario, {
      partition: withEachOutage('partition'),
      loss: plain('message lost'),
      /** The delay of the copy is drawn as a choice of its own. */
      duplication: [{ fault: 'message duplicated', delayMs: 0 }],
      delay: withEachDelay('message delayed'),
    }),
    /** A fault that is listed twice gets twice as many choices. */
    logCall: distributionOf<LogFault>(scenario, {
      logOutage: [
        ...plain('log request lost'),
        ...withEachOutage('log unreachable'),
        ...plain('log request lost'),
        ...withEachOutage('log down'),
      ],
      replyLoss: plain('log reply lost', 'log refuses without value', 'log request lost', 'log refuses without value'),
      replica: plain('log replica answers'),
      logGone: plain('log gone'),
      logDelay: withEachDelay('log request delayed'),
    }),
    coordinatorCrash: distributionOf(scenario, { coordinatorCrash: withEachOutage('crash') }),
    childCrash: distributionOf(scenario, { childCrash: withEachOutage('crash') }),
    prepare: distributionOf<PrepareFault>(scenario, {
      refusal: scenario.refusalKinds?.map((kind) => REFUSALS[kind]) ?? Object.values(REFUSALS),
      attack: plain('other effect presented', 'other list presented', 'composite handle presented'),
    }),
    timer: distributionOf<ClockSkew>(scenario, {
      clock: SKEW_FACTORS.map((factor) => ({ fault: 'clock skew', factor })),
    }),
    waitFor: (faultClass) => distributionOf<Delay>(scenario, { [faultClass]: delays.map((delayMs) => ({ delayMs })) }),
  };
}

/** From the highest choice down, each class gets as many choices as its weight, and the faults of the class take those in turn. */
function distributionOf<Fault>(
  scenario: CompositeScenario,
  faultsByClass: Partial<Record<FaultKey, readonly Fault[]>>,
): Distribution<Fault> {
  const fromHighest: DrawnFault<Fault>[] = [];
  let classes: ClassSet = 0;
  for (const [name, faults] of Object.entries(faultsByClass) as [FaultKey, readonly Fault[]][]) {
    const faultClass = FAULT_CLASSES.indexOf(name);
    for (let turn = 0; turn < scenario.faults[name]; turn++) {
      fromHighest.push({ fault: faults[turn % faults.length] as Fault, faultClass });
      classes |= 1 << faultClass;
    }
  }
  return {
    byChoice: Array.from({ length: TOTAL_WEIGHT }, (_, choice) => fromHighest[TOTAL_WEIGHT - 1 - choice]),
    classes,
  };
}
