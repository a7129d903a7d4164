/**
 * This is the transition table of the joint monitor, which every observation of every run looks up. It maps a global state, a local state
 * and an observation id to the two next states and a joint verdict, all as numbers. Only this file knows how those numbers are packed.
 *
 * All transitions are in a hash table with open addressing. That table outgrows the processor's cache, so a lookup first tries a small
 * direct-mapped cache of the transitions that were used last. An entry of either is four integers:
 *
 *     global state + 1, or 0 if free | observation id and local state | next global state | joint verdict and next local state
 */

/** A transition is the offset of its entry in the cache. It is valid only until the next call of `find` or `add`. */
export type JointTransition = number;
export const NOT_FOUND: JointTransition = -1;

/** These are the offsets within an entry, whose first key has the offset 0. */
const SECOND_KEY = 1;
const NEXT_GLOBAL = 2;
const VERDICT_AND_NEXT_LOCAL = 3;
const ENTRY_SIZE = 4;
const CACHED_ENTRIES = 1 << 13;
const CACHE_SIZE = ENTRY_SIZE * CACHED_ENTRIES;
const INITIAL_ENTRIES = 1 << 10;
const LOCAL_BITS = 12;
const MAX_LOCAL_STATES = 1 << LOCAL_BITS;
const MAX_OBSERVATION_IDS = 4096;
const MAX_VERDICTS = 2 ** (32 - LOCAL_BITS);

/** Packs an observation id or a joint verdict into one integer with a local state, which gets the lowest bits. */
function withLocal(upperPart: number, local: number): number {
  return (upperPart << LOCAL_BITS) | local;
}

function hashOf(firstKey: number, secondKey: number): number {
  const hash = Math.imul(firstKey, 0x9e3779b1) ^ Math.imul(secondKey, 0x85ebca6b);
  return hash ^ (hash >>> 15);
}

/** Returns the offset of the entry with these keys, or else of the free entry in which they belong. */
function offsetIn(table: Int32Array, firstKey: number, secondKey: number): number {
  const mask = table.length - ENTRY_SIZE;
  let at = hashOf(firstKey, secondKey) & mask;
  while (table[at] !== 0 && (table[at] !== firstKey || table[at + SECOND_KEY] !== secondKey))
    at = (at + ENTRY_SIZE) & mask;
  return at;
}

function copyEntry(source: Int32Array, from: number, target: Int32Array, to: number): void {
  for (let field = 0; field < ENTRY_SIZE; field++) target[to + field] = source[from + field] as number;
}

export class JointTransitions {
  count = 0;
  private table = new Int32Array(ENTRY_SIZE * INITIAL_ENTRIES);
  private readonly cache = new Int32Array(CACHE_SIZE);

  find(global: number, local: number, observationId: number): JointTransition {
    const { cache } = this;
    const firstKey = global + 1;
    const secondKey = withLocal(observationId, local);
    const at = hashOf(firstKey, secondKey) & (CACHE_SIZE - ENTRY_SIZE);
    const isCached = cache[at] === firstKey && cache[at + SECOND_KEY] === secondKey;
    return isCached ? at : this.loadIntoCache(at, firstKey, secondKey);
  }

  nextGlobalOf(transition: JointTransition): number {
    return this.cache[transition + NEXT_GLOBAL] as number;
  }

  nextLocalOf(transition: JointTransition): number {
    return (this.cache[transition + VERDICT_AND_NEXT_LOCAL] as number) & (MAX_LOCAL_STATES - 1);
  }

  verdictOf(transition: JointTransition): number {
    return (this.cache[transition + VERDICT_AND_NEXT_LOCAL] as number) >>> LOCAL_BITS;
  }

  add(
    global: number,
    local: number,
    observationId: number,
    nextGlobal: number,
    nextLocal: number,
    verdict: number,
  ): JointTransition {
    if (observationId >= MAX_OBSERVATION_IDS) throw new RangeError('more observation ids than a key has room for');
    if (nextLocal >= MAX_LOCAL_STATES) throw new RangeError('more local states than a key has room for');
    if (verdict >= MAX_VERDICTS) throw new RangeError('more joint verdicts than a transition has room for');
    // The table stays at most half full.
    if (++this.count * 2 * ENTRY_SIZE > this.table.length) this.grow();
    const { table } = this;
    const at = offsetIn(table, global + 1, withLocal(observationId, local));
    table[at] = global + 1;
    table[at + SECOND_KEY] = withLocal(observationId, local);
    table[at + NEXT_GLOBAL] = nextGlobal;
    table[at + VERDICT_AND_NEXT_LOCAL] = withLocal(verdict, nextLocal);
    return this.find(global, local, observationId);
  }

  clear(): void {
    this.table.fill(0);
    this.cache.fill(0);
    this.count = 0;
  }

  private loadIntoCache(to: number, firstKey: number, secondKey: number): JointTransition {
    const from = offsetIn(this.table, firstKey, secondKey);
    if (this.table[from] === 0) return NOT_FOUND;
    copyEntry(this.table, from, this.cache, to);
    return to;
  }

  private grow(): void {
    const old = this.table;
    this.table = new Int32Array(old.length * 2);
    for (let from = 0; from < old.length; from += ENTRY_SIZE) {
      if (old[from] === 0) continue;
      const to = offsetIn(this.table, old[from] as number, old[from + SECOND_KEY] as number);
      copyEntry(old, from, this.table, to);
    }
  }
}
