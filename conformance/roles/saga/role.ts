/** An orchestrator of sagas under test. */
import type { Role, Starter } from '../../role.ts';
import { builtinOrchestrator } from './builtin.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { SAGA_METHODS, SERVICE_CALLS } from './contract/methods.ts';
import { SAGA_RULES } from './contract/rules.ts';
import { sagaCheckup } from './doctor.ts';
import { SagaSubject } from './subject.ts';

/** The same workflow on an engine that others wrote. */
function onEngine(name: string, ...needs: readonly string[]): Starter {
  const shared = ['order', 'order-at-first', 'services', 'wire', ...(name === 'temporal' ? ['temporal-workflow'] : [])];
  const beside = shared.map((each) => `engines/${each}.ts`);
  return { file: `engines/${name}.ts`, beside, needs, run: 'stdio:"npx tsx FILE"' };
}

export const SAGA: Role = {
  name: 'saga',
  suite: SUITE_VERSION,
  cases: CASES,
  requirements: { id: 'agent-workflow-compensation/1' },
  rules: SAGA_RULES,
  published: { methods: { ...SAGA_METHODS, ...SERVICE_CALLS } },
  factory: 'createOrchestrator',
  builtin: builtinOrchestrator,
  builtinUsesFiles: true,
  subject: () => new SagaSubject(),
  checkup: sagaCheckup,
  starters: {
    python: { file: 'saga.py', run: 'stdio:"python3 FILE"' },
    typescript: { file: 'saga.ts', run: 'stdio:"npx tsx FILE"' },
    dbos: onEngine('dbos', '@dbos-inc/dbos-sdk@5.3.0'),
    restate: onEngine('restate', '@restatedev/restate-sdk@1.17.2'),
    temporal: onEngine('temporal', ...['client', 'worker', 'workflow'].map((name) => `@temporalio/${name}@1.24.0`)),
  },
};
