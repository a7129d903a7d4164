/**
 * This file describes one step for people. A step is described by what its observations show a party doing. If it has no observations, or
 * begins with a fault, it is described by the name of its action. The role `engine` marks an observation that the model checker makes itself,
 * such as that of a fault.
 */
import { isAddedMessage, type Observation } from '../../../model/observation.ts';
import type { NextStep } from '../../../properties/results/exploration.ts';
import { stepText } from '../../../properties/results/step-grammar.ts';
import { essentialObservations, stepInWords } from '../../../properties/step-in-words.ts';
import { storedPhraseOf } from '../../../properties/stored-words.ts';
import type { ActionLabel, Successor } from '../successors/successors.ts';
import type { PathStates, PathStep } from './path.ts';

/** The state space that a step belongs to, and the names of its children. */
export type SpaceWithChildNames = Pick<PathStates, 'space' | 'nameOf'>;

/** Turns the ids of a step's observations into full observations, numbered from 0. */
export function observationsOf(
  { space, nameOf }: SpaceWithChildNames,
  { observations }: Successor,
): readonly Observation[] {
  const { observer } = space.assembly;
  if (observer === undefined) return [];
  return observations.map(({ id, child, composite }, seq) =>
    observer.observation(id, seq, child === null ? undefined : nameOf(child), composite),
  );
}

/** Returns the name of the action with the child's name in it: "ttl fires at child" becomes "ttl fires at hotel". */
export function stepName({ name, child }: ActionLabel, nameOf: SpaceWithChildNames['nameOf']): string {
  if (child === null) return name;
  return / to leg/.test(name) ? `${name} of ${nameOf(child)}` : name.replace(/\bchild\b/, nameOf(child));
}

/**
 * Returns a sentence for a report. `traceSoFar` lets the wording refer to what has happened before the step. `stepInWords` says which `party`
 * acts and what that party does, and `stepText` joins those into a sentence.
 */
export function stepSentence(
  naming: SpaceWithChildNames,
  step: Successor,
  traceSoFar?: readonly Observation[],
): string {
  const words = stepInWords(observationsOf(naming, step), traceSoFar);
  if (words === undefined || words.role === 'engine') return stepName(step, naming.nameOf);
  return stepText(words.party, words.text, words.form);
}

/** Returns the description that a failure file stores. A replay compares it, so unlike `stepSentence` it must never change. */
export function storedDescriptionOfPathStep(step: PathStep, nameOf: SpaceWithChildNames['nameOf']): string {
  // Only the observations that matter to a reader are kept, and all of those belong to one party. Messages that a draft file adds are left
  // out.
  const reported = essentialObservations(step.observations.filter((observation) => !isAddedMessage(observation)));
  const [first] = reported;
  if (first === undefined || first.role === 'engine') return stepName(step, nameOf);
  return `${first.party}: ${[...new Set(reported.map(storedPhraseOf))].join(', ')}`;
}

export const storedDescriptionOfSuccessor = (naming: SpaceWithChildNames, step: Successor): string =>
  storedDescriptionOfPathStep(
    { name: step.name, child: step.child, observations: observationsOf(naming, step) },
    naming.nameOf,
  );

/** Returns the sentence of `stepSentence` in parts, for the explorer's page: the party, its first phrase (`lead`), and the other phrases (`follows`). */
export function stepParts(
  naming: SpaceWithChildNames,
  step: Successor,
  traceSoFar: readonly Observation[],
): Pick<NextStep, 'party' | 'lead' | 'follows' | 'accessesLog'> {
  const observations = observationsOf(naming, step);
  const accessesLog = observations.some(({ type }) => type === 'log.invoked' || type === 'log.answered');
  const words = stepInWords(observations, traceSoFar);
  if (words === undefined || words.role === 'engine')
    return {
      party: partyOfAction(naming, step),
      lead: arrivalAtCoordinator(naming, step) ?? stepName(step, naming.nameOf),
      follows: '',
      accessesLog,
    };
  const [first = '', ...rest] = words.phrases;
  return { party: words.party, lead: rest.length > 0 ? `${first};` : first, follows: rest.join('; '), accessesLog };
}

/** "deliver REPORT{state:EFFECTUATED} to leg" becomes "receives REPORT EFFECTUATED from pay". */
function arrivalAtCoordinator({ nameOf }: SpaceWithChildNames, { name, child }: ActionLabel): string | undefined {
  const [, type, fields = ''] = /^deliver ([^{ ]+)(?:\{(.*)\})? to leg$/.exec(name) ?? [];
  if (type === undefined || child === null) return undefined;
  const values = fields
    .split(',')
    .map((field) => field.replace(/^[^:]*:/, ''))
    .filter((value) => !/^(true|false|)$/.test(value));
  return ['receives', type, ...values, 'from', nameOf(child)].join(' ');
}

/** Returns the party to which an action happens. */
function partyOfAction({ space, nameOf }: SpaceWithChildNames, { name, child }: ActionLabel): string {
  if (child !== null) return / to leg/.test(name) ? 'coordinator' : nameOf(child);
  const role = space.assembly.spontaneous.find((spontaneous) => spontaneous.name === name)?.at;
  return role === 'log' || role === 'operator' ? role : 'coordinator';
}
