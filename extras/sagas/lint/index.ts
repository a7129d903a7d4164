/** The lint for workflow documents, which `finality lint` calls. It checks a document without running it, and each rule has its own file. */
import type { WorkflowDocument } from '../../../model/saga/workflow-document.ts';
import type { LintFinding } from '../../../properties/lint/finding.ts';
import { coordination } from './coordination.ts';
import { dependencyGraph } from './dependency-graph.ts';
import { emergencyAuthority } from './emergency-authority.ts';
import { endsNamed } from './ends-named.ts';
import { failedInverse } from './failed-inverse.ts';
import { forwardContract } from './forward-contract.ts';
import { invariantsOfEffects } from './invariants-of-effects.ts';
import { invariantsStated } from './invariants-stated.ts';
import { inverseAuthorized } from './inverse-authorized.ts';
import { inverseContract } from './inverse-contract.ts';
import { inverseDefined } from './inverse-defined.ts';
import { inverseKeys } from './inverse-keys.ts';
import { irreversibleLast } from './irreversible-last.ts';
import { keyLifetime, keyRecovery } from './key-lifetime.ts';
import { keyOfSaga, keyStable } from './key-recipe.ts';
import { partiesTold } from './parties-told.ts';
import { providerKnown } from './provider-known.ts';
import { remoteAgent } from './remote-agent.ts';
import { residualEnd } from './residual-end.ts';
import { residualNamed } from './residual-named.ts';
import { retryBudget } from './retry-budget.ts';
import { reviewed } from './reviewed.ts';
import { riskyProvider } from './risky-provider.ts';
import type { WorkflowRule } from './rule.ts';
import { sagaOwner } from './saga-owner.ts';
import { sagaRecord } from './saga-record.ts';
import { stepClass } from './step-class.ts';
import { stepRecord } from './step-record.ts';
import { uniqueSteps } from './unique-steps.ts';

/** The order of this list is that of the report: first the saga's ends and owner, then its steps, their providers, and the rest. */
export const WORKFLOW_RULES: readonly WorkflowRule[] = [
  endsNamed,
  residualEnd,
  invariantsStated,
  invariantsOfEffects,
  sagaOwner,
  partiesTold,
  sagaRecord,
  uniqueSteps,
  dependencyGraph,
  stepClass,
  stepRecord,
  forwardContract,
  inverseDefined,
  inverseContract,
  inverseKeys,
  inverseAuthorized,
  residualNamed,
  providerKnown,
  riskyProvider,
  remoteAgent,
  retryBudget,
  keyLifetime,
  keyRecovery,
  keyStable,
  keyOfSaga,
  coordination,
  failedInverse,
  emergencyAuthority,
  reviewed,
  irreversibleLast,
];

/** Returns all findings: MUST before SHOULD, then in the order of the rules, and then of the document. */
export function lintWorkflow(workflow: WorkflowDocument): readonly LintFinding[] {
  const findings = WORKFLOW_RULES.flatMap(({ id: rule, clauses, level, check }) =>
    check(workflow).map((fault) => ({ rule, clauses: fault.clauses ?? clauses, level, ...withoutClauses(fault) })),
  );
  return [...findings.filter(({ level }) => level === 'MUST'), ...findings.filter(({ level }) => level === 'SHOULD')];
}

const withoutClauses = ({ pointer, message, remedy }: Pick<LintFinding, 'pointer' | 'message' | 'remedy'>) => ({
  pointer,
  message,
  remedy,
});
