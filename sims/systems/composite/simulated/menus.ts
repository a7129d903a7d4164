/**
 * The fault that each choice of a seed or a tape stands for. A *menu* has 64 places. Place 0 and most others are empty, and the faults are
 * at the top, so that a smaller choice is a milder one. Saved tapes depend on every place, so a new class of faults goes last in its list.
 */
import type { FaultKey, OutsideFaultClass } from '../../../composite/faults.ts';
import { FAULT_CLASSES, type RefusalKind, type Scenario } from '../../../composite/scenario.ts';
import { TOTAL_WEIGHT } from '../../../run/choices.ts';
import type { Crash, Delay, NetworkFault } from '../../../simulator/faults.ts';
import type { ClockSkew, LogFault, PrepareFault } from './fault-points.ts';
import type { Timing } from './timing.ts';

/** A set of classes of faults, with one bit for each in the order of `FAULT_CLASSES`. */
export type ClassBits = number;

export interface MenuItem<Fault> {
  readonly fault: Fault;
  /** Its place in `FAULT_CLASSES`. */
  readonly faultClass: number;
}

export interface Menu<Fault> {
  readonly items: readonly (MenuItem<Fault> | undefined)[];
  readonly classes: ClassBits;
}

export interface Menus {
  readonly message: Menu<NetworkFault>;
  readonly logCall: Menu<LogFault>;
  readonly coordinatorCrash: Menu<Crash>;
  readonly childCrash: Menu<Crash>;
  readonly prepare: Menu<PrepareFault>;
  readonly timer: Menu<ClockSkew>;
  waitFor(faultClass: OutsideFaultClass): Menu<Delay>;
}

const REFUSALS: Readonly<Record<RefusalKind, PrepareFault>> = {
  refusals: { fault: 'prepare refused' },
  storeDown: { fault: 'store down' },
  atOnce: { fault: 'provider posts at once' },
};

/** A factor is at most two, so that a run does not count as quiet while a slow timer is running. */
const SKEWS = [0.1, 2, 0.5];

/** The items of a class that is off in a run keep their places, so that a value on a tape never changes its meaning. */
export function itemAt<Fault>({ items }: Menu<Fault>, choice: number, on: ClassBits): MenuItem<Fault> | undefined {
  const item = items[choice];
  return item !== undefined && (on & (1 << item.faultClass)) !== 0 ? item : undefined;
}

export function menusOf(scenario: Scenario, { delays, outages }: Timing): Menus {
  const late = <Name extends string>(fault: Name) => delays.map((delayMs) => ({ fault, delayMs }));
  const lasting = <Name extends string>(fault: Name) => outages.map((forMs) => ({ fault, forMs }));
  const plain = <Name extends string>(...faults: readonly Name[]) => faults.map((fault) => ({ fault }));
  return {
    message: menuOf<NetworkFault>(scenario, {
      partition: lasting('partition'),
      loss: plain('message lost'),
      /** The delay of the copy is a choice of its own. */
      duplication: [{ fault: 'message duplicated', delayMs: 0 }],
      delay: late('message delayed'),
    }),
    logCall: menuOf<LogFault>(scenario, {
      logOutage: [
        ...plain('log request lost'),
        ...lasting('log unreachable'),
        ...plain('log request lost'),
        ...lasting('log down'),
      ],
      replyLoss: plain('log reply lost', 'log refuses without value', 'log request lost', 'log refuses without value'),
      replica: plain('log replica answers'),
      logGone: plain('log gone'),
      logDelay: late('log request delayed'),
    }),
    coordinatorCrash: menuOf(scenario, { coordinatorCrash: lasting('crash') }),
    childCrash: menuOf(scenario, { childCrash: lasting('crash') }),
    prepare: menuOf<PrepareFault>(scenario, {
      refusal: scenario.refusalKinds?.map((kind) => REFUSALS[kind]) ?? Object.values(REFUSALS),
      attack: plain('other effect presented', 'other list presented', 'composite handle presented'),
    }),
    timer: menuOf<ClockSkew>(scenario, { clock: SKEWS.map((factor) => ({ fault: 'clock skew', factor })) }),
    waitFor: (faultClass) => menuOf<Delay>(scenario, { [faultClass]: delays.map((delayMs) => ({ delayMs })) }),
  };
}

/** From the top down, each class gets as many places as its weight, and its faults take those in turn. */
function menuOf<Fault>(scenario: Scenario, byClass: Partial<Record<FaultKey, readonly Fault[]>>): Menu<Fault> {
  const fromTop: MenuItem<Fault>[] = [];
  let classes: ClassBits = 0;
  for (const [name, faults] of Object.entries(byClass) as [FaultKey, readonly Fault[]][]) {
    const faultClass = FAULT_CLASSES.indexOf(name);
    for (let place = 0; place < scenario.faults[name]; place++) {
      fromTop.push({ fault: faults[place % faults.length] as Fault, faultClass });
      classes |= 1 << faultClass;
    }
  }
  return { items: Array.from({ length: TOTAL_WEIGHT }, (_, choice) => fromTop[TOTAL_WEIGHT - 1 - choice]), classes };
}
