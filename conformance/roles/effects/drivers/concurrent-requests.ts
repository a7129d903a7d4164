/** The requests that an action is tried with: another action, a copy of itself, itself for another customer, or a webhook. */
import type { FlowFaultName } from '../../../search/faults.ts';
import { actionsBefore } from '../file/flows.ts';
import { type Action, allowed, type Spec } from '../file/spec.ts';
import { parsePoint } from '../history/points.ts';
import type { Baseline } from './run-options.ts';

export interface ConcurrentRequest {
  /** As the ids of fault points have it. */
  readonly name: string;
  readonly action: Action;
  /**
   * - `copy`: the very same request again.
   * - `own`: a further action of the same customer.
   * - `next`: an action that can be sent only once the tested one has its response.
   * - `other customer`: the tested action for another customer.
   * - `webhook`: the event that the program is handling, once more.
   * - `payment`: the customer pays after all.
   */
  readonly kind: 'copy' | 'own' | 'next' | 'other customer' | 'webhook' | 'payment';
  /** Its action is sent beforehand, and what meets the tested action are the webhooks that it has caused. */
  readonly isLate?: true;
  /** The ways in which it meets the tested action. */
  readonly faults: readonly FlowFaultName[];
}

/** After the tested action, while one of its calls is held, or at the same moment. */
export const MEETINGS: readonly FlowFaultName[] = ['followed', 'rival', 'together'];

/** The name of the very same request, sent again. */
export const COPY = 'its copy';

export const isSentByClient = ({ kind, isLate }: ConcurrentRequest): boolean => kind !== 'payment' && isLate !== true;

/** Browsers repeat any request. A call of a tool is repeated only under a key. */
export const mayRepeat = ({ idempotent }: Action, { key, kind }: Spec): boolean =>
  idempotent ?? (key !== undefined || kind !== 'mcp');

/** Whether steps or actions are taken only for its sake. They may send the tested action down another path. */
export function needsPreparation({ kind, isLate, action }: ConcurrentRequest, tested: Action, spec: Spec): boolean {
  if (isLate) return true;
  if (kind === 'other customer') return action.after.length > 0 || spec.given.some(({ once }) => once !== true);
  const needsFurtherActions = actionsBefore(action, spec).some((each) => !actionsBefore(tested, spec).includes(each));
  return kind === 'own' && (needsFurtherActions || spec.given.some(({ before }) => before === action.name));
}

/** Until the run without faults is known, every action counts as one that may cause webhooks. */
export function concurrentRequestsFor(tested: Action, spec: Spec, root?: Baseline): readonly ConcurrentRequest[] {
  const faults = allowed(MEETINGS, spec, tested);
  const onlyRival = faults.filter((fault) => fault === 'rival');
  const exceptTogether = faults.filter((fault) => fault !== 'together');
  const earlier = actionsBefore(tested, spec);
  const isLater = (action: Action) => actionsBefore(action, spec).includes(tested);
  const isNext = (action: Action) =>
    isLater(action) && actionsBefore(action, spec).every((before) => before === tested || earlier.includes(before));
  const mayComeAnew = (action: Action) =>
    mayRepeat(action, spec) && (spec.key === undefined || allowed(['new-key'], spec, action).length > 0);
  const others = spec.actions.filter((action) => action !== tested && !isLater(action));

  const own = (action: Action): ConcurrentRequest => ({ name: action.name, action, kind: 'own', faults });
  /** The faults `repeat` and `overlap` already send a copy after the request and with it. */
  const copy: ConcurrentRequest = { name: COPY, action: tested, kind: 'copy', faults: onlyRival };
  const underNewKey: ConcurrentRequest = { ...own(tested), name: `${tested.name} under a new key` };
  const stranger: ConcurrentRequest = {
    ...own(tested),
    name: `${tested.name} of another customer`,
    kind: 'other customer',
  };
  const payment: ConcurrentRequest = {
    name: 'the late payment',
    action: tested,
    kind: 'payment',
    faults: exceptTogether,
  };

  /** Only `followed` brings an earlier action's webhook after this one, so `--only webhook-late` keeps that much of it. */
  const keepsLateWebhooks =
    spec.unselected?.includes('followed') &&
    !tested.without?.includes('followed') &&
    allowed(['webhook-late'], spec).length > 0;
  const lateWebhookOf = (request: ConcurrentRequest): ConcurrentRequest => ({
    ...request,
    name: `the late webhook of ${request.name}`,
    isLate: true,
    faults: keepsLateWebhooks && earlier.includes(request.action) ? ['followed', ...exceptTogether] : exceptTogether,
  });

  return [
    { ...copy, name: 'the webhook again', kind: 'webhook' },
    ...(mayRepeat(tested, spec) ? [copy] : []),
    ...(spec.key !== undefined && mayComeAnew(tested) ? [underNewKey] : []),
    ...others.filter((action) => mayComeAnew(action) || !earlier.includes(action)).map(own),
    ...spec.actions
      .filter(isNext)
      .map((action): ConcurrentRequest => ({ ...own(action), kind: 'next', faults: onlyRival })),
    stranger,
    ...(tested.unpaid === true ? [payment] : []),
    ...[...others.map(own), stranger]
      .filter(({ action }) => mayCauseLateWebhook(action, spec, root))
      .map(lateWebhookOf),
  ];
}

function mayCauseLateWebhook({ name }: Action, { services }: Spec, root: Baseline | undefined): boolean {
  if (root === undefined) return services.some(({ webhook }) => webhook !== undefined);
  return root.points.some(({ id, faults }) => faults.includes('webhook-late') && parsePoint(id).scope === name);
}
