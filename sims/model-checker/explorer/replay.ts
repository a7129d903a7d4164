/**
 * Takes the steps of a saved schedule again, perhaps under another draft. A step that has become impossible is left out,
 * because then the parties have come to something else. In the end the act goes on without mishaps, so that a violation
 * which only comes later is not missed.
 */

import type { Observation } from '../../../model/observation.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { ReplayResult } from '../../../properties/results/result.ts';
import { scheduleOf, seenIn } from '../../../properties/sentences.ts';
import { observationLine } from '../../run/failures/failure.ts';
import type { Successor } from '../successors/successors.ts';
import { judgedWalk } from './checked-path.ts';
import { type Choice, StepChoices } from './choices.ts';
import type { Explorable } from './explorable.ts';
import type { SavedPath, SavedStep } from './saved-path.ts';

const MOST_STEPS_AFTERWARDS = 500;

export interface WalkedAgain {
  readonly steps: readonly Successor[];
  /** The first step that was impossible, or that showed something else: its number, and what it showed. */
  readonly parted: { readonly step: number; readonly got: string | undefined } | undefined;
}

export function retakeSteps({ scene }: Explorable, schedule: readonly SavedStep[]): WalkedAgain {
  const walks = new StepChoices(scene);
  const steps: Successor[] = [];
  let parted: WalkedAgain['parted'];
  let state = walks.start;
  for (const [index, taken] of schedule.entries()) {
    const choice = choiceFor(taken, walks.choicesAt(state), scene.nameOf);
    if (choice?.words !== taken.shows) parted ??= { step: index + 1, got: choice?.words };
    if (choice === undefined) continue;
    steps.push(choice.step);
    state = choice.step.next;
  }
  return { steps, parted };
}

/** The same step. If it has several outcomes, the one that showed the same, or else the first one. */
function choiceFor(
  { step: name, child, shows }: SavedStep,
  choices: readonly Choice[],
  nameOf: (place: number) => string,
): Choice | undefined {
  const same = choices.filter(
    ({ step }) => step.name === name && (step.child === null ? null : nameOf(step.child)) === child,
  );
  return same.find(({ words }) => words === shows) ?? same[0];
}

/** Messages and answers come before timers, as if they were fast. */
function goesOn({ scene }: Explorable, steps: readonly Successor[]): readonly Successor[] {
  const walks = new StepChoices(scene);
  const more: Successor[] = [];
  let state = steps.at(-1)?.next ?? walks.start;
  const seen = new Set([state.join()]);
  while (more.length < MOST_STEPS_AFTERWARDS) {
    const possible = walks
      .choicesAt(state)
      .map(({ step }) => step)
      .filter((step) => !step.fault && !scene.isLuck(step) && !seen.has(step.next.join()));
    const next = possible.find(({ name }) => !/ fires at /.test(name)) ?? possible[0];
    if (next === undefined) break;
    more.push(next);
    state = next.next;
    seen.add(state.join());
  }
  return more;
}

export function replaySavedPath(
  explorable: Explorable,
  saved: SavedPath,
): { readonly result: ReplayResult; readonly trace: readonly Observation[] } {
  const { system } = explorable;
  const { steps, parted } = retakeSteps(explorable, saved.schedule);
  const all = [...steps, ...goesOn(explorable, steps)];
  const { trace, violations, stepOf } = judgedWalk(explorable, all);
  const violation = violations.find(({ property }) => property === saved.property) ?? violations[0];
  /** Where all parties have done the same, and nothing but the name says what the draft is, the file does not fit. */
  const isSameDraft = saved.draft === system.name && system.replayedUnder === null;
  const strange = isSameDraft && parted !== undefined && parted.got === undefined ? parted.step : undefined;
  const property = system.properties.find(({ id }) => id === (violation?.property ?? saved.property));
  if (property === undefined) throw new RangeError(`no property ${saved.property}`);
  const cut = violation === undefined || strange !== undefined ? [] : trace.slice(0, violation.at + 1);
  return {
    trace,
    result: {
      verdict: strange !== undefined ? 'DIVERGED' : violation === undefined ? 'FIXED' : 'STILL FAILS',
      id: saved.id,
      property: property.id,
      rule: property.rule,
      clauses: property.clauses,
      recordedDraft: saved.draft,
      draft: system.name,
      recordedSteps: saved.steps,
      steps: cut.length === 0 ? null : registrySteps(cut).length,
      seen: seenIn(property, cut),
      schedule: scheduleOf(cut),
      diverged:
        strange === undefined
          ? null
          : {
              step: strange,
              expected: saved.schedule[strange - 1]?.shows ?? '',
              got: 'a place where this is impossible',
            },
      alsoViolated: violations.filter((each) => each !== violation).map((each) => each.property),
      full: all.map(({ name }, step) => ({
        at: step + 1,
        stimulus: name,
        showed: trace.filter((_, at) => at > 0 && stepOf(at) === step).map(observationLine),
      })),
    },
  };
}
