/**
 * Implements `finality doctor saga`: it initializes the orchestrator, and runs one saga without faults. Each `note` reports a step, whether it is
 * right, what was seen, and the fix.
 */
import { type NoteStep, noteIntroduction } from '../../../conformance/harness/runner/doctor.ts';
import { SagaCaseRun } from './case-run.ts';
import { KNOWN_CAPABILITIES } from './contract/methods.ts';
import type { SagaTrial } from './trial.ts';
import { ORDER } from './workflows.ts';

const ONE_SAGA = {
  id: 'doctor',
  title: '',
  hint: '',
  clauses: [],
  scenario: { workflows: [ORDER], sagas: [{ name: 's1' }] },
};

export async function sagaDoctor(trial: SagaTrial, note: NoteStep): Promise<void> {
  const { orchestrator } = await trial.start();
  note('initialize', true, `${orchestrator.name} ${orchestrator.version}`);
  noteIntroduction(note, trial.incarnations, KNOWN_CAPABILITIES);
  await new SagaCaseRun(trial, ONE_SAGA).run();
  note('saga.start', true, `answered, for the workflow ${ORDER.workflow}`);
  for (const { ledger, label, outcome } of trial.sagas) {
    const missing = ledger.steps.filter(({ stands }) => !stands).map(({ name }) => name);
    note(
      'services',
      missing.length === 0,
      missing.length === 0
        ? `${ledger.calls} calls, and each step has taken effect`
        : `no effect of ${missing.join(', ')}`,
      `POST each step to the url of saga.start, for example ${trial.host.server.urlOf(label)}/order, with an Idempotency-Key`,
    );
    note(
      'saga.result',
      outcome?.state === 'success',
      outcome === undefined ? 'it neither calls a service nor answers any more' : `it ends as ${outcome.state}`,
      'answer {"state":"success"} once every step has taken effect; see docs/extras/sagas/orchestrator-contract.md',
    );
  }
}
