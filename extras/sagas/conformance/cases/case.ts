/**
 * The types and helpers with which the files beside this one write their cases. A `NamedCase` is the short form in which a case is written, and
 * `caseOf` expands it into the scenario that `case-run.ts` runs. Generated cases have the same form, with an `injector` and without expected ends.
 */

import type { CaseRow } from '../../../../conformance/harness/role.ts';
import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import type { SagaEnd } from '../../../../model/saga/observations.ts';
import type { Workflow } from '../contract/workflow.ts';
import { FAULTS, type PlannedCallFault, type SagaFaultName } from '../faults.ts';
import type { SagaCaseScenario, SagaPlan } from '../scenario.ts';
import { inputSkippingNoStep } from '../shapes.ts';
import type { SagaTrial } from '../trial.ts';
import { ARBITRARY_WORKFLOW_NAME, declaredAs, ORDER_WORKFLOW, suiteWorkflowsIn } from '../workflows.ts';

interface Expected {
  /** `ends` are the allowed ends of each saga, and `otherwise` is the clause that any other end violates. */
  readonly ends: readonly SagaEnd[];
  readonly otherwise: string;
  /** The case is skipped for an orchestrator without this capability. */
  readonly needs?: 'journal' | 'decisions' | 'virtualClock';
  /** The clause that a second effect of a step violates in this case. */
  readonly doubled?: string;
  /** If set, the end must come within a second after the deadline. */
  readonly isTimed?: true;
}

export interface SagaCase extends CaseRow, Partial<Expected> {
  readonly scenario: SagaCaseScenario;
  /** Chooses further faults during the run. Only a generated case has one. */
  readonly injector?: Injector<string>;
}

export type UnnamedSagaPlan = Omit<SagaPlan, 'name'>;

/** A case as it is written. Its `faults`, `refuses` and `expires` apply to each of its `sagas`. */
export interface NamedCase extends CaseRow, Expected, Omit<SagaCaseScenario, 'workflows' | 'sagas'> {
  /** The default has the steps order, payment and shipment. */
  readonly workflow?: Workflow;
  /** Further documents of the same name, for the sagas whose `workflow` is 1 or more. */
  readonly others?: readonly Workflow[];
  readonly faults?: PlannedCallFault[];
  readonly refuses?: string;
  readonly expires?: SagaPlan['expires'];
  /** The default is one saga. */
  readonly sagas?: readonly UnnamedSagaPlan[];
}

/** Plans a fault at a call, such as `do payment#1`. The case cannot pass unless that call comes. */
export const at = (call: string, fault: SagaFaultName): PlannedCallFault => ({ at: call, fault });
/** Plans a fault at a call that a correct orchestrator may never make. */
export const ifAt = (call: string, fault: SagaFaultName): PlannedCallFault => ({ at: call, fault, isOptional: true });

/** Plans one fault for each of the first tries of a call. */
export const faultsAtFirstTries = (call: string, ...faults: readonly SagaFaultName[]): PlannedCallFault[] =>
  faults.map((fault, index) => ifAt(`${call}#${index + 1}`, fault));

/** Refuses the last step, so that the others must be undone. */
export const SHIPMENT_REFUSED = at('do shipment#1', 'refused');

export function caseOf(named: NamedCase): SagaCase {
  const { id, title, clauses, hint, ends, otherwise, needs, doubled, isTimed, ...rest } = named;
  const { workflow = ORDER_WORKFLOW, others = [], faults = [], refuses, expires, sagas = [{}], ...scenario } = rest;
  const plans = sagas.map((plan, index) => ({
    name: `s${index + 1}`,
    refuses,
    expires,
    ...plan,
    faults: [...faults, ...(plan.faults ?? [])],
  }));
  return {
    ...{ id, title, clauses, hint, ends, otherwise },
    ...{ ...(needs && { needs }), ...(doubled && { doubled }), ...(isTimed && { isTimed }) },
    scenario: { ...scenario, workflows: [workflow, ...others], sagas: plans, readsJournal: needs === 'journal' },
  };
}

/** With `--workflow`, the case `all-goes-well` runs the user's document, with all its conditional steps. */
export function withUsersWorkflow(each: SagaCase, { given }: SagaTrial): SagaCase {
  if (given === undefined || each.id !== 'all-goes-well') return each;
  const input = inputSkippingNoStep(given);
  return { ...each, ends: ['success', 'escalated'], scenario: { workflows: [given], sagas: [{ name: 's1', input }] } };
}

/** Returns why a named case does not apply to the orchestrator, or null if it does. */
export function notApplicable({ needs, scenario, injector }: SagaCase, trial: SagaTrial): string | null {
  const { capabilities, cannotCrash } = trial;
  const { workflows, sagas, afterwards = [] } = scenario;
  const name = workflows[0]?.workflow ?? '';
  if (injector !== undefined || trial.given?.workflow === name) return null;
  if (name === ARBITRARY_WORKFLOW_NAME && capabilities.workflows !== undefined)
    return 'it runs only the workflows that it declares';
  if (name !== ARBITRARY_WORKFLOW_NAME && !suiteWorkflowsIn(capabilities.workflows).includes(name))
    return `it does not declare the suite's workflow ${declaredAs(name)}`;
  if (needs === 'journal' && capabilities.journal !== true) return 'it exports no journal entries (capability journal)';
  if (needs !== undefined && capabilities[needs] !== true) return `it has no capability ${needs}`;
  const kills = ({ fault }: PlannedCallFault) => FAULTS[fault].kills === true;
  return afterwards.includes('kill') || sagas.some(({ faults = [] }) => faults.some(kills)) ? cannotCrash : null;
}
