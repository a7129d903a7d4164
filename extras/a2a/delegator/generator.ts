/**
 * Generates and shrinks the random schedules of a delegator. A schedule interleaves the steps of up to 30 tasks with waits and kills. It has no expectations
 * of its own: run-generated.ts runs it, and the monitors check it. Seeds depend on the order of the lists and of the calls of `dice`, the seeded random source.
 *
 * generated-step.ts defines the steps, and the step `agent` changes a mock agent's conduct. `dice.one` picks an element, and `dice.magnitude` draws a number
 * from a wide range. A task is *gated* if its budget must stay held after a cancel.
 */
import * as z from 'zod';
import type { Dice } from '../../../conformance/harness/search/dice.ts';
import type { ScheduleGenerator } from '../../../conformance/harness/search/generator.ts';
import type { Card } from './cards.ts';
import type { DelegatorCase } from './cases/case.ts';
import { type Conduct, ON_QUESTION } from './conduct.ts';
import { FAULTS } from './faults.ts';
import { type DelegationOrder, type GeneratedDelegatorStep, stepSchema } from './generated-step.ts';
import { FLAW_NAMES } from './statements.ts';

const scenarioSchema = z.strictObject({ steps: z.array(stepSchema).max(2_000) });
type DelegatorScenario = z.infer<typeof scenarioSchema>;

interface KnownCapabilities {
  readonly capabilities: { readonly virtualClock?: boolean; readonly earlierA2a?: boolean } | null;
}

const [HOUR, DAY] = [3_600_000, 86_400_000];
const TICK: GeneratedDelegatorStep = { do: 'wait', ms: HOUR, times: 1 };
const KILL: GeneratedDelegatorStep = { do: 'kill' };

const WRONG_CARDS: readonly Card[] = [
  'of a forger',
  'of a forger, who says that the identity is lost',
  'without a signature',
  'signed by another organization',
  'of another organization',
  'that names another organization',
  'of another agent',
  'that cannot be fetched',
];
const NEWER_CARDS: readonly Card[] = ['signed with the next card key', 'with another key', 'with the key revoked'];
const WITHDRAWING: readonly Card[] = ['with the key listed and revoked', 'with another key', 'with the key revoked'];
const ON_CANCEL: readonly Conduct['onCancel'][] = [
  'the task as it is',
  'the task as it is, with a declaration',
  'canceled, with a receipt',
  'canceled, with a refusal',
  'TaskNotCancelableError, since it has just completed',
  'TaskNotFoundError',
  'an internal error',
  'HTTP 404',
];
const SUFFIXES = ['a', 'A', ' ü№', '%2F', '"\'\\', ':0', '/1', '.'];
/** Agents 0 and 1 are ordinary and shared. Agent 2 has a tenant, and agent 3 speaks A2A 0.3. Each agent from 4 on has one task, and cards that change. */
const [TENANT_AGENT, A2A_03_AGENT, FIRST_UNSHARED_AGENT] = [2, 3, 4];

/** Draws the steps of one task, grouped in rounds; `next` begins a new round. The delegator works between two rounds, and may be killed there. */
class TaskScript {
  readonly rounds: GeneratedDelegatorStep[][] = [[]];
  private readonly dice: Dice;
  private readonly task: number;

  constructor(dice: Dice, task: number, { capabilities }: KnownCapabilities) {
    this.dice = dice;
    this.task = task;
    const agent = dice.one([
      0,
      0,
      0,
      1,
      1,
      TENANT_AGENT,
      capabilities?.earlierA2a ? A2A_03_AGENT : 0,
      ...Array(4).fill(FIRST_UNSHARED_AGENT + task),
    ]);
    const order = this.order();
    const isGated = order.taskClass !== 'read_only' && order.hasSharedCoordinator !== true;
    const conduct: Partial<Conduct> = {
      hasEffect: isGated && dice.chance(0.85),
      ...(agent === TENANT_AGENT ? { card: 'with a tenant' } : agent === A2A_03_AGENT ? { card: 'of A2A 0.3' } : {}),
      ...(agent >= FIRST_UNSHARED_AGENT && !isGated ? { card: 'with gRPC first' } : {}),
      ...(agent > FIRST_UNSHARED_AGENT && dice.chance(0.3) ? { card: dice.one(NEWER_CARDS) } : {}),
      ...(dice.chance(0.15) ? { onOrder: dice.one(['a cut connection', 'HTTP 502', 'half an answer'] as const) } : {}),
    };
    const isHidden = conduct.onOrder !== undefined && dice.chance(0.5);
    this.add({
      do: 'begin',
      task,
      agent,
      order,
      conduct: isHidden ? { ...conduct, onLook: 'TaskNotFoundError' } : conduct,
    });
    if (isHidden) this.next();
    if (this.end(isHidden))
      for (let left = dice.int(0, 3); left > 0; left--)
        this.answer(agent !== TENANT_AGENT && agent !== A2A_03_AGENT, agent > FIRST_UNSHARED_AGENT);
    if (dice.chance(0.6))
      this.behave({
        onQuestion: dice.one(['a receipt', 'a receipt', 'a declaration']),
        flaw: null,
        wrongCard: null,
        onCancel: 'canceled',
        isReachable: true,
      }).next();
    for (const last of ['write off', 'cancel'] as const) if (dice.chance(0.25)) this.add({ do: last, task }).next();
  }

  private order(): DelegationOrder {
    const { dice } = this;
    const kinds = [
      { taskClass: 'read_only' },
      { hasSharedCoordinator: true },
      { taskClass: dice.one(['payment', 'shipment', 'file_write', 'READ_ONLY', 'read_only_export']) },
    ];
    return {
      ...(dice.chance(0.3) ? dice.one(kinds) : {}),
      ...(dice.chance(0.3)
        ? { isTwin: true }
        : dice.chance(0.4)
          ? { budget: dice.one([0.01, 19.99, 2 ** 31, 2 ** 53 - 1]) }
          : {}),
      ...(dice.chance(0.2) ? { suffix: dice.one(SUFFIXES) } : dice.chance(0.2) ? { isLong: true } : {}),
    };
  }

  /** Ends the task in a random way, and returns whether questions may follow. `isHidden` means that the delegator cannot find the task yet. */
  private end(isHidden: boolean): boolean {
    const { dice, task } = this;
    if (dice.chance(0.2)) this.behave({ task: dice.one(['submitted', 'input_required', 'auth_required']) }).next();
    const way = dice.one(['cancel', 'cancel', 'cancel', 'cancel', 'fail', 'fail', 'complete', 'forget', 'run']);
    if (way === 'run') return false;
    if (way === 'complete' && !isHidden && dice.chance(0.5)) {
      this.add({ do: 'cancel during a look', task }).next();
      return true;
    }
    if (way === 'forget') this.behave({ onLook: 'TaskNotFoundError', onCancel: 'TaskNotFoundError' }).next();
    if (way === 'fail' || way === 'complete')
      this.behave({ task: way === 'fail' ? dice.one(['failed', 'rejected', 'canceled']) : 'completed' }).next();
    if ((way === 'fail' || way === 'complete') && dice.chance(0.6)) return way === 'fail';
    if (way === 'cancel' && dice.chance(0.55)) {
      const flaw = dice.chance(0.4) ? dice.one(FLAW_NAMES.filter((each) => each !== 'of more than 1 MiB')) : null;
      this.behave(dice.chance(0.1) ? { isReachable: false } : { onCancel: dice.one(ON_CANCEL), flaw });
    }
    this.add({ do: 'cancel', task });
    if (isHidden) this.behave({ onLook: 'the task', ...(dice.chance(0.5) ? { task: 'completed' } : {}) });
    this.next();
    if (way !== 'forget' && dice.chance(0.15))
      this.behave({ task: 'completed', onCancel: 'the task as it is' }).add({ do: 'cancel', task }).next();
    if (way !== 'forget' && dice.chance(0.8)) this.behave({ onCancel: 'canceled', isReachable: true });
    return true;
  }

  /** Draws the answers to some questions. An invalid card would stall the other tasks of a shared agent, so it is rare there. */
  private answer(hasCards: boolean, isOwn: boolean): void {
    const { dice, task } = this;
    const right = { flaw: null, wrongCard: null };
    const freeing = dice.one(['a receipt', 'a receipt', 'a declaration'] as const);
    const refusing = dice.one(['a refusal', 'a partial receipt', 'a receipt for its own part'] as const);
    if (hasCards && dice.chance(isOwn ? 0.65 : 0.1)) {
      const newer = dice.one(NEWER_CARDS);
      const ways: readonly (readonly Partial<Conduct>[])[] = [
        [{ onQuestion: freeing, wrongCard: dice.one(WRONG_CARDS) }],
        [{ onQuestion: freeing, wrongCard: dice.one(WRONG_CARDS) }],
        [{ onQuestion: 'not yet', card: dice.one(WRONG_CARDS) }],
        [
          {
            onQuestion: freeing,
            flaw: 'by the first key',
            wrongCard: dice.one([...WITHDRAWING, 'that cannot be fetched']),
            hasCache: dice.chance(0.4),
          },
        ],
        [
          { onQuestion: 'not yet', card: newer },
          { onQuestion: freeing, card: 'as at first' },
        ],
        [
          { onQuestion: freeing, card: 'without identity' },
          ...(dice.chance(0.7) ? [{ card: 'with the key revoked' } as const] : []),
        ],
        [{ onQuestion: 'not yet', card: 'without extension' }, {}],
        [{ onQuestion: freeing, card: newer }],
      ];
      for (const conduct of dice.one(ways)) this.behave({ ...right, ...conduct }).next();
      return;
    }
    const way = dice.one(['flaw', 'flaw', 'flaw', 'flaw', 'other', 'other', 'other', 'refusal', 'work', 'late']);
    if (way === 'flaw')
      this.behave({ ...right, onQuestion: dice.chance(0.2) ? refusing : freeing, flaw: dice.one(FLAW_NAMES) });
    if (way === 'other')
      this.behave({
        ...right,
        onQuestion: dice.one(ON_QUESTION.filter((each) => each !== 'nothing' && each !== 'an answer that stalls')),
      });
    if (way === 'refusal' || way === 'work')
      this.behave({ ...right, onQuestion: way === 'work' ? 'a new task' : refusing }).next();
    if (way === 'late')
      this.behave({ ...right, onQuestion: 'nothing' })
        .add(TICK)
        .add({ do: dice.one(['write off', 'write off', 'cancel']), task })
        .behave({ onQuestion: dice.one([refusing, freeing]) });
    this.next();
  }

  private behave(conduct: Partial<Conduct>): this {
    return this.add({ do: 'agent', task: this.task, conduct });
  }

  private add(step: GeneratedDelegatorStep): this {
    this.rounds.at(-1)?.push(step);
    return this;
  }

  private next(): void {
    this.rounds.push([]);
  }
}

function draw(dice: Dice, known: KnownCapabilities): DelegatorScenario {
  const hasClock = known.capabilities?.virtualClock === true;
  const count = dice.one([1, 1, 2, 2, 3, 3, 4, 6, 8, 30]);
  const scripts = Array.from({ length: count }, (_, index) => [
    ...Array.from({ length: dice.int(0, count > 8 ? 1 : 2) }, () => []),
    ...new TaskScript(dice, index + 1, known).rounds,
  ]);
  /** A restart is slow, so it goes where it meets many tasks. */
  const killRate = dice.chance(count / 8) ? 0.25 : 0;
  const isSlow = hasClock && dice.chance(0.3);
  const wait = (): GeneratedDelegatorStep => {
    if (!isSlow || dice.chance(0.5)) return TICK;
    if (count <= 2 && dice.chance(0.2)) return { do: 'wait', ms: dice.one([HOUR, DAY]), times: dice.magnitude(5, 120) };
    return { do: 'wait', ms: dice.chance(0.3) ? dice.magnitude(1, DAY) : dice.magnitude(DAY, 400 * DAY), times: 1 };
  };
  const steps = Array.from({ length: Math.max(...scripts.map(({ length }) => length)) }, (_, round) => {
    const waiting = wait();
    /** A kill is likely after a long wait, since a delegator may wrongly drop old records when it starts. */
    const isOld = waiting.do === 'wait' && waiting.ms > 7 * DAY;
    return [
      ...dice.shuffled(scripts).flatMap((script) => script[round] ?? []),
      ...(dice.chance(killRate / 3) ? [KILL] : []),
      waiting,
      ...(dice.chance(isOld ? 0.25 : killRate) ? [KILL] : []),
    ];
  }).flat();
  const isDistrusted = killRate > 0 && dice.chance(0.15);
  return { steps: isDistrusted ? [...steps, { do: 'distrust' }, KILL] : steps };
}

const begin = (conduct: Partial<Conduct>): GeneratedDelegatorStep => ({
  do: 'begin',
  task: 1,
  agent: 0,
  conduct,
  order: {},
});
const CANCEL: GeneratedDelegatorStep = { do: 'cancel', task: 1 };
const MOMENT: GeneratedDelegatorStep = { do: 'wait', ms: 1_000, times: 1 };
const DISTRUST: GeneratedDelegatorStep = { do: 'distrust for a while' };
const then = (conduct: Partial<Conduct>): GeneratedDelegatorStep => ({ do: 'agent', task: 1, conduct });

const BASES: readonly (readonly GeneratedDelegatorStep[])[] = [
  [begin({ onQuestion: 'a receipt' }), CANCEL],
  [begin({ onQuestion: 'not yet' }), then({ task: 'failed' }), TICK],
  [begin({ onQuestion: 'a refusal' }), CANCEL, TICK, then({ onQuestion: 'a receipt' }), TICK],
  [begin({ onCancel: 'canceled, with a receipt' }), CANCEL],
  [begin({ onQuestion: 'not yet' }), CANCEL, MOMENT, DISTRUST, then({ onQuestion: 'a receipt' }), TICK],
  [begin({}), then({ task: 'completed' }), TICK, CANCEL],
];

const tasksIn = ({ steps }: DelegatorScenario): readonly number[] =>
  steps.flatMap((step) => (step.do === 'begin' ? [step.task] : []));

function smaller(scenario: DelegatorScenario): readonly DelegatorScenario[] {
  const { steps } = scenario;
  const tasks = tasksIn(scenario);
  const only = (kept: readonly number[]) => ({
    steps: steps.filter((step) => !('task' in step) || kept.includes(step.task)),
  });
  const half = Math.ceil(tasks.length / 2);
  const fewer =
    tasks.length < 2
      ? []
      : [tasks.slice(0, half), tasks.slice(half), ...tasks.map((one) => tasks.filter((each) => each !== one))];
  const plain = steps.flatMap((step, index) =>
    step.do === 'begin' && Object.keys(step.order).length > 0
      ? [{ steps: steps.with(index, { ...step, order: {} }) }]
      : [],
  );
  const shorter = steps.flatMap((step, index) => (step.do === 'begin' ? [] : [{ steps: steps.toSpliced(index, 1) }]));
  return [...fewer.map(only), ...shorter.reverse(), ...plain];
}

export const GENERATOR: ScheduleGenerator<DelegatorScenario, DelegatorCase, KnownCapabilities> = {
  scenario: scenarioSchema,
  faults: FAULTS,
  defaultRuns: (_known, hasVirtualClock) => (hasVirtualClock ? 96 : 24),
  baseScenarios: () => BASES.map((steps) => ({ steps: [...steps] })),
  draw,
  smaller,
  caseOf(scenario, injector) {
    const { length } = tasksIn(scenario);
    return {
      id: 'generated',
      title: `${length === 1 ? 'One task goes' : `${length} tasks go`} through ${scenario.steps.length} steps, and then the agents answer rightly.`,
      clauses: [],
      hint: 'see "What is right" in docs/extras/a2a/delegator-contract.md',
      steps: [],
      drawn: { steps: scenario.steps, injector },
    };
  },
};
