/** The package has no declarations. */
declare module 'talisman/metrics/damerau-levenshtein.js' {
  export default function damerauLevenshtein(one: string, other: string): number;
}
