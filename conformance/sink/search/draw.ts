/**
 * Draws a random scenario for `generator.ts`. Each composite gets a *lifecycle*: its steps in order, usually prepares, a decision, and commits or
 * aborts (the step `tell`). The lifecycles are interleaved, and unrelated *extra steps*, such as a kill, fall between their steps. `stepText` in
 * `scenario.ts` says what each step does.
 *
 * The probabilities only make each kind of step common enough, and no check depends on them. A change of one, or of the order of the draws, changes
 * the scenario that a seed gives. `dice` is the seeded random source: `dice.one` picks from a list, and `dice.magnitude` draws on a logarithmic
 * scale.
 *
 * `to its timer` lets time pass until a child's timer is due or nearly so, and `store down` sends a request while the consume store is down.
 * `tell of another list` names another digest of the composite. `post without the log` and `post beside` check that pending posts are made while the log is
 * unreachable, or while one composite's posts are refused.
 */
import type { Dice } from '../../harness/search/dice.ts';
import { WRONG_HANDLES } from '../cases/wrong-handles.ts';
import { CONFUSABLE_COMPOSITES, CONFUSABLE_SIBLINGS, type CompositeNames } from './confusable-names.ts';
import {
  type Composite,
  type CoordinatorRequest,
  MAX_ADVANCE_MS,
  OUTGOING_METHODS,
  type ScenarioStep,
  type SinkScenario,
  WEBHOOK_EVENT_TYPES,
} from './scenario.ts';

const DAY_MS = 24 * 3_600_000;
const VALUES = ['COMMIT', 'ABORT'] as const;

/** A scenario with more children than this has no child that gets stuck in an outage of its own. */
const MAX_CHILDREN_FOR_STUCK = 10;
/** A scenario with more composites than this tests scale: most composites are open at once, and there are few extra steps. */
const MAX_COMPOSITES_OF_SMALL_SCENARIO = 10;

type Method = (typeof OUTGOING_METHODS)[number];

/** Draws the names of two composites that a sink may confuse. `CONFUSABLE_COMPOSITES` has a list of such pairs for each kind of confusion. */
function drawTwins(dice: Dice): readonly CompositeNames[] {
  const pairs = dice.one(CONFUSABLE_COMPOSITES);
  // A kind with a single pair uses up no draw.
  return pairs.length === 1 ? pairs.flat() : dice.one(pairs);
}

/** Draws hours to months, or slightly more ms than fit into a signed or an unsigned integer of 32 bits. */
const drawLongTtl = (dice: Dice): number =>
  dice.one([dice.magnitude(3_600_000, 120 * DAY_MS), 2 ** dice.int(31, 32) + dice.int(1, 5_000)]);

function drawComposites(dice: Dice): readonly Composite[] {
  const count = dice.weighted([1, 2, 3, 5, 30], (each) => (each === 30 ? 0.12 : 1));
  const twins = count > 1 && dice.chance(0.35) ? drawTwins(dice) : [];
  const areEqual = dice.chance(0.15);
  const handleIds = dice.chance(0.35) ? dice.one(['long', 'punctuated'] as const) : undefined;
  let next = 0;
  return Array.from({ length: count }, (_, index): Composite => {
    const size = twins[index] === undefined ? dice.one([1, 1, 1, 2, 3]) : 1;
    const ttlMs = dice.chance(0.15) ? drawLongTtl(dice) : dice.magnitude(1_000, 60_000);
    return {
      children: Array.from({ length: size }, () => next++),
      ttlMs,
      ...(twins[index] ??
        (size > 1 && dice.chance(0.3) ? { childIds: dice.one(CONFUSABLE_SIBLINGS).slice(0, size) } : {})),
      ...(handleIds && { handleIds }),
      acts: areEqual ? 'equal' : dice.int(0, 99),
    };
  });
}

const drawMessage = (dice: Dice, child: number): CoordinatorRequest =>
  dice.chance(0.45) ? { do: 'prepare', child } : { do: 'tell', child, value: dice.one(VALUES) };

function drawOutage(dice: Dice): ScenarioStep {
  const of = dice.one<readonly Method[]>([
    ['log.read', 'log.cas'],
    ['log.read', 'log.cas'],
    ['log.cas'],
    ['world.post'],
    ['world.post'],
    ['world.post', 'world.lookup'],
    ['world.release'],
    ['world.reserve', 'world.release'],
    ['log.read', 'world.release'],
    OUTGOING_METHODS,
  ]);
  return { do: 'outage', of: [...of], how: dice.one(['unreachable', 'request lost', 'reply lost']) };
}

function drawStop(dice: Dice): ScenarioStep {
  const forMs = dice.one([0, 0, dice.magnitude(1, 60_000), dice.magnitude(3_600_000, 90 * DAY_MS), 2 * DAY_MS]);
  return { do: 'stop', how: dice.chance(0.15) ? 'shutdown' : 'kill', forMs };
}

/** Draws a step that may come at any point of a lifecycle. `timeWeight` multiplies the weights of the steps that let time pass. */
function drawExtraStep(dice: Dice, child: number, timeWeight = 1): ScenarioStep {
  const steps: readonly (readonly [weight: number, () => ScenarioStep])[] = [
    [5, () => drawMessage(dice, child)],
    [
      4 * timeWeight,
      () => ({ do: 'advance', ms: dice.one([dice.magnitude(1, MAX_ADVANCE_MS), dice.int(1_000, MAX_ADVANCE_MS)]) }),
    ],
    [3 * timeWeight, () => drawStop(dice)],
    [2 * timeWeight, () => ({ do: 'to its timer', child, beforeMs: dice.one([0, 0, 1, 300]) })],
    [1.5, () => ({ do: 'event', child, type: dice.one(WEBHOOK_EVENT_TYPES) })],
    [1, () => ({ do: 'second handle', child })],
    [1, () => ({ do: 'stage another act', child })],
    [1, () => ({ do: 'revoke', child })],
    [1, () => ({ do: 'tell of another list', child, value: dice.one(VALUES) })],
    [1, () => ({ do: 'ask for its effects' })],
    [0.7, () => ({ do: 'store down', during: drawMessage(dice, child) })],
  ];
  return dice.weighted(steps, ([weight]) => weight)[1]();
}

/** What the parts of one lifecycle share. Children are given by their numbers in the scenario. */
interface Lifecycle {
  readonly children: readonly number[];
  /** The child that names the composite in a step. */
  readonly first: number;
  readonly allChildren: readonly number[];
  /** What the coordinator means to decide. */
  readonly value: (typeof VALUES)[number];
}

/** Mostly returns the message alone. Sometimes other steps overtake the message, while the sink waits at a call of one of the methods `at`. */
function drawOverlap(
  dice: Dice,
  lifecycle: Lifecycle,
  message: CoordinatorRequest,
  at: readonly Method[],
): ScenarioStep {
  if (!dice.chance(0.12)) return message;
  const drawOther = () =>
    dice.chance(0.25)
      ? ({ do: 'decide', child: lifecycle.first, value: dice.one(VALUES) } as const)
      : drawMessage(dice, dice.one(dice.chance(0.6) ? lifecycle.children : lifecycle.allChildren));
  return { do: 'overlap', first: message, at: dice.one(at), others: Array.from({ length: dice.int(1, 3) }, drawOther) };
}

/** Draws a child's prepare, perhaps after attempts that must not use up its handle or that disturb it, and perhaps with a duplicate. */
function drawPrepares(dice: Dice, lifecycle: Lifecycle, child: number): ScenarioStep[] {
  const { allChildren } = lifecycle;
  const steps: ScenarioStep[] = [];
  if (dice.chance(0.3)) steps.push({ do: 'wrong handle', child, wrong: dice.one(WRONG_HANDLES).id });
  if (dice.chance(0.1)) steps.push({ do: 'refused handle', child });
  if (allChildren.length > 1 && dice.chance(0.2))
    steps.push({ do: 'foreign handle', child, to: dice.one(allChildren) });
  if (dice.chance(0.12))
    steps.push(
      dice.one<ScenarioStep>([
        { do: 'store down', during: { do: 'prepare', child } },
        { do: 'revoke', child },
        { do: 'prepare and meanwhile', child, what: 'revoke' },
        { do: 'prepare and meanwhile', child, what: 'stage another act' },
      ]),
    );
  steps.push(drawOverlap(dice, lifecycle, { do: 'prepare', child }, ['world.reserve', 'log.read']));
  if (dice.chance(0.3)) steps.push({ do: 'prepare', child });
  return steps;
}

/** Draws the commit and abort messages. Most children get one, and most of the messages agree with the decision. */
function drawDecisionMessages(dice: Dice, lifecycle: Lifecycle): ScenarioStep[] {
  const calls: readonly Method[] = ['log.read', lifecycle.value === 'COMMIT' ? 'world.post' : 'world.release'];
  const recipients = lifecycle.children.filter(() => dice.chance(0.75));
  return recipients.map((child) => {
    const value = dice.chance(0.85) ? lifecycle.value : dice.one(VALUES);
    return drawOverlap(dice, lifecycle, { do: 'tell', child, value }, calls);
  });
}

/** The decision and its messages come before the prepare, and the log may be unreachable by then. */
function drawLatePrepare(
  dice: Dice,
  { first, value }: Lifecycle,
  prepares: readonly ScenarioStep[],
  decisionMessages: readonly ScenarioStep[],
): ScenarioStep[] {
  const between = dice.one<readonly ScenarioStep[]>([[], [{ do: 'log away' }], [drawStop(dice), { do: 'log away' }]]);
  return [
    { do: 'decide', child: first, value, early: true },
    ...decisionMessages,
    ...between,
    ...prepares,
    { do: 'log back' },
  ];
}

/** The messages or the timer come during an outage. That keeps a child in HOLD or POSTING, or its release pending, through a few extra steps. */
function drawStuckEnd(
  dice: Dice,
  { children, first }: Lifecycle,
  decisionMessages: readonly ScenarioStep[],
): ScenarioStep[] {
  const cause: readonly ScenarioStep[] = dice.chance(0.5)
    ? decisionMessages
    : [{ do: 'to its timer', child: first, beforeMs: 0 }];
  const outage = drawOutage(dice);
  const extraSteps = Array.from({ length: dice.int(2, 5) }, () => drawExtraStep(dice, dice.one(children), 0.5));
  return [outage, ...cause, ...extraSteps, { do: 'outage ends' }];
}

/** Draws the steps of one composite, in their order. */
function drawLifecycle(dice: Dice, { children }: Composite, allChildren: readonly number[]): ScenarioStep[] {
  const [first = 0] = children;
  const lifecycle: Lifecycle = {
    children,
    first,
    allChildren,
    value: dice.one(['COMMIT', 'COMMIT', 'ABORT'] as const),
  };
  const prepares = children.flatMap((child) => drawPrepares(dice, lifecycle, child));
  const decision: ScenarioStep[] = dice.chance(0.75) ? [{ do: 'decide', child: first, value: lifecycle.value }] : [];
  const decisionMessages = drawDecisionMessages(dice, lifecycle);
  if (children.length === 1 && dice.chance(0.08)) return drawLatePrepare(dice, lifecycle, prepares, decisionMessages);
  const endsSmoothly = allChildren.length > MAX_CHILDREN_FOR_STUCK || dice.chance(0.6);
  const steps = [
    ...prepares,
    ...decision,
    ...(endsSmoothly ? decisionMessages : drawStuckEnd(dice, lifecycle, decisionMessages)),
  ];
  /** Now and then a message overtakes the prepare. */
  return dice.chance(0.12) ? dice.shuffled(steps) : steps;
}

export function drawScenario(dice: Dice): SinkScenario {
  const composites = drawComposites(dice);
  const all = composites.flatMap(({ children }) => children);
  const lifecycles = composites.map((composite) => drawLifecycle(dice, composite, all));
  const isMany = composites.length > MAX_COMPOSITES_OF_SMALL_SCENARIO;
  const extraStepChance = isMany ? 0.04 : dice.one([0.1, 0.3, 0.5]);
  const steps: ScenarioStep[] = [];
  const begunChildren: number[] = [];
  const addExtraStep = () =>
    steps.push(
      drawExtraStep(dice, dice.one(begunChildren.length > 0 && dice.chance(0.8) ? begunChildren.slice(-3) : all)),
    );
  for (let open = lifecycles; open.length > 0; open = open.filter(({ length }) => length > 0)) {
    // Among many lifecycles, one with more steps left is far likelier to go on, so that most composites are open at once.
    const lifecycle = isMany ? dice.weighted(open, ({ length }) => length ** 4) : dice.one(open);
    const step = lifecycle.shift() as ScenarioStep;
    steps.push(step);
    if ('child' in step) begunChildren.push(step.child);
    while (dice.chance(extraStepChance)) addExtraStep();
  }
  // An outage begins at a random step, and lasts through a few more extra steps.
  if (dice.chance(0.55)) {
    steps.splice(dice.int(0, steps.length), 0, drawOutage(dice));
    for (let count = dice.int(1, 5); count > 0; count--) addExtraStep();
    if (dice.chance(0.4)) steps.push({ do: 'outage ends' });
  }
  for (let count = dice.int(0, 3); count > 0; count--) addExtraStep();
  if (!isMany && dice.chance(0.2))
    steps.push(dice.one<ScenarioStep>([{ do: 'post without the log' }, { do: 'post beside', child: dice.one(all) }]));
  // Most scenarios go on after all children have ended, to see whether the sink remembers those ends.
  if (dice.chance(0.3)) return { composites, steps };
  steps.push({ do: 'settle' }, ...Array.from({ length: dice.one([0, 1, 1, 2]) }, () => drawStop(dice)));
  for (const child of dice.shuffled(all).slice(0, 4))
    steps.push(drawMessage(dice, child), dice.chance(0.5) ? drawExtraStep(dice, child) : drawMessage(dice, child));
  return { composites, steps };
}
