/** How a program's reaction to one event can differ from the model's. */
import { MAX_EXCERPT } from '../../../model/excerpt.ts';

export const PARTY_RULES = {
  'PARTY-STATE': 'After each event, the state and the fields that a party reports are those of its machine.',
  'PARTY-MESSAGES': 'At each event a party sends the messages that its machine sends, and no others.',
  'PARTY-TIMERS': 'At each event a party starts and cancels the timers that its machine does.',
  'PARTY-PROMISES':
    'At each event a party starts and gives up the promises that its machine does, with the same inputs.',
} as const;
export type PartyRule = keyof typeof PARTY_RULES;

/** `model` and `program` say what each has done in this respect, as in `sends RECEIPT to shop` or `taken = 5`. */
export interface Difference {
  readonly rule: PartyRule;
  readonly model: string;
  readonly program: string;
}

/** This many characters stay at the beginning of a long text, and before the place where it differs. */
const CONTEXT = 60;

/** Shortens the common beginning of two long texts. Reports cut long texts at the end, which would otherwise remove the place where they differ. */
export function withShortenedCommonStart(difference: Difference): Difference {
  const { rule, model, program } = difference;
  if (Math.max(model.length, program.length) <= MAX_EXCERPT) return difference;
  let common = 0;
  while (common < model.length && model[common] === program[common]) common++;
  /** Both cuts are at a space, because half of a secret would not be recognized and hidden. */
  const from = model.lastIndexOf(' ', CONTEXT) + 1;
  const to = model.lastIndexOf(' ', common - CONTEXT);
  if (to <= from) return difference;
  const shortened = (text: string): string => `${text.slice(0, from)}…${text.slice(to)}`;
  return { rule, model: shortened(model), program: shortened(program) };
}
