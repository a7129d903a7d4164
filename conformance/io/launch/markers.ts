/**
 * While a command is being filled, each placeholder in it is replaced by a marker: `\0N\0` stands for the value with the index N.
 * No real command contains a NUL, so a marker cannot be confused with the command's own text.
 */

export const MARKER = /\0(\d+)\0/g;

export const markerOf = (index: number): string => `\0${index}\0`;

/** The indexes of the values whose markers are in the text. */
export const markerIndexesIn = (text: string): readonly number[] =>
  [...text.matchAll(MARKER)].map(([, index]) => Number(index));
