/** The second requests that an action is tried with: another action, itself again, or itself for another customer. */
import type { FlowFaultName } from '../../../search/faults.ts';
import { actionsBefore } from '../file/flows.ts';
import { type Action, allowed, type Spec } from '../file/spec.ts';

export interface Partner {
  /** As the names of points have it. */
  readonly name: string;
  readonly action: Action;
  /** `copy`: the very same request; `own`: a further one of the same customer; `webhook`: the event that is being handled. */
  readonly kind: 'copy' | 'own' | 'other customer' | 'webhook';
  /** The ways in which it meets the action. */
  readonly faults: readonly Meeting[];
}

export type Meeting = FlowFaultName;

const MEETINGS: readonly Meeting[] = ['followed', 'rival', 'together'];

export const mayRepeat = ({ idempotent }: Action, { key, kind }: Spec): boolean =>
  idempotent ?? (key !== undefined || kind !== 'mcp');

/** Whether steps or actions are taken only for the partner's sake. They may send the action down another path. */
export function needsPreparation({ kind, action: own }: Partner, action: Action, spec: Spec): boolean {
  if (kind === 'other customer') return own.after.length > 0 || spec.given.some(({ once }) => once !== true);
  const isFurther = actionsBefore(own, spec).some((each) => !actionsBefore(action, spec).includes(each));
  return kind === 'own' && (isFurther || spec.given.some(({ before }) => before === own.name));
}

/** An action that must come after this one is no partner: that order is the other action's own run. */
export function partnersOf(action: Action, spec: Spec): readonly Partner[] {
  const faults = allowed(MEETINGS, spec, action);
  const mayComeAnew = (each: Action) =>
    mayRepeat(each, spec) && (spec.key === undefined || allowed(['new-key'], spec, each).length > 0);
  const others = spec.actions.filter(
    (each) =>
      each !== action &&
      !actionsBefore(each, spec).includes(action) &&
      (mayComeAnew(each) || !actionsBefore(action, spec).includes(each)),
  );
  /** `repeat` and `overlap` send a copy after the request and with it. */
  const copy: Partner = { name: 'its copy', action, kind: 'copy', faults: allowed(['rival'], spec, action) };
  const anew: Partner = { name: `${action.name} under a new key`, action, kind: 'own', faults };
  return [
    { ...copy, name: 'the webhook again', kind: 'webhook' },
    ...(mayRepeat(action, spec) ? [copy] : []),
    ...(spec.key !== undefined && mayComeAnew(action) ? [anew] : []),
    ...others.map((each): Partner => ({ name: each.name, action: each, kind: 'own', faults })),
    { name: `${action.name} of another customer`, action, kind: 'other customer', faults },
  ];
}

/** The point at which a partner meets the action: its `request`, its `answer`, or a call that it makes. */
export const pointOf = (place: string, { name }: Partner): string => `${place} and ${name}`;
