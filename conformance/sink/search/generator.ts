/** The generated schedules of a sink, as the runner searches them. */

import type { ScheduleGenerator } from '../../harness/search/generator.ts';
import type { Capabilities } from '../../kit/contract/sink-methods.ts';
import type { SinkCase } from '../cases/steps/sink-case.ts';
import { arrowOf, type Step, sentenceOf, stepSchema } from '../schedules/schedule.ts';
import { drawScenario } from './draw.ts';
import { SINK_FAULTS } from './faults.ts';
import { EVENTS, type Scenario, type ScenarioStep, scenarioSchema, smallerScenarios, stepText } from './scenario.ts';
import { ScenarioRunner } from './scenario-runner.ts';

interface Learnt {
  readonly capabilities: Capabilities | null;
  readonly sight: string | null;
  readonly isPlain: boolean;
  /** A case has moved the clock of the sink's processes, or has warned that it cannot. */
  readonly hasTriedProcessClock: boolean;
}

const DEFAULT_RUNS = 400;
const MAX_STEPS_IN_TITLE = 12;

const prepare = (child: number): ScenarioStep => ({ do: 'prepare', child });
const tell = (child: number, value: 'COMMIT' | 'ABORT'): ScenarioStep => ({ do: 'tell', child, value });
const decide = (child: number, value: 'COMMIT' | 'ABORT'): ScenarioStep => ({ do: 'decide', child, value });
const pass = (ms: number): ScenarioStep => ({ do: 'advance', ms });
const TWO_DAYS: ScenarioStep = { do: 'stop', how: 'kill', forMs: 2 * 24 * 3_600_000 };
const [AWAY, BACK] = [{ do: 'log away' }, { do: 'log back' }] as const;
const POSTS_UNANSWERED: ScenarioStep = { do: 'outage', of: ['world.post', 'world.lookup'], how: 'reply lost' };
const ONE = [{ children: [0] }];

/** Each way to an end, with time for retries, and with messages that come again afterwards. */
const BASES: readonly Scenario[] = [
  {
    composites: ONE,
    steps: [
      prepare(0),
      prepare(0),
      decide(0, 'COMMIT'),
      tell(0, 'COMMIT'),
      ...EVENTS.map((type) => ({ do: 'event', child: 0, type }) as const),
      { do: 'ask for its effects' },
      pass(30_000),
      tell(0, 'COMMIT'),
      prepare(0),
    ],
  },
  { composites: ONE, steps: [prepare(0), pass(3_000), tell(0, 'COMMIT'), pass(2_000), tell(0, 'COMMIT'), pass(5_000)] },
  {
    composites: ONE,
    steps: [
      prepare(0),
      decide(0, 'COMMIT'),
      tell(0, 'COMMIT'),
      { do: 'post without the log' },
      TWO_DAYS,
      tell(0, 'COMMIT'),
    ],
  },
  { composites: ONE, steps: [prepare(0), tell(0, 'ABORT'), pass(30_000)] },
  { composites: ONE, steps: [prepare(0), pass(10_000), pass(30_000), prepare(0)] },
  { composites: ONE, steps: [prepare(0), decide(0, 'ABORT'), tell(0, 'ABORT'), pass(30_000), prepare(0)] },
  {
    composites: ONE,
    steps: [prepare(0), AWAY, tell(0, 'COMMIT'), BACK, tell(0, 'COMMIT'), AWAY, tell(0, 'COMMIT'), BACK, pass(30_000)],
  },
  {
    composites: ONE,
    steps: [prepare(0), decide(0, 'COMMIT'), POSTS_UNANSWERED, tell(0, 'COMMIT'), TWO_DAYS, prepare(0)],
  },
  {
    composites: [{ children: [0, 1] }],
    steps: [prepare(0), prepare(1), decide(0, 'COMMIT'), tell(0, 'COMMIT'), TWO_DAYS, pass(30_000)],
  },
];

function titleOf({ steps }: Scenario): string {
  const more = steps.length - MAX_STEPS_IN_TITLE;
  return [...steps.slice(0, MAX_STEPS_IN_TITLE).map(stepText), ...(more > 0 ? [`${more} more steps`] : [])].join('; ');
}

export const SINK_GENERATOR: ScheduleGenerator<Scenario, SinkCase, Learnt> = {
  scenario: scenarioSchema,
  faults: SINK_FAULTS,
  defaultRuns: () => DEFAULT_RUNS,
  whyNot({ capabilities, sight }, isDriven) {
    if (capabilities?.prepare !== true) return 'it cannot prepare, so there is nothing to schedule';
    if (!isDriven) return 'it has no virtual clock, and schedules of a sink need one';
    return sight === null ? 'its effects cannot be seen' : null;
  },
  version1: {
    step: stepSchema,
    scenarioOf: (steps: readonly Step[]) => ({ composites: [{ children: [0, 1] }, { children: [2] }], steps }),
    describe: (step: Step) => ({ text: sentenceOf(step), ...arrowOf(step) }),
  },
  baseScenarios: () => BASES,
  draw: drawScenario,
  smaller: smallerScenarios,
  caseOf(scenario, injector, { isPlain }) {
    const names = scenario.composites.flatMap(({ called }) => called ?? []);
    return {
      id: 'generated',
      title: titleOf(scenario),
      clauses: [],
      hint: 'compare the last steps with the tables of docs/adapter.md; `finality explain` has the text of each clause',
      /** The properties tell composites apart by their id alone. */
      ...(new Set(names).size < names.length && { withoutMonitors: true }),
      steps({ trial }) {
        trial.needsPlainActs = isPlain;
        return new ScenarioRunner(trial, scenario, injector).runScenario(scenario.steps);
      },
    };
  },
};
