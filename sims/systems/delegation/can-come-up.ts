/**
 * A check is inconclusive if a required property was never exercised, or if a requested fault never happened. For some tasks
 * that is unavoidable, such as a task without effects. This file says which properties and faults cannot come up for a task.
 */
import { cancelLeavesNoEffects } from '../../../model/delegation/vocabulary.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { Delegation } from './delegation.ts';
import type { DelegationFaults } from './scenario.ts';

/** These properties apply to every task, even to one that is exempt from the gate. */
const ALWAYS: readonly PropertyId[] = ['GATE-SKIP', 'GATE-CLOSE'];
/** These properties are about effects, so a task without any cannot exercise them. */
const WITH_EFFECTS: readonly PropertyId[] = ['GATE-LEAK', 'GATE-DOUBLE', 'GATE-ONCE', 'GATE-LATE', 'GATE-FINAL'];

/** Says why a property cannot come up for this task, or returns null if it can. */
export function whyCannotComeUp(id: PropertyId, delegation: Delegation): string | null {
  // These count the effects that the organization makes itself, that need approval, and that it hands to its delegates.
  const { own, approved, byDelegates } = delegation.effects;
  if (id === 'GATE-APPROVAL' && approved === 0) return 'no call of the task needs approval';
  if (cancelLeavesNoEffects(delegation) && !ALWAYS.includes(id))
    return 'the gate does not apply to this task (GATE-14)';
  return own + byDelegates === 0 && WITH_EFFECTS.includes(id) ? 'the task has no effects' : null;
}

/** These faults can happen only to a call that has an effect. */
const OF_CALLS: readonly (keyof DelegationFaults)[] = ['idleCall', 'lateAnswer', 'repeatedRun'];

/** Whether a fault can happen to this task at all. */
export function canHappenIn(fault: keyof DelegationFaults, delegation: Delegation): boolean {
  const { own, byDelegates } = delegation.effects;
  if (fault === 'writeOff') return !cancelLeavesNoEffects(delegation);
  return own + byDelegates > 0 || !OF_CALLS.includes(fault);
}
