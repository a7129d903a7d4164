/** `finality doctor saga`: the handshake, and one saga in which nothing goes wrong. */
import type { Checkup, ExamineOptions, NoteStep } from '../../runner/doctor.ts';
import { KNOWN_CAPABILITIES } from './contract/methods.ts';
import { SagaTrial } from './trial.ts';
import { ORDER } from './workflows.ts';

export function sagaCheckup(options: ExamineOptions): Checkup {
  const trial = new SagaTrial({ ...options, name: 'doctor', slower: 1 });
  return {
    role: 'saga',
    walk: (note) => walk(trial, note),
    get lastAsked() {
      return trial.lastAsked;
    },
    get oddities() {
      return trial.oddities;
    },
    end: () => trial.end(),
  };
}

async function walk(trial: SagaTrial, note: NoteStep): Promise<void> {
  const { orchestrator, protocolVersion, capabilities } = await trial.start();
  note('initialize', true, `${orchestrator.name} ${orchestrator.version}`);
  note('protocol version', protocolVersion === '0.1', `it speaks ${protocolVersion}`, 'answer protocolVersion 0.1');
  const names = Object.keys(capabilities);
  const unknown = names.filter((name) => !KNOWN_CAPABILITIES.includes(name));
  note(
    'capabilities',
    unknown.length === 0,
    unknown.length > 0
      ? `unknown: ${unknown.join(', ')}`
      : names.length === 0
        ? 'none, and none is needed'
        : names.join(', '),
    'name only capabilities of the contract',
  );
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
