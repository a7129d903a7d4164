/** Generated schedules of an agent: the life of one task, among up to 29 others, with faults at its cancels and questions. */
import * as z from 'zod';
import type { Dice } from '../../search/dice.ts';
import type { FaultKind, ScheduleGenerator } from '../../search/generator.ts';
import {
  type AgentCase,
  ASKED,
  ask,
  begin,
  CANCEL,
  cancel,
  KILL,
  kill,
  type Step,
  see,
  TRUE_TO_THE_WORLD,
  WAIT_FOR_THE_END,
} from './cases/case.ts';
import { WRONG_QUESTIONS } from './questions.ts';

export const FAULTS = {
  'kill-during': { text: 'the agent was killed during the request, which was then repeated', kills: true },
  'kill-after': { text: 'the agent was killed after its answer, and the request was repeated', kills: true },
  overlap: { text: 'the request was sent three times at once' },
  'reply-lost': { text: 'the reply was lost, and the request was repeated' },
} as const satisfies Readonly<Record<string, FaultKind>>;

const SAME = see('every statement is the same', 'GATE-29');
const ENDED = see('the task is canceled', 'A2A-ENDS');
const RESTART = [KILL, see('the card follows the earlier one', 'A2A-CARD')];

/** What may happen once there is a statement. */
const LATER = {
  'a question': [ask(), SAME],
  'many questions': [ask('many at once'), SAME],
  'the shortest key': [ask('under the shortest key'), SAME],
  'the longest key': [ask('under the longest key'), SAME],
  'a cancel': [CANCEL, ask(), SAME],
  'wrong questions': [
    ...WRONG_QUESTIONS.flatMap((question) => [ask(question), see('the code is right', 'A2A-ERRORS')]),
    ask('without the header'),
    see('the question has made no task', 'A2A-WORK'),
    see('a stranger gets no statement', 'A2A-ERRORS'),
  ],
  'a restart': [...RESTART, ask(), SAME],
} as const satisfies Readonly<Record<string, readonly Step[]>>;
const LATER_NAMES = Object.keys(LATER) as (keyof typeof LATER)[];

const MOMENTS = ['before any effect', 'at once', 'in a pause', 'after two effects', 'when it has ended'] as const;
const KILLS = [
  'never',
  'at calls',
  'at work',
  'twice at work',
  'after the cancel',
  'in the reversal',
  'twice in the reversal',
] as const;

const scenarioSchema = z.strictObject({
  /** Other tasks of its context, which are canceled and asked about just before. */
  others: z.int().min(0).max(29),
  /** A task of its context completes first, after a question that came too early or was wrong. It is never revoked. */
  sibling: z.enum(['none', 'asked early', 'asked wrongly']),
  moment: z.enum(MOMENTS),
  data: z.enum(['right', 'unfit', 'of another task', 'none']),
  /** The first question waits until every call is over. */
  isWatched: z.boolean(),
  /** Only a schedule that may kill has the agent to itself. */
  kills: z.enum(KILLS),
  later: z.array(z.enum(LATER_NAMES)).max(16),
});
type Scenario = z.infer<typeof scenarioSchema>;

interface Learnt {
  readonly hasExtension: boolean | null;
  readonly hasProbe: boolean;
  readonly canCrash: boolean;
  readonly hasCardKey: boolean;
  readonly left: string[];
}

const PLAIN: Scenario = {
  others: 0,
  sibling: 'none',
  moment: 'at once',
  data: 'right',
  isWatched: false,
  kills: 'never',
  later: [],
};
const SPARED = see('nothing was reversed', 'A2A-ERRORS');
const SIBLINGS: Readonly<Record<Scenario['sibling'], readonly Step[]>> = {
  none: [],
  'asked early': [
    begin('before any effect'),
    ask(),
    see('the answer is "not yet"', 'A2A-QUIET'),
    see('the task is not canceled', 'A2A-QUIET'),
    WAIT_FOR_THE_END,
  ],
  'asked wrongly': [begin('when it has ended'), ...LATER['wrong questions'], SPARED],
};

function stepsOf({ others, sibling, moment, data, isWatched, kills, later }: Scenario): readonly Step[] {
  const times = kills.startsWith('twice') ? 2 : 1;
  const killed = (when: string, steps: readonly Step[]) =>
    kills.endsWith(when) ? Array(times).fill(steps).flat() : [];
  return [
    ...SIBLINGS[sibling],
    ...Array.from({ length: others }, (_, index) => [
      begin('before any effect'),
      CANCEL,
      ...(index % 2 ? [ask()] : []),
    ]).flat(),
    begin(moment),
    ...killed('at work', RESTART),
    ...killed('in the reversal', [kill(moment === 'at once' ? 'in the reversal' : 'in the second reversal')]),
    cancel(data),
    ...(kills === 'after the cancel' ? [ENDED, ...RESTART] : []),
    ...(isWatched ? [see('no effect has come since', 'A2A-QUIET')] : []),
    ENDED,
    ...ASKED,
    ...later.flatMap((name) => LATER[name]),
    ...TRUE_TO_THE_WORLD,
    ENDED,
    ...(sibling === 'none' ? [] : [see('nothing of the earlier task was reversed', 'A2A-EFFECTS')]),
  ];
}

function draw(dice: Dice, { canCrash, hasProbe }: Learnt): Scenario {
  const ways = KILLS.filter((each) => each !== 'never' && (hasProbe || !each.endsWith('reversal')));
  const kills = canCrash && dice.chance(0.45) ? dice.one(ways) : 'never';
  const later = LATER_NAMES.filter((name) => name !== 'a restart' || kills !== 'never');
  return {
    others: dice.one([0, 0, 0, 0, 2, 5, 29]),
    sibling: kills === 'never' && dice.chance(0.4) ? dice.one(['asked early', 'asked wrongly']) : 'none',
    moment: dice.one(MOMENTS),
    data: dice.chance(0.6) ? 'right' : dice.one(['unfit', 'of another task', 'none']),
    isWatched: dice.chance(0.4),
    kills,
    later: dice.shuffled(later).slice(0, dice.int(1, later.length)),
  };
}

export const GENERATOR: ScheduleGenerator<Scenario, AgentCase, Learnt> = {
  scenario: scenarioSchema,
  faults: FAULTS,
  defaultRuns: () => 24,
  whyNot: ({ hasExtension }) => (hasExtension === true ? null : 'its card does not declare the compensation extension'),
  bases: ({ canCrash }) => [
    { ...PLAIN, moment: 'after two effects', kills: canCrash ? 'at calls' : 'never', later: ['a cancel'] },
  ],
  draw,
  smaller: (scenario) => [
    ...Object.entries(PLAIN)
      .filter(([name, value]) => JSON.stringify(Reflect.get(scenario, name)) !== JSON.stringify(value))
      .map(([name, value]) => ({ ...scenario, [name]: value })),
    ...scenario.later.map((_, index) => ({ ...scenario, later: scenario.later.toSpliced(index, 1) })),
  ],
  caseOf: (scenario, injector) => ({
    id: 'generated',
    title: `A task is canceled ${scenario.moment}, beside ${scenario.others} others; the agent is killed: ${scenario.kills}.`,
    clauses: [],
    hint: 'see section 6 of docs/a2a-compensation-extension.md',
    needsExtension: true,
    steps: stepsOf(scenario),
    drawn: { injector, mayKill: scenario.kills !== 'never' },
  }),
};
