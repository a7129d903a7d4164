/** The monitors of a delegated task as the observer of an exploration. All that they remember is about the one task. */
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import type { Property } from '../../../properties/property.ts';
import { monitorObserver } from '../../explorer/monitor-observer.ts';
import type { Observer } from '../../explorer/observer.ts';
import { CompiledDelegation } from './compiled-delegation.ts';
import type { Delegation } from './delegation.ts';

export function delegationObserver(
  draft: DelegationDraft,
  delegation: Delegation,
  properties: readonly Property[],
): Observer {
  const compiled = new CompiledDelegation(draft, delegation, properties);
  const fired = compiled.timers.map((timer) => timer.fired);
  return monitorObserver({
    judge: compiled.judge,
    letters: compiled.letters.all,
    prologue: compiled.delegated(),
    end: compiled.letter('engine', { type: 'task.ended', quiet: true }),
    letter: (role, body) => compiled.letter(role, body),
    roleOf: (speaker) => (speaker === 'child' ? 'delegator' : speaker === 'leg' ? 'organization' : 'engine'),
    fired: (_side, timer) => fired[timer] as number,
    observation: (letter, seq) => compiled.observation(letter, seq, seq, 0),
  });
}
