/** The calls of `redraw` in one function of a draft. None of their changes may get lost without a word. */
import type { AnyStateMachine } from 'xstate';
import { isObject } from '../input.ts';
import { NameRefused } from './chart-names.ts';
import { copyOf, type Redrawing, redraw } from './redraw.ts';
import { redrawSitesIn } from './redraw-sites.ts';
import { placeOfCall, remarksIn } from './surplus.ts';
import { partsOf } from './written-parts.ts';

type Change = Redrawing<Record<never, never>>;

interface Call {
  readonly change: Change;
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

/** Two functions are the same only if they are one, since equal source may stand for different values. */
function isSame(a: unknown, b: unknown): boolean {
  if (isObject(a) && isObject(b)) return Object.keys({ ...a, ...b }).every((name) => isSame(a[name], b[name]));
  if (!Array.isArray(a) || !Array.isArray(b)) return a === b;
  return a.length === b.length && a.every((item, index) => isSame(item, b[index]));
}

export class Redraws {
  private readonly given: AnyStateMachine;
  private readonly copy: typeof copyOf;
  /** By what they have returned. */
  private readonly calls = new Map<AnyStateMachine, Call>();
  private readonly notes = new Set<string>();
  /** Each call begins with the result of the one before. */
  private readonly isChained: boolean;
  /** How many calls in the source have a result that is kept, and may so be alternatives. */
  private readonly maxAlternatives: number;

  /** `source`: the code of the author's function. */
  constructor(given: AnyStateMachine, source: string, copy = copyOf) {
    const { hasStatement, kept } = redrawSitesIn(source);
    this.isChained = hasStatement;
    this.maxAlternatives = hasStatement ? 0 : kept;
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
    const call: Call = { change, machine: redraw(base, change, this.copy), place, isRead: false };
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

  /**
   * The warnings, given the machine that the function has returned. If the function keeps every result, those that it does not return
   * are alternatives. Otherwise an unused result may be a change that was meant to apply, so this throws `NameRefused` if that is lost.
   */
  notesFor(returned: AnyStateMachine): readonly string[] {
    const others = [...this.calls.values()].filter(({ machine }) => machine.config !== returned.config);
    const unused = others.find(({ isRead }) => !isRead);
    const isEndOfChain = this.isChained && this.machines.at(-1)?.config === returned.config;
    const areAlternatives = this.calls.size <= this.maxAlternatives;
    if (unused !== undefined && !isEndOfChain && !areAlternatives && !this.hasAllChanges(returned))
      throw refusal(
        `the result of redraw()${unused.place} is not used, so its change would be lost`,
        'make all changes in one redraw(), and return it; of two alternatives, call only the one that is meant',
      );
    const noteOf = ({ place, isRead }: Call): string => {
      const alone = isRead ? 'only what is copied from it has an effect' : 'its change has no effect';
      const outcome = isEndOfChain ? 'any later redraw() goes on from it' : alone;
      return `the result of redraw()${place} is not returned, and ${outcome}: make all changes in one redraw()`;
    };
    return [...this.notes, ...others.map(noteOf)];
  }

  private hasAllChanges(returned: AnyStateMachine): boolean {
    const normalChartOf = (machine: AnyStateMachine): unknown => redraw(machine, () => {}).config;
    try {
      const withAll = [...this.calls.values()].reduce((machine, { change }) => redraw(machine, change), this.given);
      return isSame(normalChartOf(withAll), normalChartOf(returned));
    } catch {
      /** One change needs what another one has removed. */
      return false;
    }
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
  if (reason !== undefined) throw refusal(reason, 'give each value an order or a message of its own');
  return warnings;
}
