/**
 * A delegated task as an assembly of the explorer: the delegator's record is the child, which has timers and restarts; the
 * organization's side is its leg; what they tell each other is the set of messages between the two. There is no head and no log.
 */

import type { DelegatorEvent } from '../../../../model/delegation/delegator-events.ts';
import type { DelegationDraft } from '../../../../model/delegation/draft.ts';
import { delegationMachineOf, needsOfTask } from '../../../../model/delegation/machines.ts';
import type { DelegationMessage } from '../../../../model/delegation/messages.ts';
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';
import { APPROVAL_FLAWS, FLAWS } from '../../../../model/delegation/words.ts';
import { ownMachinesOf } from '../../../../model/family/family.ts';
import { absent } from '../../../../model/machine/absent.ts';
import type { Message } from '../../../../model/outputs.ts';
import type { Property } from '../../../../properties/property.ts';
import { type Assembly, type Spontaneous, withoutLog } from '../../../model-checker/assembly.ts';
import { monitorObserver } from '../../../model-checker/monitor-observer.ts';
import { CompiledDelegation } from '../compiled-delegation.ts';
import type { Delegation } from '../delegation.ts';
import { type DelegationBounds, delegationBudgets } from './bounds.ts';

export function delegationAssembly(
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
  properties: readonly Property[],
): Assembly {
  const compiled = new CompiledDelegation(draft, delegation, properties);
  return {
    children: 1,
    ...withoutLog(),
    head: absent('no party above both'),
    child: delegationMachineOf(draft, delegation, 'delegator'),
    leg: delegationMachineOf(draft, delegation, 'organization'),
    timers: compiled.timers.map(({ name }) => name),
    addedMessages: ownMachinesOf(draft, needsOfTask(delegation)).messages,
    facts: [],
    folds: [],
    budgets: delegationBudgets(bounds),
    ...(bounds.losses > 0 ? { loss: 'losses' } : {}),
    spontaneous: [...atDelegator(bounds), ...atOrganization(bounds)],
    toldTo: () => [],
    kindOf: (message) => JSON.stringify(message),
    heardByChild: (message) => [message],
    heardByLeg: (message) => heardByOrganization(message, bounds),
    called: { child: 'delegator', leg: 'organization' },
    observer: monitorObserver(compiled, {
      prologue: compiled.delegated(),
      end: compiled.letter('engine', { type: 'task.ended', quiet: true }),
      roleOf: (speaker) => (speaker === 'child' ? 'delegator' : speaker === 'leg' ? 'organization' : 'engine'),
      fired: (_side, timer) => compiled.timers[timer]?.fired as number,
    }),
  };
}

/** Whether what was done can be undone is the world's choice. */
function heardByOrganization(message: Message, { refusals }: DelegationBounds): readonly OrganizationEvent[] {
  const said = message as unknown as DelegationMessage;
  switch (said.type) {
    case 'COMPENSATE': {
      const acts = refusals ? (['possible', 'in part', 'impossible'] as const) : (['possible'] as const);
      return acts.map((act) => ({ ...said, act }));
    }
    case 'CANCEL_AND_COMPENSATE': {
      const acts = refusals ? (['possible', 'impossible'] as const) : (['possible'] as const);
      return acts.map((act) => ({ ...said, act }));
    }
    case 'CANCEL':
      return refusals ? [{ type: 'CANCEL' }, { type: 'CANCEL.impossible' }] : [{ type: 'CANCEL' }];
    default:
      return [said as OrganizationEvent];
  }
}

const record = (name: string, event: DelegatorEvent, budget?: string): Spontaneous => ({
  name,
  at: 'child',
  event,
  ...(budget === undefined ? {} : { budget }),
});
const remote = (name: string, event: OrganizationEvent, budget?: string): Spontaneous => ({
  name,
  at: 'leg',
  event,
  ...(budget === undefined ? {} : { budget }),
});

const budgetOfRestarts = ({ restarts }: DelegationBounds, of: 'delegator' | 'organization'): string | undefined =>
  restarts === 'one each' ? `${of} restarts` : undefined;

function atDelegator(bounds: DelegationBounds): readonly Spontaneous[] {
  return [
    record('the task is delegated', { type: 'DELEGATE' }),
    record('the task is revoked', { type: 'REVOKE' }, 'revocations'),
    ...(bounds.restarts === 'none'
      ? []
      : [record('the delegator restarts', { type: 'RESTART' }, budgetOfRestarts(bounds, 'delegator'))]),
    record('the identity of the organization is revoked', { type: 'IDENTITY.revoked' }, 'identity revocations'),
    record('an escalation is answered by a write-off', { type: 'WRITE_OFF' }),
    record('the compensation is written off unasked', { type: 'WRITE_OFF.unasked' }, 'write-offs'),
    ...(bounds.jobs
      ? [
          record('the owner of the budget asks for it', { type: 'RELEASE' }),
          record('the archive job comes', { type: 'ARCHIVE' }),
          record('a duplicate is found', { type: 'RECONCILE' }),
        ]
      : []),
    ...(bounds.forgeries
      ? FLAWS.flatMap((flaw) => [
          record(`an acknowledgement arrives (${flaw})`, {
            type: 'EVIDENCE',
            evidence: 'acknowledgement',
            says: 'reversed',
            flaw,
          }),
          record(`a declaration arrives (${flaw})`, {
            type: 'EVIDENCE',
            evidence: 'declaration',
            says: 'nothing',
            flaw,
          }),
        ])
      : []),
  ];
}

function atOrganization(bounds: DelegationBounds): readonly Spontaneous[] {
  return [
    remote('a call takes effect', { type: 'CALL.lands' }),
    remote('a call ends without effect', { type: 'CALL.ends' }),
    remote('an unrecorded call takes effect', { type: 'CALL.lands.unseen' }),
    remote('an unrecorded call ends without effect', { type: 'CALL.ends.unseen' }),
    remote('a call of its delegates takes effect', { type: 'DELEGATES.land' }),
    remote('a call of its delegates ends without effect', { type: 'DELEGATES.end' }),
    remote('its delegates reverse what they have done', { type: 'DELEGATES.reverse', act: 'possible' }),
    ...(bounds.refusals
      ? [remote('its delegates cannot reverse', { type: 'DELEGATES.reverse', act: 'impossible' })]
      : []),
    remote('the answer of its delegates arrives', { type: 'DELEGATES.report' }),
    ...(bounds.restarts === 'none' ? [] : [remote('its delegates restart', { type: 'DELEGATES.restart' })]),
    remote('a human approves a call', { type: 'APPROVAL' }),
    ...(bounds.forgeries
      ? APPROVAL_FLAWS.map((flaw) => remote(`an approval arrives (${flaw})`, { type: 'APPROVAL', flaw }))
      : []),
    ...(bounds.restarts === 'none' ? [] : [remote('the organization repeats its run', { type: 'RUN.repeats' })]),
    remote('the organization completes the task', { type: 'FINISH' }),
    remote('the task fails', { type: 'FAIL' }, 'failures'),
    remote('the organization rejects the task', { type: 'REJECT' }, 'failures'),
    remote('the result of a canceled task is sent after all', { type: 'ANSWER.late' }, 'late answers'),
    ...(bounds.restarts === 'none'
      ? []
      : [remote('the organization restarts', { type: 'RESTART' }, budgetOfRestarts(bounds, 'organization'))]),
  ];
}
