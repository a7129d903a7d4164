/**
 * Prints the guards and actions of a chart as text, such as `send VOTE PREPARED, start the timer reservation`, for the
 * reports that list transitions. A function that an author has written is shown as its source.
 */

import type { AnyStateMachine } from 'xstate';
import { isObject } from '../input.ts';
import type { Output } from '../outputs.ts';
import type { DeclaredSend } from '../system/messages.ts';
import { dottedPathOfStateValue } from './statechart.ts';

/** XState's helpers return functions, which keep the author's arguments in these properties. */
interface XStateHelper {
  readonly name: string;
  /** The operands of `and`, `or` and `not`. */
  readonly guards?: readonly unknown[];
  /** The argument of `stateIn`. */
  readonly stateValue?: unknown;
  /** The argument of `assign`. */
  readonly assignment?: unknown;
  /** The argument of `raise`. */
  readonly event?: unknown;
  /** The argument of `enqueueActions`. */
  readonly collect?: unknown;
  /** What our own `send` and `reply` send. */
  readonly sends?: DeclaredSend;
}

/** A value as source code on one line. Of an arrow function only the body is shown. */
function sourceOf(written: unknown): string {
  if (typeof written === 'function')
    return String(written)
      .replace(/\s+/g, ' ')
      .replace(/^(\(.*?\)|\w+) ?=> ?/, '')
      .replace(/^\((\{.*\})\)$/, '$1');
  if (typeof written !== 'object' || written === null || Array.isArray(written)) return JSON.stringify(written);
  const fields = Object.entries(written).map(([name, value]) => `${name}: ${sourceOf(value)}`);
  return `{ ${fields.join(', ')} }`;
}

function eventText({ type, ...fields }: { readonly type: string }): string {
  const values = Object.entries(fields).map(([name, value]) =>
    typeof value === 'string' ? value : `${name}=${sourceOf(value)}`,
  );
  return [type, ...values].join(' ');
}

function outputText(output: Output): string {
  switch (output.type) {
    case 'send':
      return `send ${eventText(output.message)}${output.to === undefined ? '' : ` to ${output.to}`}`;
    case 'call':
      return output.access.operation === 'read' ? 'read the log' : `write ${output.access.value} to the log`;
    case 'observe':
      return `observe ${eventText(output.observation)}`;
    case 'arm':
      return `${output.mode} the timer ${output.timer}`;
    case 'disarm':
      return `stop the timer ${output.timer}`;
    default:
      return eventText(output);
  }
}

/** `chart-names.ts` gives each inline function a name, which the author has never seen. */
const withSource = (name: string, source: string): string =>
  /^inline \d+ in /.test(name) ? source : `${name} (${source})`;

/**
 * Whether a guard is true in every situation. A built-in guard without parameters reads neither context nor event, so
 * the draft's rules have fixed its result. XState's helpers, which have the property `check`, cannot be called
 * directly.
 */
function isAlwaysTrue(guard: unknown): boolean {
  if (typeof guard !== 'function') return false;
  const isConstant = guard.length === 0 && !('check' in guard);
  return isConstant && guard() === true;
}

export class ChartPrinter {
  private readonly edited: AnyStateMachine['implementations'];
  private readonly builtIn: AnyStateMachine['implementations'];

  /**
   * `machine` is `builtIn` after an author's edits. A guard or action that the author has replaced shows its source.
   */
  constructor(machine: AnyStateMachine, builtIn: AnyStateMachine) {
    this.edited = machine.implementations;
    this.builtIn = builtIn.implementations;
  }

  /** The text is empty if there is no guard, or if it is a built-in one that is always true. */
  ofGuard(guard: unknown): string {
    if (guard === undefined) return '';
    const isBuiltIn = typeof guard === 'string' && !this.isReplaced('guards', guard);
    return isBuiltIn && isAlwaysTrue(this.builtIn.guards[guard]) ? '' : this.condition(guard);
  }

  ofActions(actions: readonly unknown[]): string {
    return actions.map((action) => this.action(action)).join(', ');
  }

  private isReplaced(kind: 'guards' | 'actions', name: string): boolean {
    return this.edited[kind][name] !== this.builtIn[kind][name];
  }

  private condition(guard: unknown): string {
    if (typeof guard === 'string')
      return this.isReplaced('guards', guard) ? withSource(guard, this.condition(this.edited.guards[guard])) : guard;
    if (typeof guard !== 'function') return this.withParameters(guard);
    const { name, guards, stateValue } = guard as XStateHelper;
    if (stateValue !== undefined) return `in ${dottedPathOfStateValue(stateValue)}`;
    if (guards === undefined) return sourceOf(guard);
    const operands = guards.map((operand) => this.condition(operand));
    /** A bundler may add digits to the names of `and`, `or` and `not`. */
    const operator = name.replace(/\d+$/, '');
    return operator === 'not' ? `not ${operands[0]}` : `(${operands.join(` ${operator} `)})`;
  }

  /** `refused with EF-081` for `{ type: 'refused with', params: { code: 'EF-081' } }`. */
  private withParameters(guard: unknown): string {
    const { type, params = {} } = Object(guard);
    if (typeof type !== 'string') return sourceOf(guard);
    const name = this.condition(type);
    return isObject(params) ? eventText({ ...params, type: name }) : `${name} ${sourceOf(params)}`;
  }

  private action(action: unknown): string {
    if (typeof action === 'string')
      return this.isReplaced('actions', action) ? withSource(action, this.action(this.edited.actions[action])) : action;
    if (typeof action === 'function') {
      const { assignment, event, collect, sends } = action as XStateHelper;
      if (sends !== undefined) return `send ${sends.message}${sends.to === undefined ? '' : ` to ${sends.to}`}`;
      if (assignment !== undefined) return `assign ${sourceOf(assignment)}`;
      return event === undefined ? sourceOf(collect ?? action) : `raise ${sourceOf(event)}`;
    }
    const { type, params } = Object(action);
    if (params === undefined) return String(type);
    return typeof params === 'function' ? `${type} ${sourceOf(params)}` : outputText({ type, ...params });
  }
}
