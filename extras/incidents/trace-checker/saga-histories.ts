/**
 * This tree has the histories of the sagas that were checked and violate nothing. Each node is one history, and each edge is one further
 * line. Sagas of one workflow take few different paths, so most of them follow a known history to its end, and `composite-check.ts` runs no
 * monitor for them.
 *
 * Two histories are the same if their lines differ only in what no property of a saga depends on: the saga's name, the numbers of lines,
 * the spelling of keys (which keys are equal does matter), and times, as long as no line sets a time limit.
 */
import type { Observation } from '../../../model/observation.ts';
import type { TraceProperty } from '../../../properties/results/trace-result.ts';
import { setsTimeLimit } from '../../../properties/saga/repeats.ts';

const MAX_BRANCHES = 32;
const MAX_HISTORIES = 20_000;

type Fields = Readonly<Record<string, unknown>>;

export class SagaHistory {
  /** These are the results of a saga that ends with this history, once one has ended so. */
  results: readonly TraceProperty[] | undefined;
  private readonly next: { readonly line: Observation; readonly key: number; readonly history: SagaHistory }[] = [];
  /** All nodes share this count of the nodes that may still be added. */
  private readonly room: { left: number };

  constructor(room = { left: MAX_HISTORIES }) {
    this.room = room;
  }

  /** Returns the known history that has this further line. `key` is the index of the line's idempotency key among those of its saga, or -1. */
  after(line: Observation, key: number): SagaHistory | undefined {
    for (const each of this.next) if (each.key === key && isAlike(each.line, line)) return each.history;
    return undefined;
  }

  /** Adds the history with a further line, which must have violated nothing. The result is undefined if that history cannot be shared. */
  extend(line: Observation, key: number): SagaHistory | undefined {
    if (this.room.left === 0 || this.next.length === MAX_BRANCHES || setsTimeLimit(line)) return undefined;
    const history = new SagaHistory(this.room);
    this.room.left--;
    this.next.push({ line, key, history });
    return history;
  }
}

const isIrrelevant = (name: string): boolean =>
  name === 'seq' || name === 'at' || name === 'cause' || name === 'composite' || name === 'key';

function isAlike(a: Fields, b: Fields): boolean {
  let surplus = 0;
  for (const name in a) {
    if (isIrrelevant(name)) continue;
    if (!isEqual(a[name], b[name])) return false;
    surplus++;
  }
  for (const name in b) if (!isIrrelevant(name)) surplus--;
  return surplus === 0;
}

/** Compares two JSON values deeply. */
function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item, index) => isEqual(item, b[index]));
  let surplus = 0;
  for (const name in a) {
    if (!isEqual((a as Fields)[name], (b as Fields)[name])) return false;
    surplus++;
  }
  for (const _ in b) surplus--;
  return surplus === 0 && !Array.isArray(b);
}
