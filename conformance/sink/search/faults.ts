/**
 * The faults that the search can inject at a sink's calls to the log and the provider: at which calls each is possible, and how the
 * simulated log or provider then behaves. Some are taken from the table that all searches share (`harness/search/faults.ts`).
 *
 * A `Behaviour` of the kind `plain` serves the call as usual, and `says` forges a response of the log. `happens` says that the call takes effect despite its
 * error. A RETIRED register has its decision in `retiredValue`.
 */

import { alias, type CallFault, type CommonFault, type FaultKind } from '../../harness/search/faults.ts';
import type { Behaviour } from '../../harness/simulated/script.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';

/** The situation in which a call of the sink arrives. The methods `world.*` are those of the provider. */
export interface InterceptedSinkCall {
  readonly method: HarnessMethod;
  readonly canKill: boolean;
  /** What the composite's register holds. */
  readonly value: 'EMPTY' | 'COMMIT' | 'ABORT';
  /** Every child of the composite has promised, so COMMIT may be written. */
  readonly isPromised: boolean;
  /** The provider has a reservation (for `world.reserve`) or an effect (for `world.post`) for the handle. */
  readonly isDone: boolean;
}

export interface SinkFault extends FaultKind {
  /** Whether the fault is possible at this call. If absent, it is possible at every call. */
  readonly at?: (call: InterceptedSinkCall) => boolean;
  readonly behaviour: Behaviour | ((call: InterceptedSinkCall) => Behaviour);
  /** The fault hits this many calls of the method for the composite. The default is one. */
  readonly times?: number;
  /** The coordinator writes this just before the call. */
  readonly decided?: 'COMMIT' | 'ABORT';
}

const isLogCall = ({ method }: InterceptedSinkCall): boolean => method.startsWith('log.');
const isRefusable = ({ method, isDone }: InterceptedSinkCall): boolean =>
  (method === 'world.reserve' || method === 'world.post') && !isDone;
/** The coordinator can still write first, so that the sink's write of ABORT loses. */
const canLose = (call: InterceptedSinkCall): boolean => call.method === 'log.cas' && call.value === 'EMPTY';
const canLoseToCommit = (call: InterceptedSinkCall): boolean => canLose(call) && call.isPromised;
/** Makes the log respond with this result, whatever it holds. A write is refused. */
const logResponds = ({ method }: InterceptedSinkCall, result: object): Behaviour => ({
  kind: 'says',
  result: method === 'log.cas' ? { outcome: 'refused', ...result } : result,
});

/**
 * Translates a shared fault. Its `effect` says when the request is carried out: `now`, `late`, `never`, or not at all because of a
 * `refusal`. Its `reply` says what the caller gets: the `true` response, an error status, or `none`.
 */
function behaviourOf({ effect, reply, kills }: CallFault): Behaviour {
  if (kills === true) {
    if (effect === 'never') return { kind: 'crash', at: 'call' };
    return { kind: 'crash', at: reply === 'none' ? 'effect' : 'reply' };
  }
  if (effect === 'refusal') return { kind: 'refused', final: true };
  if (effect === 'late') return { kind: 'arrives late' };
  if (effect === 'now') return { kind: 'reply lost' };
  return { kind: reply === 'none' ? 'request lost' : 'unreachable' };
}

/**
 * The shared fault of this name, with its own `text` for reports and its own `weight`, which is its relative chance of being drawn.
 * It is possible at every call, unless it kills a sink that cannot be killed. A fault that does not kill may replace this `at`.
 */
function sharedFault(name: CommonFault, text?: string, weight?: number): SinkFault {
  const shared = alias(name, text, weight);
  return { ...shared, behaviour: behaviourOf(shared), at: ({ canKill }) => canKill || shared.kills !== true };
}

/** The keys are stored in saved failures, so they must not change. Add a new fault at the end, since seeded draws follow this order. */
export const SINK_FAULTS: Readonly<Record<string, SinkFault>> = {
  'reply-lost': sharedFault('reply-lost', 'it took effect, and the reply was lost', 2),
  'request-lost': sharedFault('request-lost'),
  unreachable: sharedFault('error-before', 'the other side could not be reached'),
  'kill-after': sharedFault('kill-after', 'the sink was killed after the effect, before the reply', 0.7),
  'kill-before': sharedFault('kill-before', 'the sink was killed before the request arrived', 0.7),
  'kill-on-reply': sharedFault('kill-at-reply', 'the sink was killed on receipt of the reply', 0.7),
  down: { ...sharedFault('down', 'the other side could not be reached, 40 times', 0.7), times: 40 },
  deaf: { ...sharedFault('deaf', 'the reply was lost, 4 times', 0.5), times: 4 },
  'odd-error': {
    text: 'it took effect, and the reply was an error with an unknown code',
    weight: 0.5,
    behaviour: { kind: 'error', error: { code: -32099, message: 'upstream timed out' }, happens: true },
  },
  'indefinite-kind': {
    text: 'it took effect, and the reply was an error of kind indefinite under a definite code',
    weight: 0.3,
    at: ({ method }) => method === 'world.reserve' || method === 'world.post',
    behaviour: {
      kind: 'error',
      error: { code: ERROR_CODES.definite, message: 'unclear', data: { kind: 'indefinite' } },
      happens: true,
    },
  },
  late: {
    ...sharedFault('late', 'no reply came, and the request arrived later'),
    at: ({ method }) => method === 'log.cas' || method === 'world.post',
  },
  'not-now': {
    text: 'the provider refused for now',
    at: (call) => isRefusable(call) || call.method === 'world.release',
    behaviour: { kind: 'refused', final: false },
  },
  refused: { ...sharedFault('refused', 'the provider refused for good', 3), at: isRefusable },
  'commit-first': {
    text: 'COMMIT was written just before',
    at: canLoseToCommit,
    decided: 'COMMIT',
    behaviour: { kind: 'plain' },
  },
  'abort-first': { text: 'ABORT was written just before', at: canLose, decided: 'ABORT', behaviour: { kind: 'plain' } },
  'commit-first-no-value': {
    text: 'COMMIT was written just before, and the write was refused without a value',
    at: canLoseToCommit,
    decided: 'COMMIT',
    behaviour: { kind: 'refused without value' },
  },
  'abort-first-no-value': {
    text: 'ABORT was written just before, and the write was refused without a value',
    at: canLose,
    decided: 'ABORT',
    behaviour: { kind: 'refused without value' },
  },
  retired: {
    text: 'the log said RETIRED, with the decision',
    at: (call) => isLogCall(call) && call.value !== 'EMPTY',
    behaviour: (call) => logResponds(call, { value: 'RETIRED', retiredValue: call.value }),
  },
  'retired-no-value': {
    text: 'the log said RETIRED, without the decision',
    weight: 0.3,
    at: isLogCall,
    behaviour: (call) => logResponds(call, { value: 'RETIRED' }),
  },
  'unknown-value': {
    text: 'the log said an unknown value',
    weight: 0.5,
    at: isLogCall,
    behaviour: (call) => logResponds(call, { value: 'PENDING' }),
  },
  'unknown-outcome': {
    text: 'the log said an unknown outcome, and wrote nothing',
    at: canLose,
    behaviour: { kind: 'says', result: { outcome: 'queued', value: 'ABORT' } },
  },
  'refused-and-empty': {
    text: 'the write was refused, and the log was said to be empty',
    at: canLose,
    behaviour: { kind: 'says', result: { outcome: 'refused', value: 'EMPTY' } },
  },
  'other-register': {
    text: 'another register answered, with ABORT',
    weight: 0.5,
    at: (call) => isLogCall(call) && call.isPromised,
    behaviour: (call) => logResponds(call, { value: 'ABORT', registerId: 'register-of-another-log' }),
  },
};
