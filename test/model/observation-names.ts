/**
 * Maps the event names in the clauses of the composite draft to our observations, so that a reader of
 * a clause's "observable events" finds the name used in traces. Names are permanent, as in the registry.
 */
import type { ObservationType } from '../../model/observation.ts';

export interface Spoken {
  readonly type: ObservationType;
  /** Fields that distinguish this event from others of the same type. */
  readonly where?: Readonly<Record<string, string>>;
  /** How the two differ in meaning. */
  readonly note?: string;
}

export interface Unspoken {
  readonly observations: null;
  /** Why it is in no trace. */
  readonly because: string;
}

export type ObservedAs = { readonly observations: readonly Spoken[] } | Unspoken;

const as = (...observations: readonly Spoken[]): ObservedAs => ({ observations });
const unspoken = (because: string): ObservedAs => ({ observations: null, because });

const RECORDED_ONLY = 'our engines do not write it yet; a recorded trace may contain it';
const DOCUMENT = '`finality lint` and the digest code check it on the document, before anything runs';

export const OBSERVATION_NAMES = {
  issue: as({ type: 'composite.issued', note: 'the digest is not in the trace: the composite id stands for it' }),
  ehIssue: unspoken(DOCUMENT),
  ehcIssue: unspoken(DOCUMENT),
  prepReq: as({ type: 'prepare.sent' }),
  recon: unspoken('digests are computed outside the machines; a trace shows only the result'),
  verify: as({
    type: 'prepare.received',
    note: "this is the oracle's verdict; the sink's own verdict is `prepared` or the code of `rejected`",
  }),
  reserve: as({ type: 'reserved', note: 'also for a provisional reservation, before PREPARED is answered' }),
  prepRsp: as({ type: 'prepared' }, { type: 'rejected' }),
  ehcChk: as({
    type: 'handle.checked',
    note: 'only if the check is separate from the CAS; otherwise the log refuses the handle',
  }),
  casInv: as({ type: 'log.invoked', where: { operation: 'cas' } }),
  casLin: as({ type: 'log.effective', note: 'only a CAS that changed the register; one that lost changes nothing' }),
  casRsp: as({
    type: 'log.answered',
    where: { operation: 'cas' },
    note: 'UNKNOWN and UNREACH are one outcome, `unknown`: the party cannot tell them apart (AMB-02)',
  }),
  read: as({ type: 'log.answered', where: { operation: 'read' } }),
  decSend: as({ type: 'decision.sent' }),
  decRecv: as({ type: 'decision.received' }),
  tmSet: as({ type: 'timer.armed', note: RECORDED_ONLY }),
  tmFire: as({ type: 'timer.fired' }),
  holdIn: as({ type: 'held' }),
  holdOut: as({ type: 'hold.left' }),
  alert: as({ type: 'alert' }),
  post: as({ type: 'posted', note: 'the digest of what was posted is not in the trace' }),
  drop: as({ type: 'dropped', note: 'only of a reservation that PREPARED had promised' }),
  noPost: as({ type: 'cannot.post' }),
  childRcpt: as({ type: 'child.receipt' }),
  compRcpt: as({ type: 'receipt' }),
  crash: as({ type: 'crashed' }),
  restart: as({ type: 'restarted' }),
  logDown: as({ type: 'log.down' }),
  logUp: as({ type: 'log.up' }),
  revoke: as({ type: 'revoked' }),
  cpIssue: as({ type: 'compensation.issued' }),
  cpVerify: as(
    { type: 'compensation.answered', where: { outcome: 'REJECTED' }, note: 'a refused handle shows in the answer' },
    { type: 'undo.refused' },
  ),
  cpPost: as({ type: 'compensation.posted' }),
  cpRcpt: as({ type: 'compensation.answered' }),
  opAct: as({ type: 'operator.act' }),
  claim: unspoken(DOCUMENT),
  docPub: unspoken('the publication of a profile is no event of a composite'),
} as const satisfies Readonly<Record<string, ObservedAs>>;

/** Observations that the registry has no name for, each with the reason why traces contain it. */
export const OWN_OBSERVATIONS: Readonly<Partial<Record<ObservationType, string>>> = {
  tombstone: 'a handle that never prepared is burned by a decision (AMB-06); the registry has only the switch for it',
  'vote.received': 'the coordinator reads an answer: a registry step of its own, apart from giving the answer',
  'certificate.accepted': 'log evidence carried by a message was verified; it counts as a read (AMB-01)',
  released: 'what the party claims; `dropped` is the fact that monitors read',
  'prepare.failed': 'a prepare ended without a verdict: it is neither PREPARED nor REJECTED',
  stopped: 'a legal stop ends assumption A4, so the `cannot.post` that follows is not a mistake',
  posting: 'a post in two steps has begun (AMB-35)',
  'effect.changed': 'the pending effect was altered after it was prepared (AMB-24)',
  'bound.passed': 'properties judge timing bounds by this line, because they have no clock',
  declared: 'a coordinator declares a state without asking the log; M-34 and M-35 show in it',
  fault: 'tells readers of the trace which faults the engine injected',
  'message.sent': 'shows a reader a message that a draft file has added',
  'message.received': 'shows a reader a message that a draft file has added',
  'protocol.begun': 'belongs to a custom protocol, which the registry does not know',
  'protocol.ended': 'belongs to a custom protocol, which the registry does not know',
  stepped: 'belongs to a custom system, which the registry does not know',
  moved: 'belongs to a custom protocol, which the registry does not know',
  'run.ended': 'liveness is judged at the end of a run, and only the engine knows whether everything was quiet',
};
