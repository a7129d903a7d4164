/**
 * I1: a child posts only after COMMIT was read from the log. I2: a child drops its reservation only after ABORT was.
 *
 * Each has a strong and a weak form. I1 and I2 demand that the child has read the decision itself, as the
 * Internet-Draft states them. I1w and I2w accept a read by any party, which is all that the proof of Theorem 1 uses
 * (AMB-01). If children act on the coordinator's word (the switch `decision_trust=relay`), only the weak forms can
 * hold.
 *
 * A recorded trace may omit reads. An act without a read is then a violation only once the trace shows some other read.
 */
import type { Decision } from '../../model/names.ts';
import type { Observation, ObservationType } from '../../model/observation.ts';
import { defineProperty, type Property, type TraceSource } from '../property.ts';
import { decisionProvenBy } from './evidence.ts';
import { KNOWN_LOG_OBSERVATIONS } from './known-log.ts';
import {
  CHILD_PHASE_OBSERVATIONS,
  type ChildFacts,
  INITIAL_CHILD_FACTS,
  missingLineAboutLostReservations,
  promiseAfter,
} from './promise.ts';
import {
  deferVerdictOnMissingRead,
  provesDeferredViolation,
  type ShownLogAccesses,
  shownAccessesAfter,
  shownChildAccessesAfter,
  showsAllLogAccesses,
} from './shown-accesses.ts';

/** A demand names an act of a child, and the decision that must have been read before that act. */
interface Demand {
  readonly act: 'posted' | 'dropped';
  readonly decision: Decision;
  readonly clauses: readonly string[];
}

const POST: Demand = {
  act: 'posted',
  decision: 'COMMIT',
  clauses: [
    'CEF-THM-I1',
    'CEF-PRE-09',
    'CEF-PRE-04',
    'CEF-DIG-24',
    'CEF-TIM-02',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-TIM-08',
    'CEF-TIM-15',
    'CEF-SEC-02',
  ],
};
const DROP: Demand = {
  act: 'dropped',
  decision: 'ABORT',
  clauses: [
    'CEF-THM-I2',
    'CEF-PRE-10',
    'CEF-CMP-11',
    'CEF-THM-17',
    'CEF-TIM-01',
    'CEF-TIM-05',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-TIM-09',
    'CEF-TIM-11',
    'CEF-TIM-15',
  ],
};

const typesFor = ({ act }: Demand): readonly ObservationType[] => [
  ...KNOWN_LOG_OBSERVATIONS,
  ...(act === 'posted' ? (['posted'] as const) : CHILD_PHASE_OBSERVATIONS),
];

/**
 * Returns whether the child does the act now. A post is one observation. A lost reservation can show in several ways, so only I2 has to
 * follow the child's promise.
 */
function detectAct({ act }: Demand, before: ChildFacts, observation: Observation, traceSource: TraceSource) {
  if (act === 'posted') return { promise: before, actsNow: observation.type === 'posted' };
  const { promise, isLost } = promiseAfter(before, observation, traceSource);
  return { promise, actsNow: isLost };
}

/** `accesses` says whether the trace has proved that it shows all reads of the log. Until it has, a missing read is no violation. */
const verdictOnAct = (hasRead: boolean, accesses: ShownLogAccesses) => ({
  exercised: true,
  violated: !hasRead && showsAllLogAccesses(accesses),
  unjudged: !hasRead && !showsAllLogAccesses(accesses),
  lacks: '"log.answered": what was read of the log before',
});

/** A violation that is found at an access to the log is a deferred one, so its counterpart is the earlier act. */
const isAccess = ({ type }: Observation): boolean => type.startsWith('log.') || type === 'certificate.accepted';

const OWN_ACCESS =
  '"log.answered" of the child: what it had read; or --trust relay, where children act on the word of the coordinator';

interface StrongChild {
  /** The child has read the decision. That survives a restart, because the child may have written it down. */
  readonly hasRead: boolean;
  readonly promise: ChildFacts;
}

function strongForm(id: 'I1' | 'I2', demand: Demand, rule: string): Property {
  return defineProperty<{ readonly accesses: ShownLogAccesses }, StrongChild>({
    id,
    rule,
    clauses: demand.clauses,
    assumptions: ['decision_trust is not relay'],
    kind: 'safety',
    scope: 'promising',
    exercisedWhen: `a child has ${demand.act}`,
    observes: typesFor(demand),
    monitor: ({ witness: traceSource }) => ({
      whole: { accesses: 'none yet' },
      child: { hasRead: false, promise: INITIAL_CHILD_FACTS },
      step(before, childBefore, observation) {
        const readsNow = observation.role === 'child' && decisionProvenBy(observation) === demand.decision;
        const { promise, actsNow } = detectAct(demand, childBefore.promise, observation, traceSource);
        const accesses = shownChildAccessesAfter(before.accesses, observation, traceSource);
        const child = { hasRead: childBefore.hasRead || readsNow, promise };
        if (!actsNow)
          return { whole: { accesses }, child, violated: provesDeferredViolation(before.accesses, accesses) };
        const whole = { accesses: child.hasRead ? accesses : deferVerdictOnMissingRead(accesses) };
        return { whole, child, ...verdictOnAct(child.hasRead, accesses), lacks: OWN_ACCESS };
      },
      doubt(_whole, children) {
        const withoutRead = [...children].filter(([, { hasRead }]) => !hasRead);
        return missingLineAboutLostReservations(new Map(withoutRead.map(([name, { promise }]) => [name, promise])));
      },
    }),
    counterpart: (violating, earlier) =>
      isAccess(violating)
        ? earlier.type === demand.act
        : earlier.type === 'log.answered' && earlier.party === violating.party,
  });
}

/**
 * Under presumed abort the log never records ABORT, so no party can read it. A child may then release on a message
 * (`announced`, then `relied on`), and I2w is violated if the log holds COMMIT afterwards (`refuted`).
 */
type PresumedAbort = 'nothing' | 'announced' | 'relied on' | 'refuted';

function presumedAfter(before: PresumedAbort, observation: Observation): PresumedAbort {
  if (before === 'refuted' || decisionProvenBy(observation) === 'COMMIT') return 'refuted';
  if (observation.type === 'log.effective' && observation.value === 'COMMIT') return 'refuted';
  const announcesAbort =
    (observation.type === 'decision.sent' || observation.type === 'decision.received') && observation.value === 'ABORT';
  return before === 'nothing' && announcesAbort ? 'announced' : before;
}

interface WeakGlobalState {
  /** Some party has read the decision. */
  readonly hasRead: boolean;
  readonly accesses: ShownLogAccesses;
  readonly presumed: PresumedAbort;
}

function weakForm(id: 'I1w' | 'I2w', demand: Demand, rule: string): Property {
  return defineProperty<WeakGlobalState, ChildFacts>({
    id,
    rule,
    clauses: demand.clauses,
    assumptions: ['a log decides'],
    kind: 'safety',
    scope: 'required',
    exercisedWhen: `a child has ${demand.act}`,
    observes: demand.act === 'posted' ? typesFor(demand) : [...typesFor(demand), 'decision.sent'],
    monitor: ({ witness: traceSource, presumedAbort }) => ({
      whole: { hasRead: false, accesses: 'none yet', presumed: 'nothing' },
      child: INITIAL_CHILD_FACTS,
      step(before, childBefore, observation) {
        const { promise: child, actsNow } = detectAct(demand, childBefore, observation, traceSource);
        const mayPresume = presumedAbort && demand.act === 'dropped';
        const presumed = mayPresume ? presumedAfter(before.presumed, observation) : before.presumed;
        const accesses = shownAccessesAfter(before.accesses, observation, traceSource);
        /** If the trace shows only how the log changes, and not who asks it, a change proves that some party has won a CAS. */
        const wasWritten =
          accesses === 'changes only' && observation.type === 'log.effective' && observation.value === demand.decision;
        const hasRead = before.hasRead || decisionProvenBy(observation) === demand.decision || wasWritten;
        const whole: WeakGlobalState = { hasRead, accesses, presumed };
        if (!actsNow) {
          const wasPresumedWrongly = before.presumed === 'relied on' && presumed === 'refuted';
          return { whole, child, violated: wasPresumedWrongly || provesDeferredViolation(before.accesses, accesses) };
        }
        if (presumed === 'announced' || presumed === 'relied on')
          return { whole: { ...whole, presumed: 'relied on' }, child, exercised: true };
        const after = hasRead ? whole : { ...whole, accesses: deferVerdictOnMissingRead(accesses) };
        return { whole: after, child, ...verdictOnAct(hasRead, accesses) };
      },
      doubt: ({ hasRead }, children) => (hasRead ? undefined : missingLineAboutLostReservations(children)),
    }),
    counterpart: (violating, earlier) => earlier.type === (isAccess(violating) ? demand.act : 'log.answered'),
  });
}

export const I1 = strongForm('I1', POST, 'A child posts only after it has itself read COMMIT.');
export const I2 = strongForm(
  'I2',
  DROP,
  'A child drops its reservation only after it has itself read ABORT or won CAS(ABORT).',
);
export const I1_WEAK = weakForm('I1w', POST, 'A child posts only after some party has read COMMIT.');
export const I2_WEAK = weakForm(
  'I2w',
  DROP,
  'A child drops its reservation only after some party has read ABORT or won CAS(ABORT).',
);
