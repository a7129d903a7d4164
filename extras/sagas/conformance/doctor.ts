/**
 * Implements `finality doctor saga`: it initializes the orchestrator, and runs one saga without faults. Each `note` reports a step, whether it is
 * right, what was seen, and the fix.
 */
import { checkInitializeResponse, type RecordCheckupStep } from '../../../conformance/harness/runner/doctor.ts';
import { SagaCaseRun } from './case-run.ts';
import { KNOWN_CAPABILITIES } from './contract/methods.ts';
import type { SagaTrial } from './trial.ts';
import { ORDER_WORKFLOW } from './workflows.ts';

const ONE_SAGA = {
  id: 'doctor',
  title: '',
  hint: '',
  clauses: [],
  scenario: { workflows: [ORDER_WORKFLOW], sagas: [{ name: 's1' }] },
};

export async function sagaDoctor(trial: SagaTrial, note: RecordCheckupStep): Promise<void> {
  const { orchestrator } = await trial.start();
  note('initialize', true, `${orchestrator.name} ${orchestrator.version}`);
  checkInitializeResponse(note, trial.incarnations, KNOWN_CAPABILITIES);
  await new SagaCaseRun(trial, ONE_SAGA).run();
  note('saga.start', true, `answered, for the workflow ${ORDER_WORKFLOW.workflow}`);
  for (const { ledger, label, outcome } of trial.sagas) {
    const missing = ledger.steps.filter(({ isEffectApplied: stands }) => !stands).map(({ name }) => name);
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
