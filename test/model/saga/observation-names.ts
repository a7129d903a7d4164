/** Maps the event names in the clauses of sagas to our observations. */
import type { ObservationType } from '../../../model/observation.ts';
import type { ObservedAs, Spoken } from '../observation-names.ts';

const as = (...observations: readonly Spoken[]): ObservedAs => ({ observations });
const unspoken = (because: string): ObservedAs => ({ observations: null, because });

export const SAGA_OBSERVATION_NAMES = {
  sgNew: as({ type: 'saga.started' }),
  jApp: as({ type: 'journal.appended' }),
  call: as({ type: 'step.called' }),
  effP: as(
    { type: 'step.committed' },
    { type: 'inverse.committed', note: 'the effect of an inverse, to the same oracle' },
  ),
  rsp: as({ type: 'step.answered' }),
  tmo: as({ type: 'step.timed.out' }),
  stQry: unspoken('a question without an answer resolves nothing; the answer is shown'),
  stAns: as({ type: 'step.resolved' }),
  cmpCall: as({ type: 'inverse.called' }),
  cmpRsp: as({ type: 'inverse.answered' }),
  reRead: as({ type: 'saga.reconciled', note: 'includes invEval: the invariants are evaluated on what was read' }),
  invEval: unspoken('the field `holds` of saga.reconciled'),
  owner: as({ type: 'residual.accepted' }),
  human: as({ type: 'saga.escalated' }),
  close: as({ type: 'saga.closed' }),
  manual: as({ type: 'manual.action' }),
  notif: unspoken('messages to people are no part of the journal'),
  mVer: unspoken('workflow versions are documents; `saga.started` and `inverse.called` name theirs'),
  oRestart: as({ type: 'restarted', where: { role: 'coordinator' } }),
} as const satisfies Readonly<Record<string, ObservedAs>>;

/** Observations of a saga that the registry has no name for, each with the reason why traces contain it. */
export const OWN_SAGA_OBSERVATIONS: Readonly<Partial<Record<ObservationType, string>>> = {
  'journal.lost': 'the prefix check of the journal (M-92) as an oracle sees it',
  'inverse.permitted': 'the authorization that an inverse needs (SAGA-63) must be visible before the call',
  'inverse.proved': 'the closures of AMB-X02: a receipt of containment, and the acknowledgment of another organization',
  'key.forgotten': 'a repeat is safe only while the provider remembers its key (SAGA-54)',
  'target.changed': 'only an oracle sees that the state in which an inverse applies is over (SAGA-32)',
  'saga.ended':
    'a saga that hangs is visible only at the end, and only the recorder knows whether everything was quiet',
};
