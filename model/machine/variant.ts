/**
 * A reference chart with what other readings and mutations add to it. Draft files edit the result by the names of its
 * guards and the positions of its branches, so each addition says where it goes.
 */
import { type AnyStateMachine, setup } from 'xstate';
import { type Branch, branchesIn, type Handler, type NewState } from './redraw.ts';

function inserted<T>(
  all: Readonly<Record<string, T>>,
  added: Readonly<Record<string, T>>,
  before?: string,
): Record<string, T> {
  const entries = Object.entries(all);
  const place = before === undefined ? entries.length : entries.findIndex(([name]) => name === before);
  if (place < 0) throw new RangeError(`the chart has no "${before}"`);
  entries.splice(place, 0, ...Object.entries(added));
  return Object.fromEntries(entries);
}

/** `Situation`: what a guard is given. A state is named by its path, and the root by the empty one. */
export class Variant<Situation> {
  private readonly chart: NewState;
  readonly guards: Record<string, unknown>;
  readonly actions: Record<string, unknown>;

  /** The chart of `reference` is edited in place. */
  constructor({ config, implementations }: AnyStateMachine) {
    this.chart = config as NewState;
    this.guards = { ...implementations.guards };
    this.actions = { ...implementations.actions };
  }

  readonly at = (path: string): NewState =>
    (path === '' ? [] : path.split('.')).reduce((state, name) => {
      const inner = state.states?.[name];
      if (inner === undefined) throw new RangeError(`the chart has no state ${path}`);
      return inner;
    }, this.chart);

  /** A branch behind a named guard. Where the rules alone settle the guard, it is given as a boolean. */
  readonly when = (
    guard: string,
    holds: boolean | ((situation: Situation, params: never) => boolean),
    branch: Branch = {},
  ): Branch => {
    this.guards[guard] = typeof holds === 'boolean' ? () => holds : holds;
    return { guard, ...branch };
  };

  /** Replaces a handler; `always` counts as an event. */
  readonly change = (path: string, event: string, changed: (...branches: Branch[]) => Handler): void => {
    const state = this.at(path);
    const handler = event === 'always' ? state.always : state.on?.[event];
    if (handler === undefined) throw new RangeError(`${path} does not handle ${event}`);
    if (event === 'always') state.always = changed(...branchesIn(handler));
    else state.on = { ...state.on, [event]: changed(...branchesIn(handler)) };
  };

  /** Adds branches to a handler, by default before all others. A negative place counts from the end. */
  readonly branch = (path: string, event: string, added: Branch | readonly Branch[], place = 0): void =>
    this.change(path, event, (...all) => [...all.slice(0, place), ...branchesIn(added), ...all.slice(place)]);

  /** Adds handlers, before that of an event or at the end. */
  readonly handle = (path: string, added: Readonly<Record<string, Handler>>, before?: string): void => {
    this.at(path).on = inserted(this.at(path).on ?? {}, added, before);
  };

  /** Adds states, before a sibling or at the end. */
  readonly nest = (path: string, added: Readonly<Record<string, NewState>>, before?: string): void => {
    this.at(path).states = inserted(this.at(path).states ?? {}, added, before);
  };

  /** XState types a chart by the literal names of its guards and actions, and these are known only at run time. */
  machine(): AnyStateMachine {
    const { guards, actions } = this;
    return setup({ guards, actions } as never).createMachine(this.chart as never) as unknown as AnyStateMachine;
  }
}
