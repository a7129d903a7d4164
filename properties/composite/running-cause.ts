/** CAUSE for a coordinator under test, whose trace is complete: every incarnation and every attempt is judged. */
import { evidenceOf } from '../evidence.ts';
import type { Monitor, Property } from '../property.ts';
import { CAUSE } from './cause.ts';

interface Whole {
  /** Children whose PREPARED has not reached the coordinator before the deadline. */
  readonly missing: number;
  readonly isLate: boolean;
  /** When EH_C was found current, if no vote, CAS or crash has come since. */
  readonly checkedAt: number | null;
  /** The coordinator knows that the register is taken, so a further CAS only reads it. */
  readonly isTaken: boolean;
  /** Something has happened that allows an abort with any code. */
  readonly isExcused: boolean;
  /** The codes of refusals, and EF-041 if EH_C was found not to be current. */
  readonly codes: readonly string[];
}

const MONITOR: Monitor<Whole, boolean> = {
  whole: { missing: 0, isLate: false, checkedAt: null, isTaken: false, isExcused: false, codes: [] },
  child: false,
  step(whole, child, observation) {
    const to = (change: Partial<Whole>) => ({ whole: { ...whole, ...change }, child });
    const refusal = (code = '') => to({ checkedAt: null, codes: [...new Set([...whole.codes, code])].sort() });
    switch (observation.type) {
      case 'composite.issued':
        return to({ missing: observation.children.filter((each) => each.required && each.unprepared !== true).length });
      case 'vote.received':
        if (observation.vote === 'REJECTED') return refusal(observation.code);
        return child || whole.isLate ? to({}) : { ...to({ missing: whole.missing - 1, checkedAt: null }), child: true };
      case 'handle.checked':
        return observation.current ? to({ checkedAt: observation.at }) : refusal('EF-041');
      case 'timer.fired':
        return to({ isExcused: true, isLate: whole.isLate || observation.timer === 'deadline' });
      case 'fault':
        return to({ isExcused: true });
      case 'crashed':
        return to({ isExcused: true, checkedAt: null });
      case 'log.answered':
        return to({
          isTaken: whole.isTaken || evidenceOf(observation) !== undefined || observation.outcome === 'refused_no_value',
        });
      case 'log.invoked': {
        if (observation.operation !== 'cas' || whole.isTaken) return to({});
        const isEarly = whole.missing > 0 || whole.checkedAt !== observation.at;
        const violated = observation.value === 'COMMIT' ? isEarly : !whole.isExcused && whole.codes.length === 0;
        return { ...to({ checkedAt: null }), exercised: true, violated };
      }
      case 'receipt': {
        const isNamed = whole.isExcused || whole.codes.length === 0 || whole.codes.includes(observation.code ?? '');
        return { ...to({}), violated: observation.state === 'ABORTED' && !isNamed };
      }
      default:
        return to({});
    }
  },
};

export const RUNNING_CAUSE: Property = {
  ...CAUSE,
  observes: [...CAUSE.observes, 'handle.checked', 'timer.fired', 'fault'],
  monitor: () => MONITOR as Monitor<unknown, unknown>,
};
