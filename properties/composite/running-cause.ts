/**
 * The monitor of CAUSE for a real coordinator that runs in our harness. It is stricter than the one in `cause.ts`,
 * since it judges every attempt to write a decision, also after a restart:
 *
 * - COMMIT needs every yes vote before the deadline, and a check of the composite's handle directly before the write.
 * - ABORT needs a cause: a refusal, a revoked handle, a timeout, a crash or an injected fault.
 * - If the only causes are refusals or the handle, the ABORTED receipt must have the code of one of them.
 */
import { STALE_HANDLE } from '../error-codes.ts';
import type { Monitor, Property } from '../property.ts';
import { CAUSE } from './cause.ts';
import { decisionProvenBy } from './evidence.ts';
import { countVoters } from './listed-children.ts';

interface GlobalState {
  /** This counts the yes votes that have not reached the coordinator before the deadline. */
  readonly missingVotes: number;
  readonly isPastDeadline: boolean;
  /** This is the time at which the coordinator found the composite's handle current. It is null again after a vote, a CAS or a crash. */
  readonly handleCheckedAt: number | null;
  /** The coordinator knows that the log holds a decision, so a further CAS only serves to read it. */
  readonly knowsOfDecision: boolean;
  /** There was a timeout, a crash or a fault, which allows an abort with any code. */
  readonly mayAbortFreely: boolean;
  /** These are the codes of the refusals, and the code of a revoked handle. */
  readonly abortCodes: readonly string[];
}

/** The state of a child is whether its yes vote has been counted. */
const MONITOR: Monitor<GlobalState, boolean> = {
  whole: {
    missingVotes: 0,
    isPastDeadline: false,
    handleCheckedAt: null,
    knowsOfDecision: false,
    mayAbortFreely: false,
    abortCodes: [],
  },
  child: false,
  step(whole, isVoteCounted, observation) {
    const unchanged = { whole, child: isVoteCounted };
    const changed = (changes: Partial<GlobalState>) => ({ whole: { ...whole, ...changes }, child: isVoteCounted });
    const withAbortCode = (code = '') =>
      changed({ handleCheckedAt: null, abortCodes: [...new Set([...whole.abortCodes, code])].sort() });
    switch (observation.type) {
      case 'composite.issued':
        return changed({ missingVotes: countVoters(observation) });
      case 'vote.received':
        if (observation.vote === 'REJECTED') return withAbortCode(observation.code);
        if (isVoteCounted || whole.isPastDeadline) return unchanged;
        return { ...changed({ missingVotes: whole.missingVotes - 1, handleCheckedAt: null }), child: true };
      case 'handle.checked':
        return observation.current ? changed({ handleCheckedAt: observation.at }) : withAbortCode(STALE_HANDLE);
      case 'timer.fired':
        return changed({
          mayAbortFreely: true,
          isPastDeadline: whole.isPastDeadline || observation.timer === 'deadline',
        });
      case 'fault':
        return changed({ mayAbortFreely: true });
      case 'crashed':
        return changed({ mayAbortFreely: true, handleCheckedAt: null });
      case 'log.answered': {
        const showsDecision = decisionProvenBy(observation) !== undefined || observation.outcome === 'refused_no_value';
        return changed({ knowsOfDecision: whole.knowsOfDecision || showsDecision });
      }
      case 'log.invoked': {
        if (observation.operation !== 'cas' || whole.knowsOfDecision) return unchanged;
        /** `at` is the harness's virtual clock, so equal times mean that the coordinator has not waited in between. */
        const isHandleJustChecked = whole.handleCheckedAt === observation.at;
        const mayCommit = whole.missingVotes <= 0 && isHandleJustChecked;
        const mayAbort = whole.mayAbortFreely || whole.abortCodes.length > 0;
        const isAllowed = observation.value === 'COMMIT' ? mayCommit : mayAbort;
        return { ...changed({ handleCheckedAt: null }), exercised: true, violated: !isAllowed };
      }
      case 'receipt': {
        const { mayAbortFreely, abortCodes } = whole;
        const namesCause = mayAbortFreely || abortCodes.length === 0 || abortCodes.includes(observation.code ?? '');
        return { ...unchanged, violated: observation.state === 'ABORTED' && !namesCause };
      }
      default:
        return unchanged;
    }
  },
};

export const RUNNING_CAUSE: Property = {
  ...CAUSE,
  observes: [...CAUSE.observes, 'handle.checked', 'timer.fired', 'fault'],
  monitor: () => MONITOR as Monitor<unknown, unknown>,
};
