/**
 * This file describes one step of a party in a line of text. A step has several observations, and the line leaves out those that only
 * repeat or prepare another. For example, `log.invoked`, `log.effective` and `log.answered` become "writes ABORT: won".
 */
import { childOf, type Observation, type ObservationType } from '../model/observation.ts';
import { phrasesOfTrace, stepFormOf } from './event-words.ts';
import type { StepForm } from './results/step-grammar.ts';

/** Each of these says the same as another observation of the same step, or nothing that a reader asks for. */
const DETAILS: ReadonlySet<ObservationType> = new Set([
  'log.effective',
  'reserved',
  'child.receipt',
  'dropped',
  'timer.armed',
]);

export interface StepInWords {
  readonly role: Observation['role'];
  readonly party: string;
  /** There is one phrase for each thing that the party does. `text` joins the phrases. */
  readonly phrases: readonly string[];
  readonly text: string;
  /** This says whether the text describes an `event` at the party or a `fault` that the party suffers. It is undefined if the party acts. */
  readonly form: StepForm | undefined;
}

/** Returns the observations of a step that matter to a reader. All of them belong to one party. */
export function essentialObservations(observed: readonly Observation[]): readonly Observation[] {
  const essential = observed.filter(({ type }) => !DETAILS.has(type));
  const candidates = essential.length > 0 ? essential : observed;
  return candidates.filter(({ party }) => party === candidates[0]?.party);
}

/** `observed` has the observations of the step, and `before` is the trace up to the step. A step without observations gives undefined. */
export function stepInWords(
  observed: readonly Observation[],
  before: readonly Observation[] = [],
): StepInWords | undefined {
  const essentials = essentialObservations(observed);
  const [first] = essentials;
  if (first === undefined) return undefined;
  /** A request to the log needs no phrase if its answer follows, since the answer's phrase tells both. */
  const isAnswered = (index: number): boolean =>
    essentials[index]?.type === 'log.invoked' && essentials[index + 1]?.type === 'log.answered';
  const words = phrasesOfTrace([...before, ...essentials]).slice(before.length);
  const phrases = [...new Set(words.filter((_, index) => !isAnswered(index)))];
  const party = first.role === 'engine' ? (childOf(first) ?? 'coordinator') : first.party;
  return { role: first.role, party, phrases, text: phrases.join('; '), form: stepFormOf(first) };
}
