/** The guards and actions of a draft's chart in words. A function without a name is shown as its source. */

import type { AnyStateMachine } from 'xstate';
import { isObject } from '../input.ts';
import type { Output } from '../outputs.ts';
import { placeOf } from './statechart.ts';

/** The members of XState's own guards and actions that hold what the author has written. */
interface XStateHelper {
  readonly name: string;
  readonly guards?: readonly unknown[];
  readonly stateValue?: unknown;
  readonly assignment?: unknown;
  readonly event?: unknown;
  readonly collect?: unknown;
}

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

export class ChartWords {
  private readonly own: AnyStateMachine['implementations'];
  private readonly given: AnyStateMachine['implementations'];

  /** A named guard or action that is not the one of `given` is shown with its source. */
  constructor(machine: AnyStateMachine, given: AnyStateMachine) {
    this.own = machine.implementations;
    this.given = given.implementations;
  }

  /** Empty without a guard, and for a built-in guard that reads only the rules and holds under them. */
  ofGuard(guard: unknown): string {
    const builtIn: unknown = typeof guard === 'string' && !this.isReplaced('guards', guard) && this.given.guards[guard];
    const alwaysHolds =
      typeof builtIn === 'function' && builtIn.length === 0 && !('check' in builtIn) && builtIn() === true;
    return guard === undefined || alwaysHolds ? '' : this.condition(guard);
  }

  ofActions(actions: readonly unknown[]): string {
    return actions.map((action) => this.action(action)).join(', ');
  }

  private isReplaced(kind: 'guards' | 'actions', name: string): boolean {
    return this.own[kind][name] !== this.given[kind][name];
  }

  private condition(guard: unknown): string {
    if (typeof guard === 'string')
      return this.isReplaced('guards', guard) ? withSource(guard, this.condition(this.own.guards[guard])) : guard;
    if (typeof guard !== 'function') return this.withParameters(guard);
    const { name, guards, stateValue } = guard as XStateHelper;
    if (stateValue !== undefined) return `in ${placeOf(stateValue)}`;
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
      return this.isReplaced('actions', action) ? withSource(action, this.action(this.own.actions[action])) : action;
    if (typeof action === 'function') {
      const { assignment, event, collect } = action as XStateHelper;
      if (assignment !== undefined) return `assign ${sourceOf(assignment)}`;
      return event === undefined ? sourceOf(collect ?? action) : `raise ${sourceOf(event)}`;
    }
    const { type, params } = Object(action);
    if (params === undefined) return String(type);
    return typeof params === 'function' ? `${type} ${sourceOf(params)}` : outputText({ type, ...params });
  }
}
