/** What an action is tried with: another action, itself again, itself for another customer, or a webhook. */
import type { FlowFaultName } from '../../../search/faults.ts';
import { actionsBefore } from '../file/flows.ts';
import { type Action, allowed, type Spec } from '../file/spec.ts';
import type { Run } from './run.ts';

export interface Partner {
  /** As the names of points have it. */
  readonly name: string;
  readonly action: Action;
  /**
   * `copy`: the very same request. `own`: a further one of the same customer. `next`: one that can be sent only once the
   * action has its answer. `webhook`: the event that is being handled. `payment`: the customer pays after all.
   */
  readonly kind: 'copy' | 'own' | 'next' | 'other customer' | 'webhook' | 'payment';
  /** Its request is sent beforehand, and what meets the action are the webhooks that it has caused. */
  readonly isLate?: true;
  /** The ways in which it meets the action. */
  readonly faults: readonly Meeting[];
}

export type Meeting = FlowFaultName;

export const MEETINGS: readonly Meeting[] = ['followed', 'rival', 'together'];

export const isRequest = ({ kind, isLate }: Partner): boolean => kind !== 'payment' && isLate !== true;

export const mayRepeat = ({ idempotent }: Action, { key, kind }: Spec): boolean =>
  idempotent ?? (key !== undefined || kind !== 'mcp');

/** Whether steps or actions are taken only for the partner's sake. They may send the action down another path. */
export function needsPreparation({ kind, isLate, action: own }: Partner, action: Action, spec: Spec): boolean {
  if (isLate) return true;
  if (kind === 'other customer') return own.after.length > 0 || spec.given.some(({ once }) => once !== true);
  const isFurther = actionsBefore(own, spec).some((each) => !actionsBefore(action, spec).includes(each));
  return kind === 'own' && (isFurther || spec.given.some(({ before }) => before === own.name));
}

/** Without the run without faults, every action counts as one that may cause webhooks. */
export function partnersOf(action: Action, spec: Spec, root?: Run): readonly Partner[] {
  const faults = allowed(MEETINGS, spec, action);
  const rival = allowed(['rival'], spec, action);
  const earlier = actionsBefore(action, spec);
  const mayComeAnew = (each: Action) =>
    mayRepeat(each, spec) && (spec.key === undefined || allowed(['new-key'], spec, each).length > 0);
  const isLater = (each: Action) => actionsBefore(each, spec).includes(action);
  const isNext = (each: Action) =>
    isLater(each) && actionsBefore(each, spec).every((before) => before === action || earlier.includes(before));
  const others = spec.actions.filter((each) => each !== action && !isLater(each));
  const own = (each: Action): Partner => ({ name: each.name, action: each, kind: 'own', faults });
  /** `repeat` and `overlap` send a copy after the request and with it. */
  const copy: Partner = { name: 'its copy', action, kind: 'copy', faults: rival };
  const stranger: Partner = { name: `${action.name} of another customer`, action, kind: 'other customer', faults };
  const inTurn = faults.filter((each) => each !== 'together');
  const payment: Partner = { name: 'the late payment', action, kind: 'payment', faults: inTurn };
  /** Only `followed` brings an earlier action's event after this one, so `--only webhook-late` keeps that much of it. */
  const isOvertaking =
    spec.unselected?.includes('followed') &&
    !action.without?.includes('followed') &&
    allowed(['webhook-late'], spec).length > 0;
  const late = (partner: Partner): Partner => ({
    ...partner,
    name: `the late webhook of ${partner.name}`,
    isLate: true,
    faults: isOvertaking && earlier.includes(partner.action) ? ['followed', ...inTurn] : inTurn,
  });
  return [
    { ...copy, name: 'the webhook again', kind: 'webhook' },
    ...(mayRepeat(action, spec) ? [copy] : []),
    ...(spec.key !== undefined && mayComeAnew(action)
      ? [{ ...own(action), name: `${action.name} under a new key` }]
      : []),
    ...others.filter((each) => mayComeAnew(each) || !earlier.includes(each)).map(own),
    ...spec.actions.filter(isNext).map((each): Partner => ({ ...own(each), kind: 'next', faults: rival })),
    stranger,
    ...(action.unpaid === true ? [payment] : []),
    ...[...others.map(own), stranger].filter((each) => mayBeLate(each.action, spec, root)).map(late),
  ];
}

/** Whether the action causes a webhook that the file lets come late. */
function mayBeLate({ name }: Action, { services }: Spec, root: Run | undefined): boolean {
  if (root === undefined) return services.some(({ webhook }) => webhook !== undefined);
  return root.points.some(({ call, faults }) => call.startsWith(`${name}/`) && faults.includes('webhook-late'));
}

/** The point at which a partner meets the action: its `request`, its `answer`, or a call that it makes. */
export const pointOf = (place: string, { name }: Partner): string => `${place} and ${name}`;
