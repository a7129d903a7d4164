/** `finality doctor saga`: the handshake, and one saga in which nothing goes wrong. */
import { type NoteStep, noteIntroduction } from '../../runner/doctor.ts';
import { KNOWN_CAPABILITIES } from './contract/methods.ts';
import type { SagaTrial } from './trial.ts';
import { ORDER } from './workflows.ts';

export async function sagaDoctor(trial: SagaTrial, note: NoteStep): Promise<void> {
  const { orchestrator } = await trial.start();
  note('initialize', true, `${orchestrator.name} ${orchestrator.version}`);
  noteIntroduction(note, trial.incarnations, KNOWN_CAPABILITIES);
  const saga = await trial.begin({ workflow: ORDER });
  note('saga.start', true, `answered, for the workflow ${ORDER.workflow}`);
  const outcome = await trial.ended(saga);
  const { calls, standing } = saga.services;
  const missing = ORDER.steps.map(({ step }) => step).filter((step) => !standing.includes(step));
  note(
    'services',
    missing.length === 0,
    missing.length === 0 ? `${calls} calls, and each step has taken effect` : `no effect of ${missing.join(', ')}`,
    `POST each step to the url of saga.start, for example ${saga.url}/order, with an Idempotency-Key`,
  );
  note(
    'saga.result',
    outcome?.state === 'success',
    outcome === null ? 'it neither calls a service nor answers any more' : `it ends as ${outcome.state}`,
    'answer {"state":"success"} once every step has taken effect; see docs/orchestrator-contract.md',
  );
}
