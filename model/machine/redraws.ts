/** The calls of `redraw` in one function of a draft. None of their changes may get lost without a word. */
import type { AnyStateMachine } from 'xstate';
import { isObject } from '../input.ts';
import { NameRefused } from './chart-names.ts';
import { copyOf, type Redrawing, redraw } from './redraw.ts';
import { placeOfCall, remarksIn } from './surplus.ts';
import { partsOf } from './written-parts.ts';

type Change = Redrawing<Record<never, never>>;

/** A call that is a statement, so that nothing can use its result. Other calls may be alternatives, of which one is returned. */
const AS_STATEMENT = /(?:[;{})]|\belse)\s*(?:\w+\.)?redraw\(/;
const COMMENTS = /\/\/.*|\/\*[\s\S]*?\*\//g;

export class Redraws {
  private readonly given: AnyStateMachine;
  private readonly copy: typeof copyOf;
  /** Each call begins with the result of the one before. */
  private readonly isChained: boolean;
  private readonly calls: { readonly machine: AnyStateMachine; readonly place: string }[] = [];
  private readonly notes: string[] = [];

  /** `source`: the code of the author's function. */
  constructor(given: AnyStateMachine, source: string, copy = copyOf) {
    this.given = given;
    this.copy = copy;
    this.isChained = AS_STATEMENT.test(source.replace(COMMENTS, ''));
  }

  readonly redraw = (...changes: readonly Change[]): AnyStateMachine => {
    if (changes.length === 0 || changes.some((change) => typeof change !== 'function'))
      throw new TypeError('redraw() takes a function that edits the chart');
    const place = placeOfCall(this.redraw);
    const base = (this.isChained ? this.calls.at(-1)?.machine : undefined) ?? this.given;
    const all: Change = (states, chart) => {
      for (const change of changes) this.edit(() => change(states, chart), chart, place);
    };
    const machine = redraw(base, all, this.copy);
    this.calls.push({ machine, place });
    return machine;
  };

  /** Every machine that was made. */
  get machines(): readonly AnyStateMachine[] {
    return this.calls.map(({ machine }) => machine);
  }

  /** The warnings, given the machine that the function has returned. Throws `NameRefused`. */
  notesFor({ config }: AnyStateMachine): readonly string[] {
    const { calls, notes, isChained, given } = this;
    const unused = calls.filter(({ machine }) => machine.config !== config);
    const isBuiltByHand = unused.length === calls.length && config !== given.config;
    const last = calls.at(-1);
    if (isChained && !isBuiltByHand && last !== undefined && unused.includes(last))
      throw refusal(`the result of redraw()${last.place} is not used, so its change would be lost`, 'return it');
    if (isBuiltByHand && !isChained) return notes;
    const outcome = isChained ? 'any later redraw() goes on from it' : 'its change has no effect';
    const noteOf = ({ place }: (typeof calls)[number]): string =>
      `the result of redraw()${place} is not returned, and ${outcome}: make all changes in one redraw()`;
    return [...notes, ...unused.map(noteOf)];
  }

  private edit(change: () => unknown, chart: object, place: string): void {
    /** The copies of a watched edit give a new proxy at each read, so nothing can be looked for in them. */
    if (this.copy !== copyOf) return void change();
    const [partsBefore, textBefore] = [partsOf(chart), JSON.stringify(chart)];
    const returned = change();
    if (!isObject(returned) || partsBefore.has(returned)) return;
    const parts = partsOf(chart);
    if (parts.has(returned)) return;
    const text = `the function of redraw()${place} returns a new object, which has no effect`;
    const isUnchanged = JSON.stringify(chart) === textBefore && [...parts].every((part) => partsBefore.has(part));
    if (isUnchanged) throw refusal(text, 'edit the states that it is given');
    this.notes.push(text);
  }
}

/** The reason has the line, so there is no name to look for in the file. */
const refusal = (reason: string, remedy: string): NameRefused => new NameRefused(reason, reason, remedy);

/** The warnings about surplus arguments in all machines of a draft or protocol. Throws `NameRefused`. */
export function surplusNotes(machines: unknown): readonly string[] {
  const { warnings, refusal: reason } = remarksIn(machines);
  if (reason !== undefined) throw refusal(reason, 'give each value an order or a message of its own');
  return warnings;
}
