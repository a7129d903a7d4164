/**
 * Lists the handlers of a role that no step has triggered so far. A pass says nothing about them, so `verify` warns. A handler has a `mistake` if its
 * event can never come. The author silences both by listing the event under `unreachable`.
 */
import {
  adviceToListAsUnreachable,
  isListedAsUnreachable,
  type UnreachableEventsByMachine,
} from '../../../model/machine/unreachable.ts';
import { type Chart, namedTransitions, RESTART, triggerOf } from '../../../model/system/chart.ts';
import type { ModelledParty, UntriggeredHandler } from '../../../model/system/model.ts';

export interface RoleHandlers {
  readonly role: string;
  readonly chart: Chart;
  readonly parties: readonly ModelledParty[];
  /** The handled events that no chart visibly sends, and that the role does not list. */
  readonly unsent: readonly string[];
  readonly crashes: boolean;
}

/** Returns the names by which `unreachable` knows the handlers of a chart, such as `PAY`, `after 500` or `error`. */
export const triggersOf = ({ nodes }: Chart): readonly string[] => [
  ...new Set(nodes.flatMap(namedTransitions).map(({ transition }) => triggerOf(transition))),
];

function mistakeOf({ role, unsent, crashes }: RoleHandlers, event: string): string | undefined {
  if (event === RESTART && !crashes)
    return `${role} handles ${RESTART}, but it never crashes: add it to \`faults.crash\`, ${adviceToListAsUnreachable(role, event)}`;
  if (!unsent.includes(event)) return undefined;
  return `${role} handles "${event}", but nothing has sent or raised it: start its timer, list it in \`spontaneous\` or \`faults\`, ${adviceToListAsUnreachable(role, event)}`;
}

/** A branch without a target and actions only keeps an outer handler from being taken, so it is left out. */
export function idleHandlersOf(
  handlers: RoleHandlers,
  unreachable: UnreachableEventsByMachine | undefined,
): readonly UntriggeredHandler[] {
  const { role, chart, parties } = handlers;
  const coverages = parties.flatMap(({ behaviour }) => behaviour.coverage?.() ?? []);
  return chart.nodes.flatMap(namedTransitions).flatMap(({ name, transition }) => {
    const event = triggerOf(transition);
    const isInert = transition.target === undefined && transition.actions.length === 0;
    const isTaken = coverages.some(({ transitions }) => transitions.get(name) === true);
    if (isTaken || isInert || event === 'always' || isListedAsUnreachable(unreachable, role, event)) return [];
    return { role, name, event, mistake: mistakeOf(handlers, event) };
  });
}
