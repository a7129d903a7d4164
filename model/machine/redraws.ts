/**
 * Provides the `redraw` that an author's function gets, and warns if an edit is lost. `redraw` returns an edited copy
 * of the machine, and only the machine that the function returns is checked. There are two ways to call it several
 * times:
 *
 *     ({ redraw }) => { redraw(first); return redraw(second); }       // Chained: the result has both edits.
 *     ({ redraw }) => (isFast ? redraw(first) : redraw(second))       // Alternatives: each edits the built-in machine.
 */

import type { AnyStateMachine } from 'xstate';
import { isObject } from '../input.ts';
import { type ModelNote, notesOfKind } from '../model-note.ts';
import { NameRefused } from './chart-names.ts';
import { type AsPrinted, withPrintedHandlers } from './printed-handlers.ts';
import { copyOf, type Redrawing, redraw } from './redraw.ts';
import type { RoleMachine } from './setup.ts';
import { callLineText, warningsIn } from './surplus.ts';
import { nestedValuesOf } from './written-parts.ts';

type Change = Redrawing<Record<never, never>>;

/** One call of `redraw`. */
interface Call {
  readonly machine: AnyStateMachine;
  /** Where the call stands, as ` in line 12`. */
  readonly place: string;
  /** The author's code has read `machine.config`, so it may have copied the edit into another machine. */
  isRead: boolean;
}

/** Wraps the machine in a proxy that sets `isRead`. Its methods are bound, so that their own reads do not count. */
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
 * Matches a call whose result is thrown away: one that follows `;`, a brace, the `)` of an `if`, or `else`. Such a call
 * makes sense only in a chain. At run time a chain cannot be told from alternatives, so the source has to tell.
 */
const CALL_AS_STATEMENT = /(?:[;{})]|\belse)\s*(?:\w+\.)?redraw\(/;

export class RedrawCalls {
  private readonly builtIn: RoleMachine;
  private readonly asPrinted: AsPrinted;
  private readonly copy: typeof copyOf;
  /** This is the second run of the author's function, on the proxies of `watched-edits.ts`. */
  private readonly isWatchedRun: boolean;
  /** The calls so far, each under the proxy that it has returned. */
  private readonly calls = new Map<AnyStateMachine, Call>();
  private readonly notes = new Set<string>();
  /** Each call begins with the result of the one before. */
  private readonly isChained: boolean;

  /** `source` is the code of the author's function. Only `watched-edits.ts` has another way to `copy` a chart. */
  constructor(builtIn: RoleMachine, asPrinted: AsPrinted, source: string, copy = copyOf) {
    this.isChained = CALL_AS_STATEMENT.test(source.replace(COMMENTS, ''));
    this.builtIn = builtIn;
    this.asPrinted = asPrinted;
    this.copy = copy;
    this.isWatchedRun = copy !== copyOf;
  }

  readonly redraw = (...changes: readonly Change[]): AnyStateMachine => {
    if (changes.length === 0 || changes.some((change) => typeof change !== 'function'))
      throw new TypeError('redraw() takes a function that edits the chart');
    const place = callLineText(this.redraw);
    const earlier = this.isChained ? this.machines.at(-1) : undefined;
    const base = earlier === undefined ? this.builtIn : { ...this.builtIn, machine: earlier };
    const change: Change = (states, chart) => {
      const finish = withPrintedHandlers(chart, base, this.asPrinted);
      for (const each of changes) this.edit(() => each(states, chart), chart, place);
      finish();
    };
    const call: Call = { machine: redraw(base.machine, change, this.copy), place, isRead: false };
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
  notesFor(returned: AnyStateMachine): readonly ModelNote[] {
    const others = [...this.calls.values()].filter(({ machine }) => machine.config !== returned.config);
    const isEndOfChain = this.isChained && this.machines.at(-1)?.config === returned.config;
    const noteOf = ({ place, isRead }: Call): string => {
      const alone = isRead ? 'only what is copied from it has an effect' : 'its change has no effect';
      const outcome = isEndOfChain ? 'any later redraw() goes on from it' : alone;
      return `the result of redraw()${place} is not returned, and ${outcome}: make all changes in one redraw()`;
    };
    const mayCount = ({ isRead }: Call): boolean => isEndOfChain || isRead;
    return [
      ...notesOfKind('lost-edit', this.notes),
      ...others.flatMap((call) => notesOfKind(mayCount(call) ? 'chained-redraws' : 'lost-edit', [noteOf(call)])),
    ];
  }

  /** Runs one edit. An edit must change the chart in place, so it is a mistake if it returns a new object instead. */
  private edit(change: () => unknown, chart: object, place: string): void {
    // The first run has made these checks, and a watched run must record only what the author's function reads.
    if (this.isWatchedRun) return void change();
    const [partsBefore, textBefore] = [nestedValuesOf(chart), JSON.stringify(chart)];
    const returned = change();
    if (!isObject(returned) || partsBefore.has(returned)) return;
    const parts = nestedValuesOf(chart);
    if (parts.has(returned)) return;
    const text = `the function of redraw()${place} returns a new object, which has no effect`;
    const isUnchanged = JSON.stringify(chart) === textBefore && [...parts].every((part) => partsBefore.has(part));
    if (isUnchanged) throw refusal(text, 'edit the states that it is given');
    this.notes.add(text);
  }
}

/**
 * `NameRefused` takes a name to look for in the author's file. These reasons already have their line, and need none.
 */
const refusal = (reason: string, remedy: string): NameRefused => new NameRefused(reason, reason, remedy);

/**
 * The warnings about surplus arguments (`surplus.ts`) in the machines that an author has written. It throws
 * `NameRefused` if such an argument matters, as the data in `tell('ASK', { epoch: 1 })` does if a guard reads `epoch`.
 */
export function surplusArgumentNotes(machines: unknown): readonly ModelNote[] {
  const { warnings, refusal: reason } = warningsIn(machines);
  if (reason !== undefined) throw refusal(reason, 'give each value a call, an order or a message of its own');
  return notesOfKind('surplus-argument', warnings);
}
