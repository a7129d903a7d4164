/**
 * Draws random workflow documents for the search: the graph of their steps, the traits of their services, and their times. `dice` is the seeded
 * source of choices, so changing the order of the draws changes what a seed means.
 */
import type { Dice } from '../../../conformance/harness/search/dice.ts';
import { A_YEAR_MS, type ContractStep, transitiveDependencies, type Workflow } from './contract/workflow.ts';
import { ARBITRARY_WORKFLOW_NAME, step, workflow } from './workflows.ts';

/** What an orchestrator can run, and so what may be drawn for it. */
export interface TargetAbilities {
  /** The only workflows that it runs, or undefined if it interprets any document. */
  readonly workflows: readonly Workflow[] | undefined;
  /** True for the user's own workflow, whose services must stay as its document says. */
  readonly isUsersWorkflow: boolean;
  readonly hasVirtualClock: boolean;
  readonly hasJournal: boolean;
  readonly hasDecisions: boolean;
}

export const DAY_MS = 86_400_000;
const NAMES = ['pay', 'pay-2', 'book', 'Book', 'ship', 'step-1', 'step-10', 'step-2', 'tax.eu', 'undo', 'mail', '7'];
/** These names must be percent-encoded in a path. */
const ODD_NAMES = ['gift card', 'seat#2', '5%?'];

/** Draws a graph: for each step, the indexes of the steps that it builds on. */
function shapeOf(dice: Dice): readonly (readonly number[])[] {
  const chain = (length: number) => Array.from({ length }, (_, place) => (place === 0 ? [] : [place - 1]));
  const random = Array.from({ length: dice.int(4, 7) }, (_, place) =>
    Array.from({ length: place }, (__, before) => before).filter(() => dice.chance(0.35)),
  );
  const [diamond, lopsided] = [
    [[], [0], [0], [1, 2]],
    [[], [0], [1], [0], [2, 3], [4]],
  ];
  return dice.one([
    chain(2),
    chain(3),
    chain(4),
    chain(12),
    diamond,
    [...diamond, [3]],
    lopsided,
    [[], [], [], [0, 1, 2]],
    random,
  ]);
}

/** Draws one of the workflows that the target runs, or else makes a new one of this shape. */
export function drawWorkflow(dice: Dice, { workflows }: TargetAbilities, shape = shapeOf(dice)): Workflow {
  if (workflows !== undefined) return dice.one(workflows);
  const names = dice.shuffled([...NAMES, ...ODD_NAMES]);
  const services = dice.one([1, 2, NAMES.length]);
  const steps = shape.map((after, place): ContractStep => {
    const before = after.map((each) => names[each] ?? '');
    const made = step(names[place] ?? '', `service-${place % services}`, before, dice.chance(0.04) ? null : 'refund');
    const plain = { ...made, forward: { ...Object(made.forward), operation: 'charge' } };
    if (place === 0 || !dice.chance(0.25)) return plain;
    const { compensation: _, ...without } = plain;
    return dice.chance(0.6) ? { ...plain, when: dice.one(['insured', 'express']) } : { ...without, class: 'read-only' };
  });
  return workflow(ARBITRARY_WORKFLOW_NAME, dice.chance(0.5) ? dice.shuffled(steps) : steps);
}

/**
 * Draws a workflow's times and the traits of its services. `backoffMs` is the pause between tries, and `withAdded` allows services that forget keys. In
 * real time only short times are waited for; long ones show what overflows.
 */
export function withRandomTimesAndTraits(
  dice: Dice,
  document: Workflow,
  target: TargetAbilities,
  backoffMs: number,
  withAdded: boolean,
): Workflow {
  const long = () => dice.one([60_000, 60_000, 8 * DAY_MS, 30 * DAY_MS, 90 * DAY_MS, A_YEAR_MS]);
  const shortMs = (most: number) => Math.min(A_YEAR_MS, backoffMs * dice.magnitude(2, most));
  const ampleMs = () => Math.max(long(), Math.min(A_YEAR_MS, backoffMs * 2_000));
  const traits = new Map<string, ContractStep['provider']>();
  const steps = document.steps.map((each): ContractStep => {
    if (target.isUsersWorkflow)
      return target.hasVirtualClock
        ? each
        : { ...each, retries: { ...each.retries, backoff_ms: Math.min(backoffMs, each.retries.backoff_ms) } };
    const forgets = withAdded &&
      dice.chance(0.25) && { forgets_keys_after_ms: target.hasVirtualClock ? shortMs(6) : 150 };
    const provider = traits.get(each.provider.name) ?? {
      ...each.provider,
      remembers_keys: dice.chance(0.6),
      status: dice.one(['final', 'final', 'final', 'final', 'provisional', 'provisional', 'none'] as const),
      ...forgets,
    };
    traits.set(provider.name, provider);
    const window = dice.chance(0.1) ? (target.hasVirtualClock ? shortMs(8) : 250) : ampleMs();
    const isHold = each.compensation !== undefined && provider.status !== 'none' && dice.chance(0.12);
    return {
      ...each,
      ...(isHold && { class: 'tentative' }),
      ...(each.compensation && { compensation: { ...each.compensation, deadline_ms: window } }),
      provider,
      retries: { attempts: dice.one([1, 2, 2, 3, 3, 3, 5]), backoff_ms: backoffMs },
    };
  });
  if (target.isUsersWorkflow) return { ...document, steps };
  const deadline_ms = target.hasVirtualClock
    ? dice.chance(0.2)
      ? shortMs(30)
      : ampleMs()
    : dice.chance(0.04)
      ? 1_500
      : long();
  return { ...document, deadline_ms, steps };
}

/** Returns the step that builds on the most others. */
export const deepestStepOf = (document: Workflow): ContractStep =>
  document.steps.reduce((one, other) =>
    transitiveDependencies(document, other).length > transitiveDependencies(document, one).length ? other : one,
  );

/** Returns the input with which no step is skipped. */
export const inputSkippingNoStep = ({ steps }: Workflow): Record<string, true> =>
  Object.fromEntries(steps.flatMap(({ when }) => (when === undefined ? [] : [[when, true]])));
