/** The search finds thousands of scripts for one change, and most of them repeat another. This chooses the few that say something new. */

import type { VectorStep } from '../../../properties/results/result.ts';
import type { Pair } from '../comparison/options.ts';
import type { ChildMachine } from './child-machine.ts';
import { ExactChild } from './exact-child.ts';
import { SituationSets, TooManySituations } from './possibilities.ts';
import { type EndedScript, endingsKey } from './search.ts';
import { isOutcomeAmong } from './situation.ts';
import { DECISIONS, isPlain, SHORT_WAIT_MS } from './steps.ts';

/** No outcome is allowed by both drafts, so every sink shows which of them it follows. */
const isDecisive = ({ endings: [a, b] }: EndedScript): boolean =>
  !a.outcomes.some((each) => isOutcomeAmong(each, b.outcomes));

const hasOnlyPlainSteps = ({ steps }: EndedScript): boolean => steps.every(isPlain);

/** Whether the longer script has all steps of the shorter one, in any order. Waits count as equal whatever their length. */
function extendsScript(longer: EndedScript, shorter: EndedScript): boolean {
  const kindOf = (step: VectorStep): string => (step.do === 'advance' ? step.do : JSON.stringify(step));
  const countIn = ({ steps }: EndedScript, kind: string): number =>
    steps.filter((step) => kindOf(step) === kind).length;
  return shorter.steps.map(kindOf).every((kind) => countIn(longer, kind) >= countIn(shorter, kind));
}

/** The other steps as a script, if each draft allows the same outcomes after them as after `script`. */
function endingAlike(
  script: EndedScript,
  steps: readonly VectorStep[],
  [a, b]: Pair<SituationSets>,
): EndedScript | undefined {
  try {
    const endings = [a.endingOf(a.afterScript(steps)), b.endingOf(b.afterScript(steps))] as const;
    return endingsKey({ endings }) === endingsKey(script) ? { steps, endings } : undefined;
  } catch (error) {
    if (error instanceof TooManySituations) return undefined;
    throw error;
  }
}

/** Whether the script ends in the same way without one of its steps. */
const hasRedundantStep = (script: EndedScript, possibilities: Pair<SituationSets>): boolean =>
  script.steps.some((_, index) => endingAlike(script, script.steps.toSpliced(index, 1), possibilities) !== undefined);

/**
 * If B takes a permission away, a sink that still uses it may do so a little later, such as on its next tick. The last step of the script
 * would forestall that. So the script gets a variant with a wait before its last step, if the drafts allow the same outcomes then.
 */
function variantWithWait(script: EndedScript, possibilities: Pair<SituationSets>): EndedScript | undefined {
  const { steps, endings } = script;
  const takesPermissionAway =
    !isDecisive(script) && endings[0].outcomes.some((each) => !isOutcomeAmong(each, endings[1].outcomes));
  const waitsAlready = steps.slice(-2).some((step) => step.do === 'advance');
  if (!takesPermissionAway || waitsAlready || steps.length < 2) return undefined;
  return endingAlike(script, steps.toSpliced(-1, 0, { do: 'advance', ms: SHORT_WAIT_MS }), possibilities);
}

/**
 * A child that still has its reservation has not shown what it will do with it. So such a script goes on: the log comes back, and
 * each decision is written and told. Only silence shows whether the child asks the log by itself. So further continuations first let the
 * child's timers run out, and tell it nothing. The continuations are vectors even where the drafts agree on their outcomes.
 */
function continuationsOf(
  { steps, endings: [, ofChanged] }: EndedScript,
  [a, b]: Pair<SituationSets>,
  longWait: VectorStep,
): readonly EndedScript[] {
  const unended = ofChanged.outcomes.filter(({ child }) => child === 'reserved' || child === 'leaked');
  const isLogAway = steps.findLast((step) => step.do === 'log away' || step.do === 'log back')?.do === 'log away';
  const decisions = DECISIONS.filter((value) => unended.some(({ log }) => log === 'EMPTY' || log === value));
  const logBack: readonly VectorStep[] = isLogAway ? [{ do: 'log back' }] : [];
  const told = decisions.map((value): readonly VectorStep[] => [
    ...logBack,
    { do: 'decide', value },
    { do: 'tell', value },
  ]);
  const untold = decisions.map((value): readonly VectorStep[] => [longWait, ...logBack, { do: 'decide', value }]);
  const undecided = isLogAway && unended.length > 0 ? [[longWait, ...logBack]] : [];
  return [...told, ...undecided, ...untold].flatMap((ending) => {
    const continued = [...steps, ...ending];
    try {
      return [
        {
          steps: continued,
          endings: [a.endingOf(a.afterScript(continued)), b.endingOf(b.afterScript(continued))] as const,
        },
      ];
    } catch (error) {
      if (error instanceof TooManySituations) return [];
      throw error;
    }
  });
}

/**
 * The changed transitions that a child of either draft may take in the script. Every transition of a state that B adds is changed. Those
 * of a state that B removes are not, because no sink that follows B can be tested on them.
 */
function changedTransitionsIn(steps: readonly VectorStep[], [a, b]: Pair<ChildMachine>): readonly string[] {
  const changed = new Set<string>();
  for (const [machine, other] of [
    [a, b],
    [b, a],
  ] as const) {
    const child = new ExactChild(machine, (state, event) => {
      const isChanged = machine.reactsUnlike(other, state, event) ?? machine === b;
      if (isChanged) changed.add(machine.transitionName(state, event));
    });
    /** New possibilities remember nothing yet, so the child is shown every event of the script. */
    const possibilities = new SituationSets(child);
    possibilities.endingOf(possibilities.afterScript(steps));
  }
  return [...changed];
}

/**
 * Decisive scripts are considered first, among those the plain ones, and among those the short ones. A script becomes a vector if it is
 * the first to take some changed transition. Since one change may hide another, a decisive and plain script also becomes a vector if it
 * has new outcomes and extends no vector. A script that is neither decisive nor plain must not extend a vector in any case.
 */
export function selectVectors(
  differences: readonly EndedScript[],
  machines: Pair<ChildMachine>,
  possibilities: Pair<SituationSets>,
  longWait: VectorStep,
): readonly EndedScript[] {
  const rankOf = (script: EndedScript): number => (isDecisive(script) ? 0 : 2) + (hasOnlyPlainSteps(script) ? 0 : 1);
  const candidates = differences.toSorted((one, other) => rankOf(one) - rankOf(other));
  const vectors: EndedScript[] = [];
  const taken = new Set<string>();
  for (const script of candidates) {
    const isNeitherDecisiveNorPlain = !isDecisive(script) && !hasOnlyPlainSteps(script);
    if (isNeitherDecisiveNorPlain && vectors.some((vector) => extendsScript(script, vector))) continue;
    if (hasRedundantStep(script, possibilities)) continue;
    const transitions = changedTransitionsIn(script.steps, machines);
    const takesNewTransition = transitions.some((name) => !taken.has(name));
    const repeats = (vector: EndedScript) => endingsKey(vector) === endingsKey(script) || extendsScript(script, vector);
    const showsNewOutcomes = rankOf(script) === 0 && !vectors.some(repeats);
    if (vectors.length > 0 && !takesNewTransition && !showsNewOutcomes) continue;
    vectors.push(script);
    for (const name of transitions) taken.add(name);
  }
  const variantsWithWait = vectors.flatMap((script) => variantWithWait(script, possibilities) ?? []);
  const continuedScripts = vectors.flatMap((script) => continuationsOf(script, possibilities, longWait));
  const all = new Map(
    [...vectors, ...variantsWithWait, ...continuedScripts].map((script) => [JSON.stringify(script.steps), script]),
  );
  return [...all.values()].toSorted((one, other) => one.steps.length - other.steps.length);
}
