/** `finality doctor` for an agent: its card, one order, its cancel, and what the agent says became of it. */

import type { NoteStep } from '../../../conformance/harness/runner/doctor.ts';
import { Asking } from './asking.ts';
import { Lane } from './lane.ts';
import { reach } from './moments.ts';
import { Sights } from './sights.ts';
import type { AgentTrial } from './trial.ts';

export async function agentDoctor(trial: AgentTrial, note: NoteStep): Promise<void> {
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
  const lane = new Lane(trial);
  await lane.begin();
  await reach(lane, 'at once');
  note('order', true, `${trial.hasProbe ? 'the probe sees an effect of' : 'it works on'} the task ${lane.taskId}`);
  const asking = new Asking(lane);
  const sights = new Sights(lane, asking);
  await lane.cancel();
  const end = await sights.look('the task is canceled');
  note('cancel', end.ok, end.saw, 'end the task when it is canceled');
  if (extension?.isRight !== true) return;
  await asking.ask('as it should be');
  const statement = await sights.look('the statement is right');
  note(
    'compensation',
    statement.ok,
    statement.saw,
    'see sections 4 and 5 of docs/extras/a2a/a2a-compensation-extension.md',
  );
}
