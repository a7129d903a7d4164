/**
 * Draws small scenarios for the search whose faults are planned together. Faults that are drawn call by call seldom meet like this: a lost reply, a
 * 503 and a kill at the same payment, with a key that expires between two of them. `drawCombinedFaultScenario` picks one of the `KINDS`. The order of the draws
 * from `dice` decides what a seed means. A shape such as `[[], [0]]` lists, for each step, the steps that it builds on.
 */
import type { Dice } from '../../../conformance/harness/search/dice.ts';
import { A_YEAR_MS, type ContractStep, transitiveDependencies, type Workflow } from './contract/workflow.ts';
import { drawFinalActions } from './draw.ts';
import {
  FAULTS,
  isUnusualAnswer,
  type PlannedCallFault,
  POSSIBLE_FAULTS_BY_VERB,
  type SagaFaultName,
  type Verb,
} from './faults.ts';
import { type FinalAction, MAX_PLANNED_FAULTS, type SagaCaseScenario, type SagaPlan } from './scenario.ts';
import {
  DAY_MS,
  deepestStepOf,
  drawWorkflow,
  inputSkippingNoStep,
  type TargetAbilities,
  withRandomTimesAndTraits,
} from './shapes.ts';

interface DrawContext {
  readonly dice: Dice;
  readonly target: TargetAbilities;
  /** If true, the scenario may also use busy and forgotten keys, and error statuses other than 503. */
  readonly withAdded: boolean;
  /** The pause between two tries, in ms. */
  readonly backoffMs: number;
}

type PostVerb = 'do' | 'undo';

/** The lengths of limits, measured in pauses. The halves make a limit fall between two tries. */
const LIMITS_IN_PAUSES = [0.5, 1.5, 1.5, 2.5, 2.5, 3.5, 5.5, 9.5];
const CHAIN_OF_TWO = [[], [0]];
const BRANCHING_SHAPES = [
  [[], [0], [], [1, 2]],
  [[], [], [1], [0, 2]],
  [[], [0], [1], [0], [2, 3]],
];

/** Draws the length of a limit in ms. In real time it must lie well beyond the time that a call takes. */
const drawLimitMs = ({ dice, target, backoffMs }: DrawContext): number =>
  Math.max(target.hasVirtualClock ? 1 : 150, Math.ceil(backoffMs * dice.one(LIMITS_IN_PAUSES)));

/** Changes each step of a workflow, unless the user has given that workflow. */
const withChangedSteps = (
  { target }: DrawContext,
  document: Workflow,
  change: (step: ContractStep) => Partial<ContractStep>,
): Workflow =>
  target.isUsersWorkflow
    ? document
    : { ...document, steps: document.steps.map((each) => ({ ...each, ...change(each) })) };

/** Draws a workflow whose services let a saga come to its end. `place` is the saga's index, which keeps its services apart from those of others. */
function plainWorkflow(context: DrawContext, shape: readonly (readonly number[])[], place = 0): Workflow {
  const { dice, target, backoffMs } = context;
  const document = withRandomTimesAndTraits(dice, drawWorkflow(dice, target, shape), target, backoffMs, false);
  return withChangedSteps(context, document, ({ step, compensation, provider }) => ({
    ...(compensation && { compensation: { ...compensation, deadline_ms: A_YEAR_MS } }),
    provider: { ...provider, name: `${step}-service-${place}`, remembers_keys: true, status: 'final' },
  }));
}

/** Gives one step's service other traits, and limits that a few tries reach. */
function withTightLimits(context: DrawContext, document: Workflow, chosen: ContractStep): Workflow {
  const { dice, withAdded } = context;
  const forgets = withAdded && dice.chance(0.45) && { forgets_keys_after_ms: drawLimitMs(context) };
  const status = dice.one(['final', 'final', 'provisional', 'provisional', 'none'] as const);
  const { compensation, provider, retries } = chosen;
  const change: Partial<ContractStep> = {
    ...(chosen.class === 'tentative' && status === 'none' && { class: 'compensatable write' }),
    ...(compensation && dice.chance(0.25) && { compensation: { ...compensation, deadline_ms: drawLimitMs(context) } }),
    ...(forgets && { retries: { ...retries, attempts: dice.one([3, 5]) } }),
    provider: { ...provider, remembers_keys: dice.chance(forgets ? 0.9 : 0.6), status, ...forgets },
  };
  return withChangedSteps(context, document, (each) => (each === chosen ? change : {}));
}

function faultAt(
  { dice, withAdded }: DrawContext,
  { provider }: ContractStep,
  verb: Verb,
  isFirst: boolean,
): SagaFaultName {
  const weightOf = (name: SagaFaultName): number => {
    const fault = FAULTS[name];
    if (fault.kills === true || (!withAdded && isUnusualAnswer(fault))) return 0;
    /** These two leave nothing for a further fault to meet, so they are rare as the first. */
    if (isFirst && (name === 'refused' || name === 'reply-slow')) return 0.2;
    /** A key's expiry matters only while the outcome stays unknown, so such faults are favoured. */
    if (provider.forgets_keys_after_ms !== undefined && fault.lasts === true && fault.reply !== 503) return 2;
    return (fault.weight ?? 1) * (!isFirst && fault.effect === 'never' ? 2 : 1);
  };
  return dice.weighted(POSSIBLE_FAULTS_BY_VERB[verb].filter(weightOf), weightOf);
}

function killAt(
  dice: Dice,
  { step }: ContractStep,
  verbs: readonly Verb[],
  counts: readonly number[],
): PlannedCallFault {
  const verb = dice.one(verbs);
  const fault = dice.one(POSSIBLE_FAULTS_BY_VERB[verb].filter((name) => FAULTS[name].kills));
  return { at: `${verb} ${step}#${dice.one(counts)}`, fault };
}

function killsAt(dice: Dice, step: ContractStep, verbs: readonly PostVerb[], kills: number): PlannedCallFault[] {
  if (kills < 2 || dice.chance(0.4))
    return Array.from({ length: kills }, () =>
      killAt(dice, step, [...verbs, ...verbs, 'read', 'waits', 'waits'], [1, 1, 2, 2, 3]),
    );
  /** One kill comes at a POST, and another at the first call of the recovery, whether that is a GET or a retry. */
  const verb = dice.one(verbs);
  return [killAt(dice, step, [verb], [1]), killAt(dice, step, ['read'], [1]), killAt(dice, step, [verb], [2])];
}

/** Draws faults for the first calls of one step. `verbs` are the POSTs that get faults. A kill replaces any other fault at its call. */
function faultsInARow(
  context: DrawContext,
  step: ContractStep,
  verbs: readonly PostVerb[],
  kills: number,
): PlannedCallFault[] {
  const { dice } = context;
  const first = (verb: Verb, count: number): PlannedCallFault[] =>
    [1, 2, 3]
      .slice(0, count)
      .map((each) => ({ at: `${verb} ${step.step}#${each}`, fault: faultAt(context, step, verb, each === 1) }));
  const row = [
    ...verbs.flatMap((verb) => first(verb, dice.one([1, 1, 2, 2, 3]))),
    ...first('read', step.provider.status === 'none' ? 0 : dice.one([0, 0, 0, 1, 1, 2, 3])),
    ...killsAt(dice, step, verbs, kills),
  ];
  return [...new Map(row.map((each) => [each.at, each])).values()];
}

const planOf = (document: Workflow, isUndone: boolean, faults: PlannedCallFault[], place = 0): SagaPlan => ({
  name: `s${place + 1}`,
  workflow: place,
  input: inputSkippingNoStep(document),
  ...(isUndone && { refuses: deepestStepOf(document).step }),
  faults,
});

/** Draws a step other than the deepest, which is the one that is refused. A workflow of one step gives that step. */
function undoneStep(dice: Dice, document: Workflow): ContractStep {
  const before = document.steps.filter((each) => each !== deepestStepOf(document));
  return dice.one(before.length > 0 ? before : document.steps);
}

/** Each saga gets faults in a row at one step. A kill hits all open sagas, so there are fewer sagas if there are kills. */
function atOneStep(context: DrawContext): SagaCaseScenario {
  const { dice, target } = context;
  const kills = dice.one([0, 0, 0, 1, 1, 1, 2, 2]);
  const drawn = Array.from({ length: kills > 0 ? dice.one([1, 1, 2]) : 4 }, (_, place) => {
    const plain = plainWorkflow(
      context,
      dice.one([CHAIN_OF_TWO, CHAIN_OF_TWO, [...CHAIN_OF_TWO, [1]], [[], [], [0, 1]]]),
      place,
    );
    const verbs = dice.one<PostVerb[]>([['do'], ['do'], ['undo'], ['undo'], ['do', 'undo']]);
    const isUndone = verbs.includes('undo') || dice.chance(0.5);
    const chosen = isUndone ? undoneStep(dice, plain) : dice.one(plain.steps);
    const document = withTightLimits(context, plain, chosen);
    const step = document.steps[plain.steps.indexOf(chosen)] ?? chosen;
    return {
      document,
      plan: planOf(document, isUndone, faultsInARow(context, step, verbs, place === 0 ? kills : 0), place),
    };
  });
  const workflows = drawn.map(({ document }) => document);
  const forgets = workflows.some(({ steps }) => steps.some((each) => each.provider.forgets_keys_after_ms));
  return {
    workflows,
    sagas: drawn.map(({ plan }) => plan),
    afterwards: dice.chance(0.3) ? drawFinalActions(dice, target, !forgets) : [],
    readsJournal: target.hasJournal && dice.chance(0.15),
    ...(kills > 0 && dice.chance(target.hasVirtualClock || forgets ? 0.6 : 0.2) && { downMs: drawLimitMs(context) }),
    ...(dice.chance(0.3) && { lateBy: { reads: dice.one([0, 1, 4, 6]), ms: 0 } }),
  };
}

/** A step or an inverse fails permanently while one in another branch is still open. */
function inTwoBranches(context: DrawContext): SagaCaseScenario {
  const { dice } = context;
  const plain = plainWorkflow(context, dice.one(BRANCHING_SHAPES));
  const isApart = (one: ContractStep, other: ContractStep) =>
    one !== other && !transitiveDependencies(plain, one).includes(other.step);
  const pairs = plain.steps.flatMap((open) =>
    plain.steps.filter((other) => isApart(open, other) && isApart(other, open)).map((failing) => ({ open, failing })),
  );
  if (pairs.length === 0) return atOneStep(context);
  const hasKill = dice.chance(0.5);
  const sagas = [0, 1, 2].map((place): SagaPlan => {
    /** Steps that build on others are favoured, since those others are undone later, when the failure is known. */
    const { open, failing } = dice.weighted(pairs, (pair) => 1 + 6 * transitiveDependencies(plain, pair.open).length);
    const verb = dice.one<PostVerb>(['do', 'undo', 'undo']);
    const lingering: SagaFaultName[] =
      verb === 'do' ? ['late', 'request-lost', 'reply-lost', 'reply-slow'] : ['pending', 'pending', 'pending', 'late'];
    const faults = [
      { at: `${verb} ${open.step}#1`, fault: dice.one([...lingering, 'error-before'] as const) },
      { at: `${verb} ${failing.step}#1`, fault: dice.one(['refused', 'down'] as const) },
      ...(hasKill && place === 0 ? [killAt(dice, open, ['read'], [2, 3])] : []),
    ];
    return { ...planOf(plain, verb === 'undo', faults, place), workflow: 0 };
  });
  const status = dice.one(['final', 'provisional'] as const);
  const document = withChangedSteps(context, plain, ({ provider }) => ({ provider: { ...provider, status } }));
  return { workflows: [document], sagas, lateBy: { reads: 6, ms: 0 } };
}

/** A hold is still there or has expired when the last step is done, and its status request meets faults and kills. */
function withHold(context: DrawContext): SagaCaseScenario {
  const { dice } = context;
  const plain = plainWorkflow(context, dice.one([CHAIN_OF_TWO, [...CHAIN_OF_TWO, [1]]]));
  const [hold, last] = [undoneStep(dice, plain), deepestStepOf(plain)];
  const isHold = (each: ContractStep) => each === hold && hold.compensation !== undefined;
  const document = withChangedSteps(context, plain, (each) => (isHold(each) ? { class: 'tentative' } : {}));
  const mayExpire = document.steps.some((each) => each.step === hold.step && each.class === 'tentative');
  if (!mayExpire || hold.provider.status === 'none' || !transitiveDependencies(plain, last).includes(hold.step))
    return atOneStep(context);
  const faults = dice.chance(0.6)
    ? [dice.chance(0.6) ? killAt(dice, hold, ['read'], [1]) : killAt(dice, last, ['do'], [1])]
    : faultsInARow(context, hold, ['undo'], 0);
  const expires = dice.chance(0.8) && { expires: { hold: hold.step, at: last.step } };
  return { workflows: [document], sagas: [{ ...planOf(document, false, faults), ...expires }] };
}

/** A saga that has ended is opened again, soon or after its deadline, and meets faults and kills once more. */
function reopened(context: DrawContext): SagaCaseScenario {
  const { dice, target } = context;
  const plain = plainWorkflow({ ...context, backoffMs: Math.min(context.backoffMs, 60_000) }, [...CHAIN_OF_TWO, [1]]);
  const retried = withChangedSteps(context, plain, ({ retries }) => ({ retries: { ...retries, attempts: 5 } }));
  const document = target.isUsersWorkflow
    ? plain
    : { ...retried, deadline_ms: target.hasVirtualClock ? DAY_MS : 3_000 };
  const forgets = document.steps.some((each) => each.provider.forgets_keys_after_ms);
  const reopenings: FinalAction[] = ['bounce'];
  if (target.hasDecisions && !forgets) reopenings.push('accept', 'retry');
  const [event, step] = [dice.one(reopenings), undoneStep(dice, document)];
  const isRefused = event !== 'bounce';
  const faults: PlannedCallFault[] = isRefused ? [{ at: `undo ${step.step}#1`, fault: 'refused' }] : [];
  /** In a chain, this many inverses were sent before the saga ended. */
  const sent = document.steps.length - 1 - (isRefused ? transitiveDependencies(document, step).length : 0);
  faults.push({ at: `undo *#${sent + 1}`, fault: faultAt(context, step, 'undo', true) });
  const before = dice.one<FinalAction[]>([[], ['wait'], ['wait'], ['kill'], ['wait', 'kill']]);
  const after = dice.one<FinalAction[]>([[], ['kill'], ['kill'], ['kill', 'start'], ['ask', 'kill']]);
  return { workflows: [document], sagas: [planOf(document, true, faults)], afterwards: [...before, event, ...after] };
}

/** Every step and every inverse meets the same faults, so that a counter or a key that they wrongly share shows. */
function atEveryStep(context: DrawContext): SagaCaseScenario {
  const { dice } = context;
  const plain = plainWorkflow(context, dice.one([[...CHAIN_OF_TWO, [1]], ...BRANCHING_SHAPES]));
  const first = undoneStep(dice, plain);
  const template = withTightLimits(context, plain, first).steps[plain.steps.indexOf(first)] ?? first;
  const isOneService = dice.chance(0.5);
  const document = withChangedSteps(context, plain, ({ provider }) => ({
    retries: template.retries,
    provider: { ...template.provider, name: isOneService ? template.provider.name : provider.name },
    ...(template.provider.status === 'none' && { class: 'compensatable write' }),
  }));
  const rowOf = (verb: Verb, length: number) =>
    Array.from({ length }, () => faultAt(context, template, verb, true)).filter(
      (name) => FAULTS[name].lasts !== true && name !== 'refused' && name !== 'never-done',
    );
  const tries = Math.min(2, template.retries.attempts - 1);
  const rows = [
    ['do', rowOf('do', tries)],
    ['undo', rowOf('undo', tries)],
    ['read', rowOf('read', dice.int(0, 1))],
  ] as const;
  const faults = document.steps.flatMap(({ step }) =>
    rows.flatMap(([verb, row]) => row.map((fault, index) => ({ at: `${verb} ${step}#${index + 1}`, fault }))),
  );
  const plan = planOf(document, dice.chance(0.7), faults.slice(0, MAX_PLANNED_FAULTS));
  return { workflows: [document], sagas: dice.chance(0.3) ? [plan, { ...plan, name: 's2' }] : [plan] };
}

/** A call runs out of tries, or its status requests fail for long. Then comes a kill, the owner's decision, or much time. */
function atALimit(context: DrawContext): SagaCaseScenario {
  const { dice, target } = context;
  const plain = plainWorkflow(context, [...CHAIN_OF_TWO, [1]]);
  const chosen = undoneStep(dice, plain);
  const document = dice.chance(0.5) ? withTightLimits(context, plain, chosen) : plain;
  const step = document.steps[plain.steps.indexOf(chosen)] ?? chosen;
  const verb = dice.one<PostVerb>(['do', 'undo']);
  const isAsking = target.hasVirtualClock && dice.chance(0.3);
  const tries = isAsking ? 1 : Math.min(5, step.retries.attempts);
  const unclear = isAsking ? 0 : dice.int(-1, tries - 1);
  const faults = Array.from({ length: tries }, (_, index): PlannedCallFault => {
    const fault = index === unclear ? faultAt(context, step, verb, true) : 'error-before';
    return { at: `${verb} ${step.step}#${index + 1}`, fault };
  });
  if (isAsking) faults.push({ at: `read ${step.step}#1`, fault: 'down' });
  else if (dice.chance(0.5)) faults.push(killAt(dice, undoneStep(dice, plain), ['undo', 'read'], [1]));
  const forgets = document.steps.some((each) => each.provider.forgets_keys_after_ms);
  const mayDecide = target.hasDecisions && !forgets;
  const decision = mayDecide ? dice.one<FinalAction[]>([[], ['retry'], ['retry'], ['accept']]) : [];
  return {
    workflows: [document],
    sagas: [planOf(document, verb === 'undo', [...new Map(faults.map((each) => [each.at, each])).values()])],
    afterwards: [
      ...dice.one<FinalAction[]>([[], ['kill'], ['wait', 'kill']]),
      ...decision,
      ...drawFinalActions(dice, target, false),
    ].slice(0, 8),
    decidesAfterTries: mayDecide,
    ...(isAsking && { outage: dice.one([12, 25, 60]), lateBy: { reads: 60, ms: 0 } }),
  };
}

/** A kind that is listed several times is drawn more often. */
const KINDS = [
  atOneStep,
  atOneStep,
  atOneStep,
  atOneStep,
  atOneStep,
  inTwoBranches,
  inTwoBranches,
  reopened,
  reopened,
  withHold,
  atEveryStep,
  atALimit,
];

export function drawCombinedFaultScenario(dice: Dice, target: TargetAbilities): SagaCaseScenario {
  const withAdded = dice.chance(0.85);
  const backoffMs = target.hasVirtualClock ? dice.magnitude(20, 3 * DAY_MS) : dice.one([10, 10, 40, 160]);
  return { ...dice.one(KINDS)({ dice, target, withAdded, backoffMs }), withAdded };
}
