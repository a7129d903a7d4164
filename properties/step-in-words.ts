/** One step of a party in the words of a diagram: what it does, without what only repeats or prepares that. */
import { childOf, type Observation, type ObservationType } from '../model/observation.ts';
import { eventWords } from './event-words.ts';

/** Says the same as another observation of the same step, or nothing that a reader asks for. */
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
}

/** `said`: what was observed in the step. Undefined if that is nothing. */
export function stepInWords(said: readonly Observation[]): StepInWords | undefined {
  const told = said.filter(({ type }) => !DETAILS.has(type));
  const [first, ...others] = told.length > 0 ? told : said;
  if (first === undefined) return undefined;
  const own = [first, ...others].filter(({ party }) => party === first.party);
  const words = [...new Set(own.map(eventWords))];
  const party = first.role === 'engine' ? (childOf(first) ?? 'coordinator') : first.party;
  return { role: first.role, party, phrases: words, text: words.join(', ') };
}
