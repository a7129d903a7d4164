/** A step of an exploration in words. */
import { isAddedMessage, type Observation } from '../../../model/observation.ts';
import type { NextStep } from '../../../properties/results/exploration.ts';
import { stepText } from '../../../properties/results/step-grammar.ts';
import { stepInWords, toldOf } from '../../../properties/step-in-words.ts';
import { storedWords } from '../../../properties/stored-words.ts';
import type { ExplorationContext } from '../no-return/context.ts';
import type { Successor } from '../successors/successors.ts';

export function observationsOf(
  { rows, nameOf }: Pick<ExplorationContext, 'rows' | 'nameOf'>,
  { said }: Pick<Successor, 'said'>,
): readonly Observation[] {
  const { observer } = rows.assembly;
  if (observer === undefined) return [];
  return said.map(({ letter, child, composite }, seq) =>
    observer.observation(letter, seq, child === null ? undefined : nameOf(child), composite),
  );
}

/** What the party does whose step it is; what happens to it if it says nothing. */
export function stepWords(
  scene: Pick<ExplorationContext, 'rows' | 'nameOf'>,
  step: Successor,
  before?: readonly Observation[],
): string {
  const words = stepInWords(observationsOf(scene, step), before);
  if (words === undefined || words.role === 'engine') return stepName(step, scene.nameOf);
  return stepText(words.party, words.text, words.form);
}

/** The same as a failure file has it. */
export function storedStepWords(scene: Pick<ExplorationContext, 'rows' | 'nameOf'>, step: Successor): string {
  const told = toldOf(observationsOf(scene, step).filter((each) => !isAddedMessage(each)));
  const [first] = told;
  if (first === undefined || first.role === 'engine') return stepName(step, scene.nameOf);
  return `${first.party}: ${[...new Set(told.map(storedWords))].join(', ')}`;
}

/** The parts of `stepWords`, for a page that lays them out. */
export function stepParts(
  scene: Pick<ExplorationContext, 'rows' | 'nameOf'>,
  step: Successor,
  before: readonly Observation[],
): Pick<NextStep, 'party' | 'lead' | 'follows' | 'accessesLog'> {
  const observations = observationsOf(scene, step);
  const accessesLog = observations.some(({ type }) => type === 'log.invoked' || type === 'log.answered');
  const words = stepInWords(observations, before);
  if (words === undefined || words.role === 'engine')
    return { party: partyOfSilentStep(scene, step), lead: stepName(step, scene.nameOf), follows: '', accessesLog };
  const [first = '', ...rest] = words.phrases;
  return { party: words.party, lead: rest.length > 0 ? `${first};` : first, follows: rest.join('; '), accessesLog };
}

function partyOfSilentStep(
  { rows, nameOf }: Pick<ExplorationContext, 'rows' | 'nameOf'>,
  { name, child }: Successor,
): string {
  if (child !== null) return nameOf(child);
  const happensAt = rows.assembly.spontaneous.find((each) => each.name === name)?.at;
  return happensAt === 'log' || happensAt === 'operator' ? happensAt : 'coordinator';
}

/** The name of a step, with the name of the child that it is about. */
export function stepName(
  { name, child }: Pick<Successor, 'name' | 'child'>,
  nameOf: ExplorationContext['nameOf'],
): string {
  if (child === null) return name;
  const named = nameOf(child);
  return / to leg/.test(name) ? `${name} of ${named}` : name.replace(/\bchild\b/, named);
}
