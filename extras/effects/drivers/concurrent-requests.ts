/**
 * Lists the concurrent requests with which an action is tested. If `pay` is the tested action, they may be a copy of its request, `pay` under a new
 * key, `cancel` of the same customer, any action of another customer, or a webhook. Each can race with the tested action in up to three ways
 * (`RACE_FAULTS`), and each way is a fault. `race-points.ts` says where, and `action-race.ts` sends the request. `faultsNotExcluded` drops the faults that the
 * user has excluded.
 */

import { actionsBefore } from '../../../conformance/harness/effects-file/flows.ts';
import {
  type Action,
  faultsNotExcluded,
  type GivenStep,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import type { FlowFaultName } from '../../../conformance/harness/search/faults.ts';
import { scheduledJobsOf } from '../clock/jobs.ts';
import { parsePoint } from '../history/points.ts';
import type { Baseline } from './run-options.ts';

export interface ConcurrentRequest {
  /** The name is part of the ids of fault points, which saved failures store. */
  readonly name: string;
  readonly action: Action;
  /**
   * - `copy`: the very same request again.
   * - `own`: a further action of the same customer.
   * - `next`: an action that can be sent only once the tested one has its response.
   * - `other customer`: any action, sent for another customer.
   * - `webhook`: the event that the program is handling, once more.
   * - `payment`: the customer pays after all.
   */
  readonly kind: 'copy' | 'own' | 'next' | 'other customer' | 'webhook' | 'payment';
  /** If true, the action is sent beforehand with its webhooks withheld, and those webhooks race with the tested action. */
  readonly isLateWebhook?: true;
  /** The ways in which this request races with the tested action. */
  readonly faults: readonly FlowFaultName[];
}

/** The request is sent after the tested action (`followed`), while one of its calls is held (`rival`), or at the same moment. */
export const RACE_FAULTS: readonly FlowFaultName[] = ['followed', 'rival', 'together'];

/** The name of the very same request, sent again. */
export const DUPLICATE_REQUEST_NAME = 'its copy';

export const isSentByClient = ({ kind, isLateWebhook: isLate }: ConcurrentRequest): boolean =>
  kind !== 'payment' && isLate !== true;

/** Browsers repeat any request. A call of a tool is repeated only under a key. */
export const mayRepeat = ({ idempotent }: Action, { key, kind }: Spec): boolean =>
  idempotent ?? (key !== undefined || kind !== 'mcp');

/** Whether further steps or actions must be taken before this request can be sent. The tested action may then make other calls. */
export function needsPreparation(
  { kind, isLateWebhook: isLate, action }: ConcurrentRequest,
  tested: Action,
  spec: Spec,
): boolean {
  if (isLate) return true;
  if (kind === 'other customer') {
    const isStepOfRequest = ({ once, before }: GivenStep) =>
      once !== true && (before === undefined || before === action.name);
    return action.after.length > 0 || spec.given.some(isStepOfRequest);
  }
  const needsFurtherActions = actionsBefore(action, spec).some((each) => !actionsBefore(tested, spec).includes(each));
  return kind === 'own' && (needsFurtherActions || spec.given.some(({ before }) => before === action.name));
}

/** `root` is the run without faults. Until that is known, every action counts as one that may cause webhooks. */
export function concurrentRequestsFor(tested: Action, spec: Spec, root?: Baseline): readonly ConcurrentRequest[] {
  const allWays = faultsNotExcluded(RACE_FAULTS, spec, tested);
  const onlyRival = allWays.filter((way) => way === 'rival');
  const exceptTogether = allWays.filter((way) => way !== 'together');
  const requestOf = (
    name: string,
    kind: ConcurrentRequest['kind'],
    faults = allWays,
    action = tested,
  ): ConcurrentRequest => ({ name, action, kind, faults });

  const webhookAgain = requestOf('the webhook again', 'webhook', onlyRival);
  /** The faults `repeat` and `overlap` already send a copy after the request and with it. */
  const copy = requestOf(DUPLICATE_REQUEST_NAME, 'copy', onlyRival);
  const underNewKey = requestOf(`${tested.name} under a new key`, 'own');
  const ofOtherCustomer = requestOf(`${tested.name} of another customer`, 'other customer');
  const latePayment = requestOf('the late payment', 'payment', exceptTogether);

  const earlier = actionsBefore(tested, spec);
  const needsTested = (action: Action) => actionsBefore(action, spec).includes(tested);
  const needsNothingElse = (action: Action) =>
    actionsBefore(action, spec).every((before) => before === tested || earlier.includes(before));
  const nextActions = spec.actions
    .filter((action) => needsTested(action) && needsNothingElse(action))
    .map((action) => requestOf(action.name, 'next', onlyRival, action));
  const otherActions = spec.actions
    .filter((action) => action !== tested && !needsTested(action))
    .map((action) => requestOf(action.name, 'own', allWays, action));

  /** A scheduled job belongs to no customer, so it is among `otherActions` already. */
  const isJob = (action: Action) => scheduledJobsOf(spec).some(({ name }) => name === action.name);
  const otherActionsOfOtherCustomer = spec.actions
    .filter((action) => action !== tested && !isJob(action))
    .map((action) =>
      requestOf(
        `${action.name} of another customer`,
        'other customer',
        faultsNotExcluded(allWays, spec, action),
        action,
      ),
    );

  const lateWebhookOf = (request: ConcurrentRequest): ConcurrentRequest => {
    const isAlsoFollowed = keepsFollowedForWebhooks(tested, spec) && earlier.includes(request.action);
    const faults = isAlsoFollowed ? (['followed', ...exceptTogether] as const) : exceptTogether;
    return { ...request, name: `the late webhook of ${request.name}`, isLateWebhook: true, faults };
  };
  const lateWebhooks = [...otherActions, ofOtherCustomer]
    .filter(({ action }) => mayCauseLateWebhook(action, spec, root))
    .map(lateWebhookOf);

  return [
    webhookAgain,
    ...(mayRepeat(tested, spec) ? [copy] : []),
    ...(spec.key !== undefined && maySendAgain(tested, spec) ? [underNewKey] : []),
    ...otherActions.filter(({ action }) => !earlier.includes(action) || maySendAgain(action, spec)),
    ...nextActions,
    ofOtherCustomer,
    ...otherActionsOfOtherCustomer,
    ...(tested.unpaid === true ? [latePayment] : []),
    ...lateWebhooks,
  ];
}

/** Whether a customer may take this action a second time. If the file has keys, that means the fault `new-key`. */
const maySendAgain = (action: Action, spec: Spec): boolean =>
  mayRepeat(action, spec) && (spec.key === undefined || faultsNotExcluded(['new-key'], spec, action).length > 0);

/**
 * A user who says `--only webhook-late` also expects an earlier action's webhook to arrive after the tested action. That is done by
 * the fault `followed`, so it is kept for those webhooks although `--only` leaves it out.
 */
const keepsFollowedForWebhooks = (tested: Action, spec: Spec): boolean =>
  spec.unselected?.includes('followed') === true &&
  !tested.without?.includes('followed') &&
  faultsNotExcluded(['webhook-late'], spec).length > 0;

function mayCauseLateWebhook({ name }: Action, { services }: Spec, root: Baseline | undefined): boolean {
  if (root === undefined) return services.some(({ webhook }) => webhook !== undefined);
  return root.points.some(({ id, faults }) => faults.includes('webhook-late') && parsePoint(id).scope === name);
}
