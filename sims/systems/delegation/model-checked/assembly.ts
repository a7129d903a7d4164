/**
 * This file describes a delegated task to the model checker, which knows only a coordinator with children. The delegator takes
 * the role of the single child, because it has timers and restarts. The organization takes the role of that child's leg. So the
 * messages between the two use the usual network, and the head and the log stay empty.
 */
import type { DelegatorEvent } from '../../../../model/delegation/delegator-events.ts';
import type { DelegationDraft } from '../../../../model/delegation/draft.ts';
import { cacheKeysOfTask, delegationMachineOf } from '../../../../model/delegation/machines.ts';
import type { DelegationMessage } from '../../../../model/delegation/messages.ts';
import type { OrganizationEvent } from '../../../../model/delegation/organization-events.ts';
import { APPROVAL_FLAWS, EVIDENCE_FLAWS } from '../../../../model/delegation/vocabulary.ts';
import { editedTablesOf } from '../../../../model/family/family.ts';
import { placeholderMachine } from '../../../../model/machine/absent.ts';
import type { CompositeMessage } from '../../../../model/outputs.ts';
import type { Property } from '../../../../properties/property.ts';
import { type Assembly, assemblyFieldsWithoutLog, type SpontaneousEvent } from '../../../model-checker/assembly.ts';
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
    ...assemblyFieldsWithoutLog(),
    head: placeholderMachine('no party above both'),
    child: delegationMachineOf(draft, delegation, 'delegator'),
    leg: delegationMachineOf(draft, delegation, 'organization'),
    timers: compiled.timers.map(({ name }) => name),
    // These are the types of the messages that a draft file adds. `cacheKeysOfTask` is the key of the file's machines for this task.
    addedMessages: editedTablesOf(draft, cacheKeysOfTask(delegation)).messages,
    facts: [],
    triggers: [],
    budgets: delegationBudgets(bounds),
    ...(bounds.losses > 0 ? { loss: 'losses' } : {}),
    spontaneous: [...delegatorEvents(bounds), ...organizationEvents(bounds)],
    recipientsOf: () => [],
    messageKey: (message) => JSON.stringify(message),
    eventsAtChild: (message) => [message],
    eventsAtLeg: (message) => eventsAtOrganization(message, bounds),
    partyNames: { child: 'delegator', leg: 'organization' },
    observer: monitorObserver(compiled, {
      prologue: compiled.idOfTaskDelegated(),
      end: compiled.observationId('engine', { type: 'task.ended', quiet: true }),
      roleOf: (source) => (source === 'child' ? 'delegator' : source === 'leg' ? 'organization' : 'engine'),
      fired: (_party, timer) => compiled.timers[timer]?.fired as number,
    }),
  };
}

/** The outside world decides whether an effect can be reversed, so a request for that arrives as one event for each answer. */
function eventsAtOrganization(message: CompositeMessage, { refusals }: DelegationBounds): readonly OrganizationEvent[] {
  const sent = message as unknown as DelegationMessage;
  switch (sent.type) {
    case 'COMPENSATE': {
      const acts = refusals ? (['possible', 'in part', 'impossible'] as const) : (['possible'] as const);
      return acts.map((act) => ({ ...sent, act }));
    }
    case 'CANCEL_AND_COMPENSATE': {
      const acts = refusals ? (['possible', 'impossible'] as const) : (['possible'] as const);
      return acts.map((act) => ({ ...sent, act }));
    }
    case 'CANCEL':
      return refusals ? [{ type: 'CANCEL' }, { type: 'CANCEL.impossible' }] : [{ type: 'CANCEL' }];
    default:
      return [sent as OrganizationEvent];
  }
}

/** These two build a spontaneous event at one of the parties. An event with a budget is a fault. */
const atDelegator = (name: string, event: DelegatorEvent, budget?: string): SpontaneousEvent => ({
  name,
  at: 'child',
  event,
  ...(budget === undefined ? {} : { budget }),
});
const atOrganization = (name: string, event: OrganizationEvent, budget?: string): SpontaneousEvent => ({
  name,
  at: 'leg',
  event,
  ...(budget === undefined ? {} : { budget }),
});

/** Restarts have a budget only under the bound `one each`. */
const budgetOfRestarts = ({ restarts }: DelegationBounds, of: 'delegator' | 'organization'): string | undefined =>
  restarts === 'one each' ? `${of} restarts` : undefined;

/** An acknowledgement says that all effects are `reversed`, and a declaration that there was `nothing` to reverse. */
function delegatorEvents(bounds: DelegationBounds): readonly SpontaneousEvent[] {
  return [
    atDelegator('the task is delegated', { type: 'DELEGATE' }),
    atDelegator('the task is revoked', { type: 'REVOKE' }, 'revocations'),
    ...(bounds.restarts === 'none'
      ? []
      : [atDelegator('the delegator restarts', { type: 'RESTART' }, budgetOfRestarts(bounds, 'delegator'))]),
    atDelegator('the identity of the organization is revoked', { type: 'IDENTITY.revoked' }, 'identity revocations'),
    atDelegator('an escalation is answered by a write-off', { type: 'WRITE_OFF' }),
    atDelegator('the compensation is written off unasked', { type: 'WRITE_OFF.unasked' }, 'write-offs'),
    ...(bounds.jobs
      ? [
          atDelegator('the owner of the budget asks for it', { type: 'RELEASE' }),
          atDelegator('the archive job comes', { type: 'ARCHIVE' }),
          atDelegator('a duplicate is found', { type: 'RECONCILE' }),
        ]
      : []),
    ...(bounds.forgeries
      ? EVIDENCE_FLAWS.flatMap((flaw) => [
          atDelegator(`an acknowledgement arrives (${flaw})`, {
            type: 'EVIDENCE',
            evidence: 'acknowledgement',
            says: 'reversed',
            flaw,
          }),
          atDelegator(`a declaration arrives (${flaw})`, {
            type: 'EVIDENCE',
            evidence: 'declaration',
            says: 'nothing',
            flaw,
          }),
        ])
      : []),
  ];
}

/**
 * A call is `unseen` if it belongs to a task that the organization has forgotten, or has created twice. A run repeats
 * if the work is resumed from a checkpoint, or if the answer to a call was lost.
 */
function organizationEvents(bounds: DelegationBounds): readonly SpontaneousEvent[] {
  return [
    atOrganization('a call takes effect', { type: 'CALL.lands' }),
    atOrganization('a call ends without effect', { type: 'CALL.ends' }),
    atOrganization('an unrecorded call takes effect', { type: 'CALL.lands.unseen' }),
    atOrganization('an unrecorded call ends without effect', { type: 'CALL.ends.unseen' }),
    atOrganization('a call of its delegates takes effect', { type: 'DELEGATES.land' }),
    atOrganization('a call of its delegates ends without effect', { type: 'DELEGATES.end' }),
    atOrganization('its delegates reverse what they have done', { type: 'DELEGATES.reverse', act: 'possible' }),
    ...(bounds.refusals
      ? [atOrganization('its delegates cannot reverse', { type: 'DELEGATES.reverse', act: 'impossible' })]
      : []),
    atOrganization('the answer of its delegates arrives', { type: 'DELEGATES.report' }),
    ...(bounds.restarts === 'none' ? [] : [atOrganization('its delegates restart', { type: 'DELEGATES.restart' })]),
    atOrganization('a human approves a call', { type: 'APPROVAL' }),
    ...(bounds.forgeries
      ? APPROVAL_FLAWS.map((flaw) => atOrganization(`an approval arrives (${flaw})`, { type: 'APPROVAL', flaw }))
      : []),
    ...(bounds.restarts === 'none'
      ? []
      : [atOrganization('the organization repeats its run', { type: 'RUN.repeats' })]),
    atOrganization('the organization completes the task', { type: 'FINISH' }),
    atOrganization('the task fails', { type: 'FAIL' }, 'failures'),
    atOrganization('the organization rejects the task', { type: 'REJECT' }, 'failures'),
    atOrganization('the result of a canceled task is sent after all', { type: 'ANSWER.late' }, 'late answers'),
    ...(bounds.restarts === 'none'
      ? []
      : [atOrganization('the organization restarts', { type: 'RESTART' }, budgetOfRestarts(bounds, 'organization'))]),
  ];
}
