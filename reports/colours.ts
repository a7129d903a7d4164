/**
 * Declares `TextColours`, the colours of a report as functions that wrap a text. `bin/` passes in the terminal's colours or `NO_COLOURS`, so that a
 * report depends only on its arguments.
 */
import type { PropertyVerdict } from '../properties/results/verdict.ts';

type ColourFunction = (text: string) => string;

export interface TextColours {
  readonly bold: ColourFunction;
  readonly dim: ColourFunction;
  readonly red: ColourFunction;
  readonly green: ColourFunction;
  readonly yellow: ColourFunction;
  readonly cyan: ColourFunction;
  /** The width of the terminal, which would break a longer line inside a word. */
  readonly columns?: number | undefined;
}

const same: ColourFunction = (text) => text;

export const NO_COLOURS: TextColours = { bold: same, dim: same, red: same, green: same, yellow: same, cyan: same };

const MIN_ROOM = 30;

/** The room for text after an indent: `usual`, or less in a narrow terminal. */
export const availableWidth = ({ columns }: TextColours, indent: number, usual = 110): number =>
  Math.max(MIN_ROOM, Math.min(usual, (columns || Infinity) - indent));

const COLOUR: Readonly<Record<PropertyVerdict, 'green' | 'red' | 'yellow'>> = {
  held: 'green',
  violated: 'red',
  'not exercised': 'yellow',
  'not judged': 'yellow',
};

export function colourOfVerdict(verdict: PropertyVerdict, colours: TextColours): ColourFunction {
  return colours[COLOUR[verdict]];
}

/** Prints the verdict `held` as "passed", because in prose "held" means reserved. Only JSON and the last line, which scripts read, keep `held`. */
export const verdictText = (verdict: string): string => (verdict === 'held' ? 'passed' : verdict);
