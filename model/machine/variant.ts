/**
 * Edits the chart of the draft `reference`, to add the branches of other readings of the source and of planted bugs.
 * For example, this makes a child release on its timer if the rules say so:
 *
 *     branch('PREPARED.waiting', 'TIMER.reservation', when('timer releases', rules.onReservationTimer === 'release', RELEASE));
 *
 * Users' draft files edit the result by the names of its guards and the positions of its branches, so each addition
 * says where it goes. The methods are arrow functions because callers destructure them.
 */
import { type AnyStateMachine, setup } from 'xstate';
import { type Branch, branchesIn, type ChartStateConfig, type Handler } from './redraw.ts';

/** Returns `all` with the entries of `added`, which go before the key `before`, or else at the end. */
function inserted<T>(
  all: Readonly<Record<string, T>>,
  added: Readonly<Record<string, T>>,
  before?: string,
): Record<string, T> {
  const entries = Object.entries(all);
  const position = before === undefined ? entries.length : entries.findIndex(([name]) => name === before);
  if (position < 0) throw new RangeError(`the chart has no "${before}"`);
  entries.splice(position, 0, ...Object.entries(added));
  return Object.fromEntries(entries);
}

/** `GuardArgs` is the argument of a guard. A state is named by its dotted path, and the root by the empty path. */
export class Variant<GuardArgs> {
  private readonly chart: ChartStateConfig;
  readonly guards: Record<string, unknown>;
  readonly actions: Record<string, unknown>;

  /** The chart of `reference` is edited in place. */
  constructor({ config, implementations }: AnyStateMachine) {
    this.chart = config as ChartStateConfig;
    this.guards = { ...implementations.guards };
    this.actions = { ...implementations.actions };
  }

  /** Returns the config of a state, which the caller may change in place. */
  readonly at = (path: string): ChartStateConfig =>
    (path === '' ? [] : path.split('.')).reduce((state, name) => {
      const inner = state.states?.[name];
      if (inner === undefined) throw new RangeError(`the chart has no state ${path}`);
      return inner;
    }, this.chart);

  /**
   * Defines or replaces the guard of this name, and returns `branch` with that guard. `holds` is a boolean if the rules
   * alone decide the guard.
   */
  readonly when = (
    guard: string,
    holds: boolean | ((guardArgs: GuardArgs, params: never) => boolean),
    branch: Branch = {},
  ): Branch => {
    this.guards[guard] = typeof holds === 'boolean' ? () => holds : holds;
    return { guard, ...branch };
  };

  /** Replaces a handler by what `changed` makes of its branches. `always` counts as an event. */
  readonly change = (path: string, event: string, changed: (...branches: Branch[]) => Handler): void => {
    const state = this.at(path);
    const handler = event === 'always' ? state.always : state.on?.[event];
    if (handler === undefined) throw new RangeError(`${path} does not handle ${event}`);
    if (event === 'always') state.always = changed(...branchesIn(handler));
    else state.on = { ...state.on, [event]: changed(...branchesIn(handler)) };
  };

  /** Adds branches to a handler, by default before all others. A negative position counts from the end. */
  readonly branch = (path: string, event: string, added: Branch | readonly Branch[], position = 0): void =>
    this.change(path, event, (...all) => [...all.slice(0, position), ...branchesIn(added), ...all.slice(position)]);

  /** Adds handlers to a state, before the handler of the event `before`, or else at the end. */
  readonly handle = (path: string, added: Readonly<Record<string, Handler>>, before?: string): void => {
    this.at(path).on = inserted(this.at(path).on ?? {}, added, before);
  };

  /** Adds inner states to a state, before the state `before`, or else at the end. */
  readonly nest = (path: string, added: Readonly<Record<string, ChartStateConfig>>, before?: string): void => {
    this.at(path).states = inserted(this.at(path).states ?? {}, added, before);
  };

  /** XState types a chart by the literal names of its guards and actions, and these are known only at run time. */
  machine(): AnyStateMachine {
    const { guards, actions } = this;
    return setup({ guards, actions } as never).createMachine(this.chart as never) as unknown as AnyStateMachine;
  }
}
