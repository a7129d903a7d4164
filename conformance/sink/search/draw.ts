/** Draws scenarios: each composite gets a life, the lives are interleaved, and other events fall between their steps. */
import type { Dice } from '../../harness/search/dice.ts';
import { WRONG_HANDLES } from '../cases/wrong-handles.ts';
import { type Names, SIBLINGS, TWINS } from './confusable-names.ts';
import {
  type Composite,
  EVENTS,
  MAX_ADVANCE_MS,
  METHODS,
  type Message,
  type Scenario,
  type ScenarioStep,
} from './scenario.ts';

const DAY_MS = 24 * 3_600_000;
const VALUES = ['COMMIT', 'ABORT'] as const;

function drawTwins(dice: Dice): readonly Names[] {
  const pairs = dice.one(TWINS);
  return pairs.length === 1 ? pairs.flat() : dice.one(pairs);
}

function drawComposites(dice: Dice): readonly Composite[] {
  const count = dice.weighted([1, 2, 3, 5, 30], (each) => (each === 30 ? 0.12 : 1));
  const twins = count > 1 && dice.chance(0.35) ? drawTwins(dice) : [];
  const areEqual = dice.chance(0.15);
  const handleIds = dice.chance(0.35) ? dice.one(['long', 'punctuated'] as const) : undefined;
  let next = 0;
  return Array.from({ length: count }, (_, index): Composite => {
    const size = twins[index] === undefined ? dice.one([1, 1, 1, 2, 3]) : 1;
    const long = () => dice.one([dice.magnitude(3_600_000, 120 * DAY_MS), 2 ** dice.int(31, 32) + dice.int(1, 5_000)]);
    const ttlMs = dice.chance(0.15) ? long() : dice.magnitude(1_000, 60_000);
    return {
      children: Array.from({ length: size }, () => next++),
      ttlMs,
      ...(twins[index] ?? (size > 1 && dice.chance(0.3) ? { childIds: dice.one(SIBLINGS).slice(0, size) } : {})),
      ...(handleIds && { handleIds }),
      acts: areEqual ? 'equal' : dice.int(0, 99),
    };
  });
}

const drawMessage = (dice: Dice, child: number): Message =>
  dice.chance(0.45) ? { do: 'prepare', child } : { do: 'tell', child, value: dice.one(VALUES) };

function drawOutage(dice: Dice): ScenarioStep {
  const of = dice.one<readonly (typeof METHODS)[number][]>([
    ['log.read', 'log.cas'],
    ['log.read', 'log.cas'],
    ['log.cas'],
    ['world.post'],
    ['world.post'],
    ['world.post', 'world.lookup'],
    ['world.release'],
    ['world.reserve', 'world.release'],
    ['log.read', 'world.release'],
    METHODS,
  ]);
  return { do: 'outage', of: [...of], how: dice.one(['unreachable', 'request lost', 'reply lost']) };
}

function drawStop(dice: Dice): ScenarioStep {
  const forMs = dice.one([0, 0, dice.magnitude(1, 60_000), dice.magnitude(3_600_000, 90 * DAY_MS), 2 * DAY_MS]);
  return { do: 'stop', how: dice.chance(0.15) ? 'shutdown' : 'kill', forMs };
}

/** An *aside* is a step that may come at any point of a life. `time` multiplies the weights of the steps that let time pass. */
function drawAside(dice: Dice, child: number, time = 1): ScenarioStep {
  const steps: readonly (readonly [weight: number, () => ScenarioStep])[] = [
    [5, () => drawMessage(dice, child)],
    [
      4 * time,
      () => ({ do: 'advance', ms: dice.one([dice.magnitude(1, MAX_ADVANCE_MS), dice.int(1_000, MAX_ADVANCE_MS)]) }),
    ],
    [3 * time, () => drawStop(dice)],
    [2 * time, () => ({ do: 'to its timer', child, beforeMs: dice.one([0, 0, 1, 300]) })],
    [1.5, () => ({ do: 'event', child, type: dice.one(EVENTS) })],
    [1, () => ({ do: 'second handle', child })],
    [1, () => ({ do: 'stage another act', child })],
    [1, () => ({ do: 'revoke', child })],
    [1, () => ({ do: 'tell of another list', child, value: dice.one(VALUES) })],
    [1, () => ({ do: 'ask for its effects' })],
    [0.7, () => ({ do: 'store down', during: drawMessage(dice, child) })],
  ];
  return dice.weighted(steps, ([weight]) => weight)[1]();
}

/** The steps of one composite, in their order. */
function drawLife(dice: Dice, { children }: Composite, all: readonly number[]): ScenarioStep[] {
  const [first = 0] = children;
  const value = dice.one(['COMMIT', 'COMMIT', 'ABORT'] as const);
  const overlapped = (message: Message, at: readonly (typeof METHODS)[number][]): ScenarioStep => {
    if (!dice.chance(0.12)) return message;
    const other = () =>
      dice.chance(0.25)
        ? ({ do: 'decide', child: first, value: dice.one(VALUES) } as const)
        : drawMessage(dice, dice.one(dice.chance(0.6) ? children : all));
    return { do: 'overlap', first: message, at: dice.one(at), others: Array.from({ length: dice.int(1, 3) }, other) };
  };
  const prepares = children.flatMap((child): ScenarioStep[] => [
    ...(dice.chance(0.3) ? [{ do: 'wrong handle', child, wrong: dice.one(WRONG_HANDLES).id } as const] : []),
    ...(dice.chance(0.1) ? [{ do: 'refused handle', child } as const] : []),
    ...(all.length > 1 && dice.chance(0.2) ? [{ do: 'foreign handle', child, to: dice.one(all) } as const] : []),
    ...(dice.chance(0.12)
      ? [
          dice.one<ScenarioStep>([
            { do: 'store down', during: { do: 'prepare', child } },
            { do: 'revoke', child },
            { do: 'prepare and meanwhile', child, what: 'revoke' },
            { do: 'prepare and meanwhile', child, what: 'stage another act' },
          ]),
        ]
      : []),
    overlapped({ do: 'prepare', child }, ['world.reserve', 'log.read']),
    ...(dice.chance(0.3) ? [{ do: 'prepare', child } as const] : []),
  ]);
  const decision: ScenarioStep[] = dice.chance(0.75) ? [{ do: 'decide', child: first, value }] : [];
  const tells = children
    .filter(() => dice.chance(0.75))
    .map((child) =>
      overlapped({ do: 'tell', child, value: dice.chance(0.85) ? value : dice.one(VALUES) }, [
        'log.read',
        value === 'COMMIT' ? 'world.post' : 'world.release',
      ]),
    );
  // A late prepare: the decision and its messages come first.
  if (children.length === 1 && dice.chance(0.08)) {
    const between = dice.one<readonly ScenarioStep[]>([[], [{ do: 'log away' }], [drawStop(dice), { do: 'log away' }]]);
    return [{ do: 'decide', child: first, value, early: true }, ...tells, ...between, ...prepares, { do: 'log back' }];
  }
  /** The child is kept in HOLD or POSTING, or owes its release, while it is asked and told all kinds of things. */
  const stuck = (...cause: readonly ScenarioStep[]): readonly ScenarioStep[] => [
    drawOutage(dice),
    ...cause,
    ...Array.from({ length: dice.int(2, 5) }, () => drawAside(dice, dice.one(children), 0.5)),
    { do: 'outage ends' },
  ];
  const timer = { do: 'to its timer', child: first, beforeMs: 0 } as const;
  const end = all.length > 10 || dice.chance(0.6) ? tells : stuck(...(dice.chance(0.5) ? tells : [timer]));
  const life = [...prepares, ...decision, ...end];
  /** Now and then a message overtakes the prepare. */
  return dice.chance(0.12) ? dice.shuffled(life) : life;
}

export function drawScenario(dice: Dice): Scenario {
  const composites = drawComposites(dice);
  const all = composites.flatMap(({ children }) => children);
  const lives = composites.map((composite) => drawLife(dice, composite, all));
  const isMany = composites.length > 10;
  const asides = isMany ? 0.04 : dice.one([0.1, 0.3, 0.5]);
  const steps: ScenarioStep[] = [];
  const begun: number[] = [];
  const aside = () =>
    steps.push(drawAside(dice, dice.one(begun.length > 0 && dice.chance(0.8) ? begun.slice(-3) : all)));
  for (let open = lives; open.length > 0; open = open.filter(({ length }) => length > 0)) {
    /** The longest life goes on first, so that all composites are open at once. */
    const life = isMany ? dice.weighted(open, ({ length }) => length ** 4) : dice.one(open);
    const step = life.shift() as ScenarioStep;
    steps.push(step);
    if ('child' in step) begun.push(step.child);
    while (dice.chance(asides)) aside();
  }
  // An outage begins at a random step, and lasts through a few more asides.
  if (dice.chance(0.55)) {
    steps.splice(dice.int(0, steps.length), 0, drawOutage(dice));
    for (let count = dice.int(1, 5); count > 0; count--) aside();
    if (dice.chance(0.4)) steps.push({ do: 'outage ends' });
  }
  for (let count = dice.int(0, 3); count > 0; count--) aside();
  if (!isMany && dice.chance(0.2))
    steps.push(dice.one<ScenarioStep>([{ do: 'post without the log' }, { do: 'post beside', child: dice.one(all) }]));
  // Most scenarios go on after all children have ended, to see whether the sink remembers those ends.
  if (dice.chance(0.3)) return { composites, steps };
  steps.push({ do: 'settle' }, ...Array.from({ length: dice.one([0, 1, 1, 2]) }, () => drawStop(dice)));
  for (const child of dice.shuffled(all).slice(0, 4))
    steps.push(drawMessage(dice, child), dice.chance(0.5) ? drawAside(dice, child) : drawMessage(dice, child));
  return { composites, steps };
}
