/**
 * A schedule as a Mermaid sequence diagram. Characters that have a meaning in Mermaid are written as references, so
 * that names cannot break or change a diagram. The length stays far below Mermaid's limit of 50,000 characters.
 */
import type { ScheduleStep } from '../../properties/results/result.ts';
import { countWithNoun, sanitizedLine, truncated } from '../characters.ts';

const STEPS = 30;
const LONGEST_NAME = 40;
const LONGEST_TEXT = 100;
/** The usual greatest length of one escaped character, as in `#8230;`. */
const LONGEST_REFERENCE = 6;
const NOT_PLAIN = /[^\p{L}\p{N} .,()'/+=_?!-]/gu;

/** Returns the lines of the diagram, or none for an empty schedule. A long schedule loses its middle. */
export function sequenceDiagram(schedule: readonly ScheduleStep[]): readonly string[] {
  const isWhole = schedule.length <= STEPS;
  const first = isWhole ? schedule : schedule.slice(0, STEPS / 2);
  const last = isWhole ? [] : schedule.slice(-STEPS / 2);
  const parties = [...new Set([...first, ...last].flatMap(({ from, to }) => (to === null ? [from] : [from, to])))];
  if (parties.length === 0) return [];
  const nameOf = (party: string): string => `p${parties.indexOf(party) + 1}`;
  const line = ({ text, from, to }: ScheduleStep): string =>
    to === null
      ? `  Note over ${nameOf(from)}: ${mermaidLabel(text, LONGEST_TEXT)}`
      : `  ${nameOf(from)}->>${nameOf(to)}: ${mermaidLabel(text, LONGEST_TEXT)}`;
  const everybody = parties.length === 1 ? 'p1' : `p1,p${parties.length}`;
  const missing = countWithNoun(schedule.length - first.length - last.length, 'more step');
  return [
    'sequenceDiagram',
    ...parties.map((party) => `  participant ${nameOf(party)} as ${mermaidLabel(party, LONGEST_NAME)}`),
    ...first.map(line),
    ...(isWhole ? [] : [`  Note over ${everybody}: ${missing}`]),
    ...last.map(line),
  ];
}

/** Only a text that could take the diagram beyond Mermaid's limit is cut. */
export function mermaidLabel(text: string, longest: number): string {
  const whole = escaped(sanitizedLine(text).trim());
  if (whole.length <= longest * LONGEST_REFERENCE) return whole || '(nothing)';
  return escaped(truncated(sanitizedLine(text).trim(), longest));
}

const escaped = (text: string): string => text.replace(NOT_PLAIN, (character) => `#${character.codePointAt(0) ?? 0};`);
