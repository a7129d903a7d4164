/** Why a property cannot come up for a delegation, so that it need not be exercised; null if it can. */
import { isProvenInapplicable } from '../../../model/delegation/words.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { Delegation } from './delegation.ts';
import type { DelegationFaults } from './scenario.ts';

/** What is asked of every delegation, whether the gate applies or not. */
const ALWAYS: readonly PropertyId[] = ['GATE-SKIP', 'GATE-CLOSE'];
/** What needs an effect in the world. */
const WITH_EFFECTS: readonly PropertyId[] = ['GATE-LEAK', 'GATE-DOUBLE', 'GATE-ONCE', 'GATE-LATE', 'GATE-FINAL'];

export function canComeUpIn(id: PropertyId, delegation: Delegation): string | null {
  const { own, approved, byDelegates } = delegation.effects;
  if (id === 'GATE-APPROVAL' && approved === 0) return 'no call of the task needs approval';
  if (isProvenInapplicable(delegation) && !ALWAYS.includes(id)) return 'the gate does not apply to this task (GATE-14)';
  return own + byDelegates === 0 && WITH_EFFECTS.includes(id) ? 'the task has no effects' : null;
}

/** The faults that need a call with an effect. */
const OF_CALLS: readonly (keyof DelegationFaults)[] = ['idleCall', 'lateAnswer', 'repeatedRun'];

/** Whether a delegation gives a fault an occasion to strike. */
export function canStrikeIn(fault: keyof DelegationFaults, delegation: Delegation): boolean {
  const { own, byDelegates } = delegation.effects;
  if (fault === 'writeOff') return !isProvenInapplicable(delegation);
  return own + byDelegates > 0 || !OF_CALLS.includes(fault);
}
