/**
 * Declares `Paint`, the colours of a report as functions that wrap a text. `bin/` passes in the terminal's colours or `PLAIN`, so that a
 * report depends only on its arguments.
 */
import type { PropertyVerdict } from '../properties/results/verdict.ts';

type Brush = (text: string) => string;

export interface Paint {
  readonly bold: Brush;
  readonly dim: Brush;
  readonly red: Brush;
  readonly green: Brush;
  readonly yellow: Brush;
  readonly cyan: Brush;
  /** The width of the terminal, which would break a longer line inside a word. */
  readonly columns?: number | undefined;
}

const same: Brush = (text) => text;

export const PLAIN: Paint = { bold: same, dim: same, red: same, green: same, yellow: same, cyan: same };

const MIN_ROOM = 30;

/** The room for text after an indent: `usual`, or less in a narrow terminal. */
export const roomIn = ({ columns }: Paint, indent: number, usual = 110): number =>
  Math.max(MIN_ROOM, Math.min(usual, (columns || Infinity) - indent));

const COLOUR: Readonly<Record<PropertyVerdict, 'green' | 'red' | 'yellow'>> = {
  held: 'green',
  violated: 'red',
  'not exercised': 'yellow',
  'not judged': 'yellow',
};

export function verdictBrush(verdict: PropertyVerdict, paint: Paint): Brush {
  return paint[COLOUR[verdict]];
}

/** Prints the verdict `held` as "passed", because in prose "held" means reserved. Only JSON and the last line, which scripts read, keep `held`. */
export const verdictText = (verdict: string): string => (verdict === 'held' ? 'passed' : verdict);
