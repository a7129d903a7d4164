/** One step of a party in the words of a diagram: what it does, without what only repeats or prepares that. */
import { childOf, type Observation, type ObservationType } from '../model/observation.ts';
import { formOf, traceWords } from './event-words.ts';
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
  /** Each thing that it does. `text` lists them. */
  readonly phrases: readonly string[];
  readonly text: string;
  /** Whether the text tells of an `event` at the party or of a `fault` that it suffers. Undefined if the party acts. */
  readonly form: StepForm | undefined;
}

/** Of what was observed in a step, what a reader asks for. All of it is of one party. */
export function toldOf(said: readonly Observation[]): readonly Observation[] {
  const essential = said.filter(({ type }) => !DETAILS.has(type));
  const told = essential.length > 0 ? essential : said;
  return told.filter(({ party }) => party === told[0]?.party);
}

/** `said`: what was observed in the step. Undefined if that is nothing. `before`: the trace up to the step. */
export function stepInWords(
  said: readonly Observation[],
  before: readonly Observation[] = [],
): StepInWords | undefined {
  const own = toldOf(said);
  const [first] = own;
  if (first === undefined) return undefined;
  /** A request to the log needs no phrase if its answer follows, since the answer's phrase tells both. */
  const isAnswered = (index: number): boolean =>
    own[index]?.type === 'log.invoked' && own[index + 1]?.type === 'log.answered';
  const words = traceWords([...before, ...own]).slice(before.length);
  const phrases = [...new Set(words.filter((_, index) => !isAnswered(index)))];
  const party = first.role === 'engine' ? (childOf(first) ?? 'coordinator') : first.party;
  return { role: first.role, party, phrases, text: phrases.join('; '), form: formOf(first) };
}
