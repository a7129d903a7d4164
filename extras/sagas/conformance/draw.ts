/**
 * Draws random scenarios for the search, with unusual ids and inputs, many sagas at once, and actions after their ends. `dice` is the seeded source
 * of choices, so changing the order of the draws changes what a seed means. `scenario.ts` describes each field, and `combined-faults.ts` draws the other kind
 * of scenario.
 *
 * Among the faults of `faults.ts`, `error-before` is a 503 without an effect; `down` is a 503 at every try; `pending` accepts an inverse and carries it
 * out later; `late` breaks the connection, and the request takes effect later; `kill-before` kills the orchestrator at a call that has no effect.
 */
import type { Dice } from '../../../conformance/harness/search/dice.ts';
import { A_YEAR_MS, transitiveDependencies, type Workflow } from './contract/workflow.ts';
import type { PlannedCallFault, SagaFaultName } from './faults.ts';
import { type FinalAction, MAX_OPEN_SAGAS, type SagaCaseScenario, type SagaPlan } from './scenario.ts';
import {
  DAY_MS,
  deepestStepOf,
  drawWorkflow,
  inputSkippingNoStep,
  type TargetAbilities,
  withRandomTimesAndTraits,
} from './shapes.ts';

/** A careless orchestrator takes the ids of a group for equal, if it reads them as numbers or paths, ignores case, or strips punctuation. */
const IDS = [
  ['1', '01', '1.0', '10'],
  ['a/b', 'A/B', 'a%2Fb', 'a/./b'],
  ['a/b/c', 'a_b_c', 'a b c', 'a:b:c'],
  ['a-b', 'ab', 'a.b', 'a+b'],
  ['../a', `"a'\\`, 'a?b#c', 'a,b|c'],
];
const AMOUNTS = ['19.90', '0', '0.10', '9007199254740993', '1e3', 0, 0.1, 2 ** 40];

/** Draws a fault or two that keep a saga open for a while, or leave it something to remember. */
function drawDelayingFaults(dice: Dice, { steps }: Workflow, isUndone: boolean): PlannedCallFault[] {
  const { step: name, provider } = dice.one(steps);
  const verb = isUndone && dice.chance(0.5) ? 'undo' : 'do';
  const faults: SagaFaultName[] = ['error-before', 'error-before', 'reply-lost', 'late', 'down'];
  if (verb === 'undo' && provider.status !== 'none') faults.push('pending', 'pending', 'pending', 'refused');
  const first = { at: `${verb} ${name}#1`, fault: dice.one(faults) };
  const next = {
    at: `${dice.one([verb, 'read'])} ${name}#2`,
    fault: dice.one(['error-before', 'kill-before'] as const),
  };
  return dice.chance(0.15) ? [first, next] : [first];
}

function planOf(dice: Dice, document: Workflow, place: number, count: number, isGiven: boolean): SagaPlan {
  const { steps } = document;
  const deepest = deepestStepOf(document);
  const refuses = dice.chance(0.6) ? (dice.chance(0.7) ? deepest : dice.one(steps)).step : undefined;
  const hold = steps.find((each) => each.class === 'tentative' && each.provider.status !== 'none');
  const expires =
    hold !== undefined && transitiveDependencies(document, deepest).includes(hold.step) && dice.chance(0.6);
  const input = {
    amount: dice.one(AMOUNTS),
    note: 'für 5 €',
    insured: dice.chance(0.5),
    express: dice.one([true, true, true, false, null, 1, 'true']),
    ...Object.fromEntries(
      Object.keys(isGiven ? inputSkippingNoStep(document) : {}).map((name) => [name, dice.chance(0.7)]),
    ),
  };
  return {
    name: `s${place + 1}`,
    input,
    ...(expires ? { expires: { hold: hold.step, at: deepest.step } } : refuses !== undefined && { refuses }),
    ...(count > 1 && dice.chance(0.6) && { businessKey: 'order-1' }),
    ...(dice.chance(count > 3 ? 0.9 : 0.4) && { faults: drawDelayingFaults(dice, document, refuses !== undefined) }),
  };
}

/** Draws what happens after the sagas have ended: perhaps a bounce or an owner's decision, and then kills, waits and repeated starts. */
export function drawFinalActions(dice: Dice, { hasDecisions }: TargetAbilities, mayDecide: boolean): FinalAction[] {
  const reopenings: FinalAction[] = ['bounce'];
  if (hasDecisions && mayDecide) reopenings.push('accept', 'retry');
  const before = dice.one<FinalAction[]>([[], [], [], ['kill'], ['wait'], ['start']]);
  const first = dice.chance(0.5) ? [...before, dice.one(reopenings)] : [];
  const again = dice.one<FinalAction[]>([
    [],
    ['start'],
    ['ask'],
    ['kill'],
    ['kill', 'start'],
    ['wait', 'start'],
    ['wait', 'kill', 'start'],
    ['start', 'kill', 'kill'],
  ]);
  return [...first, ...again];
}

export function drawScenario(dice: Dice, target: TargetAbilities): SagaCaseScenario {
  const { hasVirtualClock: isVirtualTime } = target;
  const count = dice.weighted([1, 2, 4, MAX_OPEN_SAGAS], (each) => ({ 1: 16, 2: 5, 4: 4 })[each] ?? 1.5);
  const withAdded = dice.chance(0.7);
  const backoffMs = isVirtualTime ? dice.magnitude(2, 3 * DAY_MS) : count > 3 ? 120 : dice.one([3, 3, 10, 10, 40, 400]);
  const workflows = Array.from({ length: Math.min(count, dice.int(1, 2)) }, () =>
    withRandomTimesAndTraits(dice, drawWorkflow(dice, target), target, backoffMs, withAdded),
  );
  /** A service of one name must have the same traits in all workflows. */
  const providers = workflows.flatMap(({ steps }) => steps.map(({ provider }) => provider));
  for (const { steps } of target.isUsersWorkflow ? [] : workflows)
    for (const each of steps) {
      each.provider = providers.find(({ name }) => name === each.provider.name) ?? each.provider;
      if (each.class === 'tentative' && each.provider.status === 'none') each.class = 'compensatable write';
    }
  const ids = dice.chance(0.5) ? dice.shuffled(IDS).flatMap((group) => dice.shuffled(group)) : [];
  const sagas = Array.from({ length: count }, (_, place) => place).flatMap((place): SagaPlan[] => {
    const [index, id] = [place % workflows.length, ids[place]];
    const document = workflows[index];
    if (document === undefined) return [];
    const plan = {
      ...planOf(dice, document, place, count, target.isUsersWorkflow),
      workflow: index,
      ...(id !== undefined && { id }),
    };
    if (place < count - 1 || count === 1) return [plan];
    if (count === 2 && dice.chance(0.3)) return [{ ...plan, isLater: true }];
    const at = dice.one(['started#1', '* *#2', '* *#3']);
    const kill = { at, fault: at === 'started#1' ? 'kill' : 'kill-before' } as const;
    const killed = { ...plan, faults: [...(plan.faults ?? []), kill], ...(dice.chance(0.15) && { isLater: true }) };
    return [dice.chance(0.7) ? killed : plan];
  });
  const forgets = providers.some((each) => each.forgets_keys_after_ms !== undefined);
  const longTimeMs = () => Math.min(A_YEAR_MS, backoffMs * dice.magnitude(1, 1_000));
  const isLong = count === 1 && (isVirtualTime || backoffMs <= 10) && dice.chance(0.2);
  return {
    workflows,
    sagas,
    withAdded,
    afterwards: drawFinalActions(dice, target, !forgets),
    readsJournal: target.hasJournal && count < 3 && dice.chance(0.3),
    hasLongIds: dice.chance(0.25),
    isUnasked: dice.chance(count > 3 ? 0.3 : 0.04),
    ...(dice.chance(0.3) && { effectIds: dice.one(['digits', 'long', 'odd'] as const) }),
    ...(dice.chance(isVirtualTime || forgets ? 0.4 : 0.15) && {
      downMs: isVirtualTime ? longTimeMs() : dice.one([450, 450, 1_700]),
    }),
    ...(isLong && { lateBy: { reads: dice.one([6, 25, 70, 130]), ms: isVirtualTime ? longTimeMs() : 0 } }),
    ...(dice.chance(0.15) && { startsAgain: count === 1 ? dice.one(['once', 'always'] as const) : 'once' }),
  };
}
