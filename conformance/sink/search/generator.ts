/**
 * Connects the sink suite to the general search (`harness/search/`), which runs generated tests after the named cases. The search takes its scenarios
 * from `BASE_SCENARIOS` and from `draw.ts`, injects faults into them, and shrinks a failure. `caseOf` makes a case of a scenario, and its `injector` chooses
 * the faults. `whyNot` says why a sink gets no generated tests. The step `post without the log` checks that pending posts are made while the log is
 * unreachable.
 */

import type { ScheduleGenerator } from '../../harness/search/generator.ts';
import type { Capabilities } from '../../kit/contract/sink-methods.ts';
import type { SinkCase } from '../cases/steps/sink-case.ts';
import { arrowOf, type SinkScheduleStep, sentenceOf, stepSchema } from '../schedules/schedule.ts';
import { drawScenario } from './draw.ts';
import { SINK_FAULTS } from './faults.ts';
import {
  type ScenarioStep,
  type SinkScenario,
  scenarioSchema,
  smallerScenarios,
  stepText,
  WEBHOOK_EVENT_TYPES,
} from './scenario.ts';
import { ScenarioRunner } from './scenario-runner.ts';

/** What the named cases have found out about the sink. `../role.ts` has the schema, and the keys are stored. */
interface Learnt {
  readonly capabilities: Capabilities | null;
  /** The name of what observes the sink's effects, or null if nothing does. */
  readonly sight: string | null;
  /** True if the sink needs acts without JSON edge cases. */
  readonly isPlain: boolean;
  /** A case has moved the clock of the sink's processes, or has warned that it cannot. */
  readonly hasTriedProcessClock: boolean;
}

const DEFAULT_RUNS = 400;
const MAX_STEPS_IN_TITLE = 12;

const prepare = (child: number): ScenarioStep => ({ do: 'prepare', child });
/** Sends a commit or an abort, whereas `decide` writes the decision to the log. */
const tell = (child: number, value: 'COMMIT' | 'ABORT'): ScenarioStep => ({ do: 'tell', child, value });
const decide = (child: number, value: 'COMMIT' | 'ABORT'): ScenarioStep => ({ do: 'decide', child, value });
const advance = (ms: number): ScenarioStep => ({ do: 'advance', ms });
const DOWN_FOR_TWO_DAYS: ScenarioStep = { do: 'stop', how: 'kill', forMs: 2 * 24 * 3_600_000 };
const [LOG_DOWN, LOG_UP] = [{ do: 'log away' }, { do: 'log back' }] as const;
const POSTS_UNANSWERED: ScenarioStep = { do: 'outage', of: ['world.post', 'world.lookup'], how: 'reply lost' };
const ONE_CHILD = [{ children: [0] }];

/** Small scenarios that cover each way in which a child can end. They leave time for retries, and repeat messages after the end. */
const BASE_SCENARIOS: readonly SinkScenario[] = [
  {
    composites: ONE_CHILD,
    steps: [
      prepare(0),
      prepare(0),
      decide(0, 'COMMIT'),
      tell(0, 'COMMIT'),
      ...WEBHOOK_EVENT_TYPES.map((type) => ({ do: 'event', child: 0, type }) as const),
      { do: 'ask for its effects' },
      advance(30_000),
      tell(0, 'COMMIT'),
      prepare(0),
    ],
  },
  {
    composites: ONE_CHILD,
    steps: [prepare(0), advance(3_000), tell(0, 'COMMIT'), advance(2_000), tell(0, 'COMMIT'), advance(5_000)],
  },
  {
    composites: ONE_CHILD,
    steps: [
      prepare(0),
      decide(0, 'COMMIT'),
      tell(0, 'COMMIT'),
      { do: 'post without the log' },
      DOWN_FOR_TWO_DAYS,
      tell(0, 'COMMIT'),
    ],
  },
  { composites: ONE_CHILD, steps: [prepare(0), tell(0, 'ABORT'), advance(30_000)] },
  { composites: ONE_CHILD, steps: [prepare(0), advance(10_000), advance(30_000), prepare(0)] },
  { composites: ONE_CHILD, steps: [prepare(0), decide(0, 'ABORT'), tell(0, 'ABORT'), advance(30_000), prepare(0)] },
  {
    composites: ONE_CHILD,
    steps: [
      prepare(0),
      LOG_DOWN,
      tell(0, 'COMMIT'),
      LOG_UP,
      tell(0, 'COMMIT'),
      LOG_DOWN,
      tell(0, 'COMMIT'),
      LOG_UP,
      advance(30_000),
    ],
  },
  {
    composites: ONE_CHILD,
    steps: [prepare(0), decide(0, 'COMMIT'), POSTS_UNANSWERED, tell(0, 'COMMIT'), DOWN_FOR_TWO_DAYS, prepare(0)],
  },
  {
    composites: [{ children: [0, 1] }],
    steps: [prepare(0), prepare(1), decide(0, 'COMMIT'), tell(0, 'COMMIT'), DOWN_FOR_TWO_DAYS, advance(30_000)],
  },
];

function titleOf({ steps }: SinkScenario): string {
  const more = steps.length - MAX_STEPS_IN_TITLE;
  return [...steps.slice(0, MAX_STEPS_IN_TITLE).map(stepText), ...(more > 0 ? [`${more} more steps`] : [])].join('; ');
}

export const SINK_GENERATOR: ScheduleGenerator<SinkScenario, SinkCase, Learnt> = {
  scenario: scenarioSchema,
  faults: SINK_FAULTS,
  defaultRuns: () => DEFAULT_RUNS,
  whyNot({ capabilities, sight }, hasVirtualClock) {
    if (capabilities?.prepare !== true) return 'it cannot prepare, so there is nothing to schedule';
    if (!hasVirtualClock) return 'it has no virtual clock, and schedules of a sink need one';
    return sight === null ? 'its effects cannot be seen' : null;
  },
  // Release 0.1.0 has saved schedules as bare lists of steps about three fixed children. `version1` reads those files.
  version1: {
    step: stepSchema,
    scenarioOf: (steps: readonly SinkScheduleStep[]) => ({
      composites: [{ children: [0, 1] }, { children: [2] }],
      steps,
    }),
    describe: (step: SinkScheduleStep) => ({ text: sentenceOf(step), ...arrowOf(step) }),
  },
  baseScenarios: () => BASE_SCENARIOS,
  draw: drawScenario,
  smaller: smallerScenarios,
  caseOf(scenario, injector, { isPlain }) {
    const names = scenario.composites.flatMap(({ called }) => called ?? []);
    return {
      id: 'generated',
      title: titleOf(scenario),
      clauses: [],
      hint: 'compare the last steps with the tables of docs/adapter.md; `finality explain` has the text of each clause',
      // The monitors of the properties tell composites apart by their id alone, so they are off if two composites share an id.
      ...(new Set(names).size < names.length && { withoutMonitors: true }),
      steps({ trial }) {
        trial.needsPlainActs = isPlain;
        return new ScenarioRunner(trial, scenario, injector).runScenario(scenario.steps);
      },
    };
  },
};
