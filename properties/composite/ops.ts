/**
 * OPS: an operator resolves a composite through the log and in no other way. Without a log it may resolve a HOLD by
 * hand, and must label its act as unproven (CEF-OPS-03, AMB-34).
 */
import { defineProperty } from '../property.ts';
import { hasNoLog, isLabelledUnproven } from './without-log.ts';

/**
 * These values of `operator.act` bypass the log. A recorded trace may also have free text there, which does not say how
 * the operator has acted, and is not judged.
 */
const DIRECT: readonly string[] = ['post', 'release'];
const WRITES: readonly string[] = ['CAS ABORT', 'CAS COMMIT'];
const THROUGH_THE_LOG: readonly string[] = [...WRITES, 'alert'];

/** The global state is true if an operator has announced a write, and has not accessed the log yet. */
export const OPS = defineProperty<boolean, null>({
  id: 'OPS',
  rule: 'An operator writes through the log and never posts or releases at a sink, unless no log decides and it says so.',
  clauses: ['CEF-OPS-01', 'CEF-OPS-02', 'CEF-OPS-03', 'CEF-LOG-04', 'AMB-20', 'AMB-34'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'an operator acts',
  observes: ['operator.act', 'log.invoked', 'run.ended'],
  monitor: ({ readings: { profile }, isComplete }) => ({
    whole: false,
    child: null,
    step(whole, child, observation) {
      if (observation.type === 'log.invoked') return { whole: whole && observation.role !== 'operator', child };
      /** The run has ended, so a write that was announced has never reached the log. */
      if (observation.type !== 'operator.act') return { whole, child, violated: whole };
      const { value } = observation;
      const unproven = isLabelledUnproven(value);
      const violated = whole || DIRECT.includes(value) || (unproven && !hasNoLog(profile));
      return {
        whole: isComplete && WRITES.includes(value),
        child,
        exercised: violated || unproven || THROUGH_THE_LOG.includes(value),
        violated,
      };
    },
  }),
  counterpart: () => false,
});
