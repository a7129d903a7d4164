/**
 * Supplies the harness's search with scenarios for an orchestrator: a base scenario whose calls get faults systematically, random scenarios, and
 * smaller variants of a failing one for shrinking. What it may draw depends on the orchestrator's known capabilities, which earlier cases have stored
 * as `learnt`.
 */
import * as z from 'zod';
import type { ScheduleGenerator } from '../../../conformance/harness/search/generator.ts';
import type { SagaCase } from './cases/case.ts';
import { drawCombinedFaultScenario } from './combined-faults.ts';
import { capabilitiesSchema } from './contract/methods.ts';
import { type Workflow, workflowSchema } from './contract/workflow.ts';
import { drawScenario } from './draw.ts';
import { FAULTS } from './faults.ts';
import { type SagaCaseScenario, scenarioSchema } from './scenario.ts';
import { deepestStepOf, inputSkippingNoStep, type TargetAbilities } from './shapes.ts';
import {
  ARBITRARY_WORKFLOW_NAME,
  ORDER_WORKFLOW,
  SUITE_WORKFLOWS,
  suiteWorkflowsIn,
  withOverrides,
  withServiceTraits,
} from './workflows.ts';

export const learntSchema = z.strictObject({
  capabilities: capabilitiesSchema.nullable().default(null),
  /** The workflow from `--workflow`. */
  given: workflowSchema.nullable().default(null),
});
export type KnownCapabilities = z.infer<typeof learntSchema>;

function abilitiesOf({ capabilities, given }: KnownCapabilities): TargetAbilities {
  const { workflows: declared, virtualClock, journal, decisions } = capabilities ?? {};
  const run = declared && SUITE_WORKFLOWS.filter(({ workflow }) => suiteWorkflowsIn(declared).includes(workflow));
  return {
    workflows: given === null ? run : [given],
    isUsersWorkflow: given !== null,
    hasVirtualClock: virtualClock === true,
    hasJournal: journal === true,
    hasDecisions: decisions === true,
  };
}

/** Returns the base scenario of a workflow. Its last step is refused, so that the search meets both steps and inverses. */
function baseOf(document: Workflow, { hasVirtualClock, hasJournal }: TargetAbilities): SagaCaseScenario {
  const brief = ({ retries }: Workflow['steps'][number]) => ({
    ...retries,
    backoff_ms: Math.min(retries.backoff_ms, 20),
  });
  const steps = document.steps.map((each) => (hasVirtualClock ? each : { ...each, retries: brief(each) }));
  const sagas = [{ name: 's1', refuses: deepestStepOf(document).step, input: inputSkippingNoStep(document) }];
  return {
    workflows: [{ ...document, steps }],
    sagas,
    withAdded: true,
    readsJournal: hasJournal,
    afterwards: ['start'],
  };
}

/** The usual workflow with services of different kinds, so that one scenario covers them all. */
const MIXED = withOverrides(
  withServiceTraits(withServiceTraits(ORDER_WORKFLOW, 'payment', { remembers_keys: false }), 'order', {
    status: 'provisional',
  }),
  {
    order: { retries: { attempts: 2, backoff_ms: 20 } },
  },
);

/** Lists the candidates for shrinking: fewer sagas, fewer actions afterwards, one option or fault less, and one step less. */
function smaller(scenario: SagaCaseScenario): readonly SagaCaseScenario[] {
  const { sagas, workflows, afterwards = [] } = scenario;
  const half = Math.floor(sagas.length / 2);
  const without = <T>(all: readonly T[]) => all.map((_, place) => all.toSpliced(place, 1));
  const fewer =
    half === 0 ? [] : [sagas.slice(half), sagas.slice(0, half), ...(sagas.length <= 8 ? without(sagas) : [])];
  const withoutEachOption = <T extends object>(whole: T, names: readonly (keyof T)[]): T[] =>
    names
      .filter((name) => whole[name])
      .map((name) => Object.fromEntries(Object.entries(whole).filter(([key]) => key !== name)) as T);
  const few = sagas.length <= 3 ? sagas : [];
  const shorter = workflows.flatMap((document, place) =>
    (document.workflow === ARBITRARY_WORKFLOW_NAME && document.steps.length > 1 ? document.steps : []).map((gone) => {
      const steps = document.steps
        .filter((each) => each !== gone)
        .map((each) => ({
          ...each,
          after: [...new Set(each.after.flatMap((name) => (name === gone.step ? gone.after : [name])))],
        }));
      return { ...scenario, workflows: workflows.with(place, { ...document, steps }) };
    }),
  );
  return [
    ...fewer.map((left) => ({ ...scenario, sagas: left })),
    ...without(afterwards).map((left) => ({ ...scenario, afterwards: left })),
    ...withoutEachOption(scenario, [
      'downMs',
      'lateBy',
      'startsAgain',
      'hasLongIds',
      'effectIds',
      'readsJournal',
      'isUnasked',
      'outage',
    ]),
    ...few.flatMap((saga, place) =>
      [
        ...withoutEachOption(saga, ['faults', 'refuses', 'expires', 'id', 'businessKey']),
        ...without(saga.faults ?? []).map((faults) => ({ ...saga, faults })),
      ].map((one) => ({
        ...scenario,
        sagas: sagas.with(place, one),
      })),
    ),
    ...(few.length > 0 ? shorter : []),
  ];
}

function titleOf({ sagas, workflows, afterwards = [], downMs, hasLongIds }: SagaCaseScenario): string {
  const [first] = sagas;
  const steps = workflows[first?.workflow ?? 0]?.steps.map(({ step }) => step).join(', ');
  const few = sagas.length <= 3 ? sagas : [];
  const parts = [
    `${sagas.length === 1 ? 'One saga' : `${sagas.length} sagas`} with the steps ${steps}`,
    ...few.flatMap(({ name, refuses, faults = [] }) => [
      ...(refuses === undefined ? [] : [`${refuses} of ${name} is refused`]),
      ...faults.map(({ at, fault }) => `${fault} at ${name} ${at}`),
    ]),
    ...(hasLongIds === true || sagas.some(({ id }) => id !== undefined) ? ['unusual ids'] : []),
    ...(sagas.filter(({ businessKey }) => businessKey !== undefined).length > 1 ? ['one business object'] : []),
    ...(downMs === undefined ? [] : [`down for ${downMs} ms after a kill`]),
    ...(afterwards.length === 0 ? [] : [`afterwards ${afterwards.join(', ')}`]),
  ];
  return `${parts.join('; ')}.`;
}

export const SAGA_GENERATOR: ScheduleGenerator<SagaCaseScenario, SagaCase, KnownCapabilities> = {
  scenario: scenarioSchema,
  faults: FAULTS,
  defaultRuns(learnt, hasVirtualClock) {
    const { workflows, isUsersWorkflow: isGiven } = abilitiesOf(learnt);
    if (workflows?.length === 0) return 0;
    /** Workflows that are code run on engines whose start takes seconds, so they get fewer runs. */
    return hasVirtualClock ? 600 : workflows === undefined || isGiven ? 300 : 60;
  },
  baseScenarios(learnt) {
    const target = abilitiesOf(learnt);
    const [first = MIXED] = target.workflows ?? [];
    return [baseOf(first === ORDER_WORKFLOW ? MIXED : first, target)];
  },
  draw(dice, learnt) {
    const target = abilitiesOf(learnt);
    const draw = dice.chance(0.6) ? drawCombinedFaultScenario : drawScenario;
    return draw(dice, target.workflows?.length === 0 ? { ...target, workflows: [ORDER_WORKFLOW] } : target);
  },
  smaller,
  caseOf: (scenario, injector) => ({
    id: 'generated',
    title: titleOf(scenario),
    clauses: ['CONTRACT-END'],
    hint: 'compare the schedule with "What is right" in docs/extras/sagas/orchestrator-contract.md',
    scenario,
    injector,
  }),
};
