/** Joins patterns into the source of one that matches wherever any of them does. Their flags are dropped. */
export const patternAlternatives = (...patterns: readonly RegExp[]): string =>
  patterns.map(({ source }) => source).join('|');
