/** The calls of `redraw` in one function of a draft. The machine that it returns is checked, and any other gets a warning. */
import type { AnyStateMachine } from 'xstate';
import { isObject } from '../input.ts';
import { NameRefused } from './chart-names.ts';
import { copyOf, type Redrawing, redraw } from './redraw.ts';
import { placeOfCall, remarksIn } from './surplus.ts';
import { partsOf } from './written-parts.ts';

type Change = Redrawing<Record<never, never>>;

interface Call {
  readonly machine: AnyStateMachine;
  readonly place: string;
  /** The author's code has read its chart, as it does to build another machine from it. */
  isRead: boolean;
}

/** The machine of a call as the author gets it. What its own methods read does not count. */
const notingReads = (call: Call): AnyStateMachine =>
  new Proxy(call.machine, {
    get(machine, member): unknown {
      call.isRead ||= member === 'config';
      const value: unknown = Reflect.get(machine, member);
      return typeof value === 'function' ? value.bind(machine) : value;
    },
  });

const COMMENTS = /\/\/.*|\/\*[\s\S]*?\*\//g;
/**
 * Since version 0.7.0, the next call goes on from one that stands as a statement. At run time that looks like an alternative which
 * was not chosen, so only the source tells: the call follows the end of a statement, a brace, the head of an `if`, or an `else`.
 */
const AS_STATEMENT = /(?:[;{})]|\belse)\s*(?:\w+\.)?redraw\(/;

export class Redraws {
  private readonly given: AnyStateMachine;
  private readonly copy: typeof copyOf;
  /** By what they have returned. */
  private readonly calls = new Map<AnyStateMachine, Call>();
  private readonly notes = new Set<string>();
  /** Each call begins with the result of the one before. */
  private readonly isChained: boolean;

  /** `source`: the code of the author's function. */
  constructor(given: AnyStateMachine, source: string, copy = copyOf) {
    this.isChained = AS_STATEMENT.test(source.replace(COMMENTS, ''));
    this.given = given;
    this.copy = copy;
  }

  readonly redraw = (...changes: readonly Change[]): AnyStateMachine => {
    if (changes.length === 0 || changes.some((change) => typeof change !== 'function'))
      throw new TypeError('redraw() takes a function that edits the chart');
    const place = placeOfCall(this.redraw);
    const change: Change = (states, chart) => {
      for (const each of changes) this.edit(() => each(states, chart), chart, place);
    };
    const base = (this.isChained ? this.machines.at(-1) : undefined) ?? this.given;
    const call: Call = { machine: redraw(base, change, this.copy), place, isRead: false };
    const result = notingReads(call);
    this.calls.set(result, call);
    return result;
  };

  /** Every machine that was made. */
  get machines(): readonly AnyStateMachine[] {
    return [...this.calls.values()].map(({ machine }) => machine);
  }

  /** The same machine, without the proxy that notes reads. */
  unwrapped(machine: AnyStateMachine): AnyStateMachine {
    return this.calls.get(machine)?.machine ?? machine;
  }

  /** The warnings, given the machine that the function has returned. */
  notesFor(returned: AnyStateMachine): readonly string[] {
    const others = [...this.calls.values()].filter(({ machine }) => machine.config !== returned.config);
    const isEndOfChain = this.isChained && this.machines.at(-1)?.config === returned.config;
    const noteOf = ({ place, isRead }: Call): string => {
      const alone = isRead ? 'only what is copied from it has an effect' : 'its change has no effect';
      const outcome = isEndOfChain ? 'any later redraw() goes on from it' : alone;
      return `the result of redraw()${place} is not returned, and ${outcome}: make all changes in one redraw()`;
    };
    return [...this.notes, ...others.map(noteOf)];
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
    this.notes.add(text);
  }
}

/** The reason has the line, so there is no name to look for in the file. */
const refusal = (reason: string, remedy: string): NameRefused => new NameRefused(reason, reason, remedy);

/** The warnings about surplus arguments in all machines of a draft or protocol. Throws `NameRefused`. */
export function surplusNotes(machines: unknown): readonly string[] {
  const { warnings, refusal: reason } = remarksIn(machines);
  if (reason !== undefined) throw refusal(reason, 'give each value a call, an order or a message of its own');
  return warnings;
}
