/**
 * Implements `finality doctor` for an agent: it reads the card, places one order, cancels it, and asks for compensation. Each `note(name, isOk, whatWasSeen,
 * fix)` prints the result of one of those steps.
 */

import type { RecordCheckupStep } from '../../../conformance/harness/runner/doctor.ts';
import { CompensationAsker } from './asking.ts';
import { ExpectationChecker } from './expectation-checker.ts';
import { waitForMoment } from './moments.ts';
import { TaskSequence } from './task-sequence.ts';
import type { AgentTrial } from './trial.ts';

export async function agentDoctor(trial: AgentTrial, note: RecordCheckupStep): Promise<void> {
  const { name, version, extension, address } = await trial.start();
  note('card', true, `${name} ${version}, which answers at ${address.url}`);
  note(
    'extension',
    extension?.isRight !== false,
    extension === undefined
      ? 'not declared, so only its cancel can be judged'
      : extension.isRight
        ? `declared by ${extension.params.organization}`
        : extension.why,
    'declare it with the fields that section 1 of docs/extras/a2a/a2a-compensation-extension.md lists',
  );
  const sequence = new TaskSequence(trial);
  await sequence.begin();
  await waitForMoment(sequence, 'at once');
  note('order', true, `${trial.hasProbe ? 'the probe sees an effect of' : 'it works on'} the task ${sequence.taskId}`);
  const asking = new CompensationAsker(sequence);
  const checker = new ExpectationChecker(sequence, asking);
  await sequence.cancel();
  const end = await checker.checkExpectation('the task is canceled');
  note('cancel', end.ok, end.saw, 'end the task when it is canceled');
  if (extension?.isRight !== true) return;
  await asking.ask('as it should be');
  const statement = await checker.checkExpectation('the statement is right');
  note(
    'compensation',
    statement.ok,
    statement.saw,
    'see sections 4 and 5 of docs/extras/a2a/a2a-compensation-extension.md',
  );
}
