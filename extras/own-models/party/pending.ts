/**
 * The running timers of a party, or its open promises. The program chooses its own ids, so each one that it starts is paired with
 * one that the model starts in the same step. From then on the two must end together.
 */
import type { Difference, PartyRule } from './difference.ts';
import type { PendingChange } from './model-party.ts';

/** Adapts `Pending` to timers or to promises. `Item` is one of them in the model, and `Start` is how a program reports that it starts one. */
export interface PendingKind<Item, Start> {
  readonly rule: PartyRule;
  /** The word for messages, such as `timer`. */
  readonly noun: string;
  /** Returns the item's name in the model. */
  nameOf(item: Item): string;
  fits(item: Item, start: Start): boolean;
  /** These two texts continue the word "starts", as in "a timer of 500 ms". */
  itemText(item: Item): string;
  startText(start: Start): string;
}

export interface Reported<Start> {
  readonly start?: readonly Start[] | null | undefined;
  readonly cancel?: readonly string[] | null | undefined;
}

export class Pending<Item, Start extends { readonly id: string }> {
  private readonly kind: PendingKind<Item, Start>;
  /** The model's running items, by the program's id for each. */
  private readonly running = new Map<string, Item>();

  constructor(kind: PendingKind<Item, Start>) {
    this.kind = kind;
  }

  itemOf(id: string): Item | undefined {
    return this.running.get(id);
  }

  idOf(item: unknown): string | undefined {
    return [...this.running].find(([, each]) => each === item)?.[0];
  }

  /** Removes a timer that has fired, or a promise that has its result. */
  end(item: unknown): void {
    const id = this.idOf(item);
    if (id !== undefined) this.running.delete(id);
  }

  clear(): void {
    this.running.clear();
  }

  /** Compares one step, and updates the pairs. Starting an id that runs starts it anew. Cancelling one that does not run does nothing. */
  compare(expected: PendingChange<Item>, reported: Reported<Start> | null | undefined): readonly Difference[] {
    const { kind, running } = this;
    const starts = [...new Map((reported?.start ?? []).map((start) => [start.id, start])).values()];
    const touched = new Set([...(reported?.cancel ?? []), ...starts.map(({ id }) => id)]);
    const stopped = [...touched].flatMap((id) => (running.has(id) ? [running.get(id) as Item] : []));
    const pairs = this.paired(expected.started, starts);
    const startsAgree = pairs.size === starts.length && pairs.size === expected.started.length;
    const stopsAgree =
      stopped.length === expected.stopped.length && stopped.every((item) => expected.stopped.includes(item));
    for (const id of touched) running.delete(id);
    for (const [{ id }, item] of pairs) running.set(id, item);
    if (startsAgree && stopsAgree) return [];
    const program = this.text(stopped, starts.map(kind.startText));
    return [{ rule: kind.rule, model: this.changeText(expected), program }];
  }

  changeText({ started, stopped }: PendingChange<Item>): string {
    return this.text(stopped, started.map(this.kind.itemText));
  }

  /** Pairs the starts with the items. If several fit, an id that equals the model's name decides, and otherwise the order of the lists. */
  private paired(items: readonly Item[], starts: readonly Start[]): ReadonlyMap<Start, Item> {
    const { kind } = this;
    const pairs = new Map<Start, Item>();
    const free = new Set(items);
    for (const needsName of [true, false])
      for (const start of starts.filter((each) => !pairs.has(each))) {
        const item = [...free].find((each) => kind.fits(each, start) && (!needsName || kind.nameOf(each) === start.id));
        if (item === undefined) continue;
        pairs.set(start, item);
        free.delete(item);
      }
    return pairs;
  }

  private text(stopped: readonly Item[], started: readonly string[]): string {
    const { noun, nameOf } = this.kind;
    const parts = [
      ...stopped.map((item) => `cancels the ${noun} "${nameOf(item)}"`),
      ...started.map((each) => `starts ${each}`),
    ];
    return parts.join(', ') || `starts and cancels no ${noun}`;
  }
}
