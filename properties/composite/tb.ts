/**
 * TB: no party waits longer than its time bound allows (corrected as in AMB-26 and AMB-27). The engine's clock reports
 * `bound.passed` only if no fault excuses the party, so the monitor only checks whether the party is still waiting.
 *
 * - `T_prepare`: a child has answered a prepare.
 * - `T_abort`: after a child's promise, the log holds a decision.
 * - `T_hold`: a child has left HOLD once the log can be reached again.
 * - `T_collect`: the coordinator has collected the votes and has decided.
 * - `T_close`: after COMMIT, the children have posted.
 */
import { defineProperty } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister, LOG_ANSWER_OBSERVATIONS } from './evidence.ts';

/** The numbers count required children. All but the first count those that are in the `stage` of that name. */
interface GlobalState {
  /** This is null until the trace has listed the children. */
  readonly required: number | null;
  readonly posted: number;
  readonly unable: number;
  readonly promised: number;
  readonly log: 'EMPTY' | 'COMMIT' | 'ABORT';
}

interface Child {
  /** The child has not answered a prepare yet. This is null if a recorded trace has shown neither a prepare nor an answer. */
  readonly waiting: boolean | null;
  /** The child is in HOLD. */
  readonly holding: boolean;
  /** `unable`: the child cannot post, or has nothing to post. `ended`: its promise has ended without a post. */
  readonly stage: 'fresh' | 'promised' | 'posted' | 'unable' | 'ended';
}

/** Returns what the child adds to the count `promised`. */
const promisedCount = (child: Child): number => (child.stage === 'promised' ? 1 : 0);

const FRESH: Child = { waiting: false, holding: false, stage: 'fresh' };

export const TB = defineProperty<GlobalState, Child>({
  id: 'TB',
  rule: 'A prepare is answered, a promise decided, a HOLD left, a COMMIT closed and the votes counted within their bounds.',
  clauses: [
    'CEF-BND-01',
    'CEF-BND-02',
    'CEF-BND-03',
    'CEF-BND-04',
    'CEF-PRE-19',
    'CEF-COO-04',
    'CEF-SEC-03',
    'CEF-HLD-06',
    'AMB-26',
    'AMB-27',
    'AMB-31',
  ],
  assumptions: [],
  kind: 'liveness',
  scope: 'required',
  exercisedWhen: 'a bound passes with nothing to excuse the party',
  observes: [
    'composite.issued',
    'log.effective',
    ...LOG_ANSWER_OBSERVATIONS,
    'prepare.received',
    'prepared',
    'rejected',
    'prepare.failed',
    'tombstone',
    'child.receipt',
    'held',
    'hold.left',
    'crashed',
    'posted',
    'dropped',
    'cannot.post',
    'bound.passed',
  ],
  monitor: ({ readings: { profile }, witness: traceSource }) => ({
    whole: { required: null, posted: 0, unable: 0, promised: 0, log: 'EMPTY' },
    child: traceSource === 'recorder' ? { ...FRESH, waiting: null } : FRESH,
    step(whole, child, observation) {
      switch (observation.type) {
        case 'composite.issued': {
          const required = observation.children.filter((each) => each.required).length;
          return { whole: { ...whole, required: whole.required ?? required }, child };
        }
        case 'log.effective':
          if (isOfSecondRegister(observation) || observation.value === 'RETIRED') return { whole, child };
          return { whole: { ...whole, log: observation.value }, child };
        /** Our engines show when the log changes; a recorded trace may only show what a party learned from it. */
        case 'log.answered':
        case 'certificate.accepted': {
          const learned = traceSource === 'recorder' ? decisionProvenBy(observation) : undefined;
          return { whole: learned === undefined ? whole : { ...whole, log: learned }, child };
        }
        case 'prepare.received':
          return { whole, child: { ...child, waiting: true } };
        case 'prepared': {
          /** Here and below, `first` is 0 for a duplicate, so that a child is counted only once. */
          const first = child.stage === 'fresh' ? 1 : 0;
          /** A child that has nothing to post is done with its vote. */
          if (observation.readOnly === true && first === 1)
            return {
              whole: { ...whole, unable: whole.unable + 1 },
              child: { ...child, waiting: false, stage: 'unable' },
            };
          return {
            whole: { ...whole, promised: whole.promised + first },
            child: { ...child, waiting: false, stage: first === 1 ? 'promised' : child.stage },
          };
        }
        case 'rejected':
        case 'prepare.failed':
        case 'tombstone':
        case 'child.receipt':
          return { whole, child: { ...child, waiting: false } };
        case 'held':
          return { whole, child: { ...child, holding: true } };
        case 'hold.left':
          return { whole, child: { ...child, holding: false } };
        case 'crashed':
          return { whole, child: { ...child, waiting: false, holding: false } };
        case 'posted': {
          const first = child.stage === 'posted' ? 0 : 1;
          return {
            whole: { ...whole, posted: whole.posted + first, promised: whole.promised - promisedCount(child) },
            child: { ...child, holding: false, stage: 'posted' },
          };
        }
        case 'dropped':
          return {
            whole: { ...whole, promised: whole.promised - promisedCount(child) },
            child: { ...child, holding: false, stage: child.stage === 'promised' ? 'ended' : child.stage },
          };
        case 'cannot.post': {
          const first = child.stage === 'unable' ? 0 : 1;
          return {
            whole: { ...whole, unable: whole.unable + first, promised: whole.promised - promisedCount(child) },
            child: { ...child, holding: false, stage: 'unable' },
          };
        }
        case 'bound.passed':
          switch (observation.bound) {
            case 'T_prepare':
              return {
                whole,
                child,
                exercised: true,
                violated: child.waiting === true,
                unjudged: child.waiting === null,
                lacks: '"prepare.received", and the answer to it',
              };
            case 'T_abort':
              return { whole, child, exercised: true, violated: child.stage === 'promised' && whole.log === 'EMPTY' };
            case 'T_hold':
              return { whole, child, exercised: true, violated: child.holding };
            /** This bound assumes that the coordinator was up all the time. */
            case 'T_collect':
              return { whole, child, exercised: true, violated: whole.log === 'EMPTY' };
            case 'T_close': {
              const closed = whole.required === null || whole.posted + whole.unable >= whole.required;
              /** Under mitigation a child may have refused, so only a promise can be late (CEF-COO-24). */
              const open = profile === 'strict' ? !closed : whole.promised > 0;
              return { whole, child, exercised: true, violated: whole.log === 'COMMIT' && open };
            }
          }
      }
      return { whole, child };
    },
  }),
  counterpart: (violating, earlier) =>
    earlier.type === 'prepare.received' || earlier.type === 'prepared' || earlier.type === 'held'
      ? earlier.child === violating.child
      : earlier.type === 'log.effective',
});
