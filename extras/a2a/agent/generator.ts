/**
 * Generates and shrinks the random schedules of an agent. A scenario takes one task from its order through a cancel to its statement, with kills and faults,
 * while up to 29 other tasks are paused at some point of the same path. `caseOf` turns a scenario into the steps of cases/case.ts. Saved schedules contain the
 * fields and strings of `scenarioSchema`, and seeds depend on the order of the lists and of the draws.
 *
 * `dice` is the seeded random source. `see(expectation, clause)` is a check, and `CLIENT_FAULTS` are the harness's common faults of a client's request. A
 * task's `data` are the extension's data in its cancel, and `unfit` ones violate the schema.
 */
import * as z from 'zod';
import type { Dice } from '../../../conformance/harness/search/dice.ts';
import { CLIENT_FAULTS, type ClientFault } from '../../../conformance/harness/search/faults.ts';
import type { ScheduleGenerator } from '../../../conformance/harness/search/generator.ts';
import {
  type AgentCase,
  type AgentStep,
  ASK_INVALID_QUESTIONS,
  ask,
  begin,
  CANCEL,
  cancel,
  KILL,
  kill,
  MATCHES_THE_PROBE,
  type OtherTask,
  see,
  WAIT_FOR_THE_END,
  wait,
} from './cases/case.ts';

const { overlap, repeat, restart, 'kill-during': killDuring } = CLIENT_FAULTS;

export const FAULTS: Readonly<Record<string, ClientFault>> = {
  'kill-during': { ...killDuring, text: 'the agent was killed during the request, which was then repeated' },
  'kill-after': { ...restart, text: 'the agent was killed after its answer, and the request was repeated' },
  overlap: { ...overlap, text: 'the request was sent three times at once' },
  'reply-lost': { ...repeat, text: 'the reply was lost, and the request was repeated' },
};

const SAME_STATEMENT = see('every statement is the same', 'GATE-29');
const ENDED = see('the task is canceled', 'A2A-ENDS');

/** The steps that may follow the first statement, by the name that a scenario stores. */
const LATER = {
  'a question': [ask(), SAME_STATEMENT],
  'many questions': [ask('many at once'), SAME_STATEMENT],
  'the shortest key': [ask('under the shortest key'), SAME_STATEMENT],
  'the longest key': [ask('under the longest key'), SAME_STATEMENT],
  'several keys': [ask('under several keys at once'), SAME_STATEMENT],
  'a cancel': [CANCEL, ask(), SAME_STATEMENT],
  'wrong questions': ASK_INVALID_QUESTIONS,
  'questions about no task': (
    [
      'about an unknown task',
      'of another organization about an unknown task',
      'in another form to another organization',
    ] as const
  ).flatMap((question) => [ask(question), see('the code is right', 'A2A-ERRORS')]),
  'a restart': [KILL, ask(), SAME_STATEMENT],
} as const satisfies Readonly<Record<string, readonly AgentStep[]>>;
const LATER_NAMES = Object.keys(LATER) as (keyof typeof LATER)[];

const MOMENTS = [
  'before any effect',
  'at once',
  'in a pause',
  'after two effects',
  'in a call',
  'when it has ended',
] as const;
const KILLS = [
  'never',
  'at calls',
  'at work',
  'twice at work',
  'after the cancel',
  'twice after the cancel',
  'in the reversal',
  'twice in the reversal',
] as const;

const WRONG_DATA = ['unfit', 'of another task', 'of another organization', 'none'] as const;
const EARLY = ['a question', 'a question under another key', 'wrong questions'] as const;
const PAUSES = ['at work', 'after the cancel', 'after the statement', 'never revoked'] as const;

const taskPlanSchema = z.strictObject({
  moment: z.enum(MOMENTS),
  /** The questions before the cancel: a valid one while the task runs, or invalid ones once it has reached `moment`. */
  early: z.enum(['nothing', ...EARLY]),
  data: z.enum(['right', 'right, unless it has failed', ...WRONG_DATA]),
  /** The first question waits until every call is over. */
  isWatched: z.boolean(),
  first: z.enum(['as it should be', 'many at once', 'under several keys at once']),
  later: z.array(z.enum(LATER_NAMES)).max(16),
  hasOddIds: z.boolean(),
});
type TaskPlan = z.infer<typeof taskPlanSchema>;

const scenarioSchema = taskPlanSchema.extend({
  /** Only a schedule that may kill has the agent to itself. */
  kills: z.enum(KILLS),
  /** Each of these tasks waits at its `pause` while the main task takes its steps. None of them restarts the agent. */
  others: z.array(taskPlanSchema.extend({ pause: z.enum(PAUSES) })).max(29),
});
type AgentScenario = z.infer<typeof scenarioSchema>;
type OtherTaskPlan = AgentScenario['others'][number];

interface KnownCapabilities {
  readonly hasExtension: boolean | null;
  readonly hasProbe: boolean;
  readonly canCrash: boolean;
  readonly hasCardKey: boolean;
  readonly left: string[];
}

const SIMPLEST_PLAN: TaskPlan = {
  moment: 'at once',
  early: 'nothing',
  data: 'right',
  isWatched: false,
  first: 'as it should be',
  later: [],
  hasOddIds: false,
};

function beginningOf(moment: TaskPlan['moment'], early: TaskPlan['early']): readonly AgentStep[] {
  if (early === 'nothing') return [begin(moment)];
  if (early === 'wrong questions') return [begin(moment), ...ASK_INVALID_QUESTIONS];
  return [
    begin('before any effect'),
    ask(early === 'a question' ? 'as it should be' : 'under the shortest key'),
    see('the answer is "not yet"', 'A2A-QUIET'),
    see('the task is not canceled', 'A2A-QUIET'),
    wait(moment),
  ];
}

/** Returns the steps of one task in four parts: up to the cancel, the cancel, up to the first statement, and the rest. */
function partsOf({ moment, early, data, isWatched, first, later }: TaskPlan) {
  return [
    beginningOf(moment, early),
    [cancel(data)],
    [
      ...(isWatched ? [see('no effect has come since', 'A2A-QUIET')] : []),
      ENDED,
      ask(first),
      see('the statement is right', 'A2A-STATEMENT'),
    ],
    [...later.flatMap((name) => LATER[name]), ...MATCHES_THE_PROBE, ENDED],
  ] as const;
}

function stepsOf(scenario: AgentScenario): readonly AgentStep[] {
  const { kills, moment } = scenario;
  const [begun, canceled, stated, rest] = partsOf(scenario);
  const times = kills.startsWith('twice') ? 2 : 1;
  const killed = (when: string, steps: readonly AgentStep[]) =>
    kills.endsWith(when) ? Array<readonly AgentStep[]>(times).fill(steps).flat() : [];
  return [
    ...begun,
    ...killed('at work', [KILL]),
    ...killed('in the reversal', [kill(moment === 'at once' ? 'in the reversal' : 'in the second reversal')]),
    ...canceled,
    ...killed('after the cancel', [ENDED, KILL]),
    ...stated,
    ...rest,
  ];
}

function otherOf({ pause, ...plan }: OtherTaskPlan): OtherTask {
  const { hasOddIds, moment, early } = plan;
  const parts = partsOf({ ...plan, later: plan.later.filter((name) => name !== 'a restart') });
  if (pause === 'never revoked') {
    const spared = see('nothing was reversed', early === 'wrong questions' ? 'A2A-ERRORS' : 'A2A-EFFECTS');
    return { before: [...parts[0], WAIT_FOR_THE_END], after: [spared], isRunning: false, hasOddIds };
  }
  const at = PAUSES.indexOf(pause) + 1;
  /** The first statement is fetched again: it must have outlived all that has happened since. */
  const again = pause === 'after the statement' ? LATER['a question'] : [];
  return {
    before: parts.slice(0, at).flat(),
    after: [...again, ...parts.slice(at).flat()],
    isRunning: pause === 'at work' && moment !== 'when it has ended',
    hasOddIds,
  };
}

/** `isBrief` is true for one task of many, which must not keep the agent busy for long. */
function drawTaskPlan(dice: Dice, mayRestart: boolean, isBrief: boolean): TaskPlan {
  const later = dice.shuffled(LATER_NAMES.filter((name) => name !== 'a restart' || mayRestart));
  return {
    moment: dice.one(isBrief ? MOMENTS.slice(0, 2) : MOMENTS),
    early: dice.chance(isBrief ? 0.9 : 0.5) ? 'nothing' : dice.one(EARLY),
    data: dice.chance(0.4) ? dice.one(WRONG_DATA) : dice.one(['right', 'right, unless it has failed']),
    isWatched: !isBrief && dice.chance(0.4),
    first: dice.chance(isBrief ? 0.9 : 0.6)
      ? SIMPLEST_PLAN.first
      : dice.one(['many at once', 'under several keys at once']),
    later: later.slice(0, isBrief ? dice.one([0, 0, 0, 1]) : dice.int(1, later.length)),
    hasOddIds: dice.chance(0.15),
  };
}

/** A schedule with kills blocks all other schedules, so it gets many tasks in different states, to make the most of each kill. */
function draw(dice: Dice, { canCrash, hasProbe }: KnownCapabilities): AgentScenario {
  const ways = KILLS.slice(2).filter((each) => hasProbe || !each.endsWith('reversal'));
  const kills =
    canCrash && dice.chance(0.45) ? dice.weighted(ways, (way) => (way.startsWith('twice') ? 2 : 1)) : 'never';
  const count = dice.one(kills === 'never' ? [0, 1, 2, 3, 3, 4, 4, 29] : [4, 5, 6, 6, 7, 7, 29]);
  const isBrief = count === 29;
  const pauses = dice.shuffled(isBrief ? PAUSES.slice(0, 3) : PAUSES);
  const others = Array.from({ length: count }, (_, index) => ({
    ...drawTaskPlan(dice, false, isBrief),
    pause: isBrief && index % 2 === 0 ? 'at work' : (pauses[index % pauses.length] ?? 'at work'),
  }));
  const plan = drawTaskPlan(dice, kills !== 'never', false);
  /** The others must still run at the kill, and the time of a call is known only of an agent that is not crowded. */
  const isSoon = isBrief || (kills !== 'never' && plan.moment === 'when it has ended');
  return {
    ...plan,
    ...(isSoon && { moment: isBrief ? 'after two effects' : 'in a call' }),
    ...(isBrief && { isWatched: false }),
    kills,
    others,
  };
}

function simpler<Each extends TaskPlan>(plan: Each): readonly Each[] {
  return [
    ...Object.entries(SIMPLEST_PLAN)
      .filter(([name, value]) => JSON.stringify(Reflect.get(plan, name)) !== JSON.stringify(value))
      .map(([name, value]) => ({ ...plan, [name]: value })),
    ...plan.later.map((_, index) => ({ ...plan, later: plan.later.toSpliced(index, 1) })),
  ];
}

function smaller(scenario: AgentScenario): readonly AgentScenario[] {
  const { others, kills } = scenario;
  const half = others.length >> 1;
  const fewer = others.length < 2 ? [] : [others.slice(0, half), others.slice(half)];
  const plainer = others.flatMap((other, index) => simpler(other).map((each) => others.with(index, each)));
  return [
    ...(others.length === 0 ? [] : [[], ...fewer]).map((kept) => ({ ...scenario, others: kept })),
    ...(kills === 'never' || scenario.later.includes('a restart') ? [] : [{ ...scenario, kills: 'never' as const }]),
    ...simpler(scenario),
    ...plainer.map((kept) => ({ ...scenario, others: kept })),
  ];
}

export const GENERATOR: ScheduleGenerator<AgentScenario, AgentCase, KnownCapabilities> = {
  scenario: scenarioSchema,
  faults: FAULTS,
  defaultRuns: () => 24,
  whyNot: ({ hasExtension }) => (hasExtension === true ? null : 'its card does not declare the compensation extension'),
  baseScenarios: ({ canCrash }) => [
    {
      ...SIMPLEST_PLAN,
      moment: 'after two effects',
      kills: canCrash ? 'at calls' : 'never',
      later: ['a cancel'],
      others: [],
    },
  ],
  draw,
  smaller,
  caseOf: (scenario, injector) => ({
    id: 'generated',
    title: `A task is canceled ${scenario.moment}, beside ${scenario.others.length} others; the agent is killed: ${scenario.kills}.`,
    clauses: [],
    hint: 'see section 6 of docs/extras/a2a/a2a-compensation-extension.md',
    needsExtension: true,
    steps: stepsOf(scenario),
    drawn: {
      injector,
      mayKill: scenario.kills !== 'never' || scenario.later.includes('a restart'),
      hasOddIds: scenario.hasOddIds,
      others: scenario.others.map(otherOf),
    },
  }),
};
