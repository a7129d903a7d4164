/**
 * Has two indexes over texts. `templates.ts` and `values.ts` look up every value of a recording in all earlier ones, and with these indexes the time for that
 * grows only with the size of the recording.
 */

/** Adds the item to the list under the key. */
export function appendUnder<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

/** Finds which of many short texts occur in another one. */
export class SubstringIndex {
  private readonly ranks = new Map<string, number>();
  private readonly lengths = new Set<number>();

  constructor(texts: readonly string[] = []) {
    for (const text of texts) this.add(text);
  }

  add(text: string): void {
    if (!this.ranks.has(text)) this.ranks.set(text, this.ranks.size);
    this.lengths.add(text.length);
  }

  /** Returns the texts that occur in `whole`, in the order in which they were added. */
  within(whole: string): readonly string[] {
    const { ranks, lengths } = this;
    /** A native search for each text is faster until there are many of them. */
    if (ranks.size <= FEW_PER_LENGTH * lengths.size) return [...ranks.keys()].filter((text) => whole.includes(text));
    const found = new Set<string>();
    for (const length of lengths)
      for (let start = 0; start + length <= whole.length; start++) {
        const part = whole.slice(start, start + length);
        if (ranks.has(part)) found.add(part);
      }
    return [...found].sort((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
  }
}

const FEW_PER_LENGTH = 50;

const wordsIn = (text: string): readonly string[] => text.match(/[A-Za-z\d]+/g) ?? [];

/** Finds which of many long texts may contain a short one, by the runs of letters and digits in them. */
export class WordIndex<Item> {
  private readonly itemsByWord = new Map<string, Item[]>();

  add(item: Item, text: string): void {
    for (const word of new Set(wordsIn(text))) appendUnder(this.itemsByWord, word, item);
  }

  /** Returns the items that have the rarest word of the text, in the order in which they were added. */
  candidatesFor(text: string): readonly Item[] {
    const lists = wordsIn(text).map((word) => this.itemsByWord.get(word) ?? []);
    return lists.reduce((rarest, list) => (list.length < rarest.length ? list : rarest), lists[0] ?? []);
  }
}
