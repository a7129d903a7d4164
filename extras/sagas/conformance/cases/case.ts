/** A case: a scenario with its faults, and for a named one, how its sagas may end. */

import type { CaseRow } from '../../../../conformance/harness/role.ts';
import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import type { SagaEnd } from '../../../../model/saga/observations.ts';
import type { Workflow } from '../contract/workflow.ts';
import { FAULTS, type Fault, type Planned } from '../faults.ts';
import type { SagaPlan, Scenario } from '../scenario.ts';
import { takingAll } from '../shapes.ts';
import type { SagaTrial } from '../trial.ts';
import { ANY_SHAPE, declaredAs, ORDER, suiteWorkflowsIn } from '../workflows.ts';

interface Expected {
  /** How a saga may end, and which rule is broken if it ends in another way. */
  readonly ends: readonly SagaEnd[];
  readonly otherwise: string;
  /** Only for orchestrators with this capability. */
  readonly needs?: 'journal' | 'decisions' | 'virtualClock';
  /** The rule that a second effect of a step breaks here. */
  readonly doubled?: string;
  /** The end must come within a second of the deadline. */
  readonly isTimed?: true;
}

export interface SagaCase extends CaseRow, Partial<Expected> {
  readonly scenario: Scenario;
  /** Only a generated case has one. */
  readonly injector?: Injector<string>;
}

export type Plan = Omit<SagaPlan, 'name'>;

/** A named case as it is written. What it says of a saga holds for each of `sagas`. */
export interface NamedCase extends CaseRow, Expected, Omit<Scenario, 'workflows' | 'sagas'> {
  /** Absent: order, payment and shipment. */
  readonly workflow?: Workflow;
  /** Documents of the same name for sagas whose `workflow` is 1 or more. */
  readonly others?: readonly Workflow[];
  readonly faults?: Planned[];
  readonly refuses?: string;
  readonly expires?: SagaPlan['expires'];
  /** Absent: one. */
  readonly sagas?: readonly Plan[];
}

export const at = (call: string, fault: Fault): Planned => ({ at: call, fault });
/** At a call that a right orchestrator may never make. */
export const ifAt = (call: string, fault: Fault): Planned => ({ at: call, fault, isOptional: true });

/** The first tries of a call get these faults, one each. */
export const inARow = (call: string, ...faults: readonly Fault[]): Planned[] =>
  faults.map((fault, index) => ifAt(`${call}#${index + 1}`, fault));

/** The last step is refused, so the others must be undone. */
export const REFUSED = at('do shipment#1', 'refused');

export function caseOf(named: NamedCase): SagaCase {
  const { id, title, clauses, hint, ends, otherwise, needs, doubled, isTimed, ...rest } = named;
  const { workflow = ORDER, others = [], faults = [], refuses, expires, sagas = [{}], ...scenario } = rest;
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

/** The first case runs the workflow that the user has given, with all its conditional steps. */
export function onWorkflow(each: SagaCase, { given }: SagaTrial): SagaCase {
  if (given === undefined || each.id !== 'all-goes-well') return each;
  const input = takingAll(given);
  return { ...each, ends: ['success', 'escalated'], scenario: { workflows: [given], sagas: [{ name: 's1', input }] } };
}

/** Why a named case does not apply; null if it does. */
export function notApplicable({ needs, scenario, injector }: SagaCase, trial: SagaTrial): string | null {
  const { capabilities, cannotCrash } = trial;
  const { workflows, sagas, afterwards = [] } = scenario;
  const name = workflows[0]?.workflow ?? '';
  if (injector !== undefined || trial.given?.workflow === name) return null;
  if (name === ANY_SHAPE && capabilities.workflows !== undefined) return 'it runs only the workflows that it declares';
  if (name !== ANY_SHAPE && !suiteWorkflowsIn(capabilities.workflows).includes(name))
    return `it does not declare the suite's workflow ${declaredAs(name)}`;
  if (needs === 'journal' && capabilities.journal !== true) return 'it exports no journal entries (capability journal)';
  if (needs !== undefined && capabilities[needs] !== true) return `it has no capability ${needs}`;
  const kills = ({ fault }: Planned) => FAULTS[fault].kills === true;
  return afterwards.includes('kill') || sagas.some(({ faults = [] }) => faults.some(kills)) ? cannotCrash : null;
}
