/** Maps the event names in the gate's clauses to our observations. */
import type { ObservationType } from '../../../model/observation.ts';
import type { ObservedAs, Spoken } from '../observation-names.ts';

const as = (...observations: readonly Spoken[]): ObservedAs => ({ observations });

export const DELEGATION_OBSERVATION_NAMES = {
  dlg: as({ type: 'task.delegated' }),
  cancelTx: as({ type: 'cancel.sent', note: 'a repeated cancel is not said again' }),
  taskSt: as(
    { type: 'task.status' },
    { type: 'status.received', note: 'what the delegator heard, and recorded or not' },
  ),
  effB: as({ type: 'effect.committed' }),
  compTx: as({ type: 'compensation.requested' }),
  compAck: as({ type: 'evidence.received', where: { evidence: 'acknowledgement' } }),
  nceDecl: as({ type: 'evidence.received', where: { evidence: 'declaration' } }),
  unreach: {
    observations: null,
    because: 'the delegator cannot distinguish an unreachable organization from a slow one; it sees the timeout',
  },
  tmo: as({ type: 'timer.fired', where: { timer: 'deadline' } }),
  idRev: as({ type: 'identity.revoked' }),
  wOff: as({ type: 'writeoff.decided' }, { type: 'obligation', where: { state: 'written_off' } }),
  holdCh: as({ type: 'budget.released', note: 'a budget is held from the moment at which its task is delegated' }),
  relTry: as({ type: 'release.refused', note: 'an attempt that succeeds is the release itself' }),
  relOk: {
    observations: null,
    because: 'it is the same event as holdCh: the budget is freed in one place only (AMB-G01)',
  },
  gRestart: as({ type: 'restarted', where: { role: 'delegator' } }),
  surf: as({ type: 'surfaced' }),
  arch: as({ type: 'archived' }),
} as const satisfies Readonly<Record<string, ObservedAs>>;

/** Observations of the gate that the registry has no name for, each with the reason why traces contain it. */
export const OWN_GATE_OBSERVATIONS: Readonly<Partial<Record<ObservationType, string>>> = {
  'task.created': 'a repeated request may create a second task, which neither side tracks (AG-03)',
  'task.forgotten': 'an organization without a record of the task creates it again and compensates nothing (AG-20)',
  'cancel.refused': 'the error on a repeated cancel, at both sides: M-72 takes it for an acknowledgement',
  'late.success': 'a success after another end means that there was an effect (AG-05)',
  'run.repeated': 'a run that goes on from a checkpoint may make its calls again (AG-06)',
  'approval.received':
    'the answer of a human about a call, and whether the organization takes it as an approval (AG-07)',
  'delegates.answered': "the answer of the organization's own delegates",
  'effect.reversed': 'an oracle compares it with the effects (GATE-29)',
  'evidence.sent': "the organization's answer under a key, before the network or a third party can alter it",
  'task.ended': 'liveness is judged at the end of a run, and only the engine knows whether everything was quiet',
  'cancel.received': 'a delegator under test shows the key of its cancel only to the agent',
  'call.answered': 'what a side under test may know follows from the answers that it got',
  'card.sent': 'whether a statement counts depends on the cards around it',
  'evidence.confirmed': 'a delegator under test does not say which evidence it accepts',
  'budget.held': 'a completed task may be revoked after its budget was freed',
  'record.listed': 'the only view of the records of a delegator under test',
  'delegator.idle': 'an answer obliges a delegator only once it has had time to write it down',
  'wait.expired': 'liveness of a real program is judged after a bounded wait',
  'status.seen': 'an agent under test shows its record of a task only in answers',
  'effects.seen': 'a probe shows effects as they stand, not as they happen',
};
