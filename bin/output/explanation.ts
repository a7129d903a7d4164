/** What `finality explain` prints for one id: as lines of text, and as JSON. */
export interface Explanation {
  readonly id: string;
  readonly lines: readonly string[];
  readonly data: unknown;
}

/** Returns a heading with its indented items after an empty line, or nothing if there is no item. */
export const labelledSection = (label: string, items: readonly string[]): readonly string[] =>
  items.length === 0 ? [] : ['', label, ...items.map((item) => `  ${item}`)];
