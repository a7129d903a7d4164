/** A delegator does not say which statement it has accepted, so the witness infers that from the budget. */
import { expect, test } from 'vitest';
import { DelegationWitness } from '../../../../extras/a2a/delegator/witness.ts';

/** A canceled task whose agent has just answered with a receipt that does not count. */
function afterForgedReceipt() {
  const types: string[] = [];
  const witness = new DelegationWitness((role, body) => {
    types.push(body.type);
    return { seq: types.length, at: 0, composite: 'task-1', party: role, role, ...body };
  });
  witness.delegated({
    type: 'task.delegated',
    taskClass: 'procurement',
    organization: 'supplier',
    hasSharedCoordinator: false,
  });
  witness.recordCancel();
  witness.record('organization', { type: 'call.answered', call: 'question', outcome: 'answer', says: 'reversed' });
  return { witness, types };
}

test('a receipt is blamed if the budget was held only before the delegator had read that receipt', () => {
  const { witness, types } = afterForgedReceipt();
  witness.recordBudget(true);
  witness.idle();
  witness.recordBudget(false);
  expect(types.slice(-2)).toEqual(['evidence.received', 'budget.released']);
});

test('a receipt that the delegator has read and rejected is not blamed after a restart', () => {
  const { witness, types } = afterForgedReceipt();
  witness.idle();
  witness.restarted(false);
  witness.recordBudget(true);
  witness.idle();
  witness.recordBudget(false);
  expect(types.slice(-2)).toEqual(['delegator.idle', 'budget.released']);
});
