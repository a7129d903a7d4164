/**
 * A provider without a webhook tells a shop nothing when a buyer pays on a payment page. The shop learns of it in a later request,
 * such as that of its return page. Until that request is sent, the worker may know nothing of the payment.
 */
import type { Violation } from '../check/check.ts';
import { actionsBefore, isReturnPage } from '../file/flows.ts';
import type { Action, Spec } from '../file/spec.ts';
import { callsIn } from '../history/events.ts';
import type { History } from '../history/history.ts';
import type { RunParts } from './run-parts.ts';

type Run = Pick<RunParts, 'spec' | 'action'>;

/** The effect of a payment page, and the order that it is for. */
interface Payment {
  readonly effect: string;
  readonly order: string;
}

/** Whether the violation is about such a payment, for which this run has yet to send that request. */
export function isLeftToLaterRequest(violation: Violation, run: Run, history: History): boolean {
  const isStillToBeSent = ({ name }: Action, { order }: Payment) =>
    !history.operations.some((operation) => operation.name === name && operation.order === order);
  return paymentsWithoutWebhook(run.spec, history)
    .filter((payment) => isAbout(violation, payment, run.spec))
    .some((payment) => actionsThatLearnOf(payment, run).some((action) => isStillToBeSent(action, payment)));
}

function paymentsWithoutWebhook(spec: Spec, { events }: History): readonly Payment[] {
  const hasWebhook = (service: string) => spec.services.some(({ name, webhook }) => name === service && webhook);
  return callsIn(events).flatMap(({ isPage, to, effect, subject }) =>
    isPage && effect !== null && !hasWebhook(to) ? [{ effect, order: subject }] : [],
  );
}

function isAbout({ rule, name, order }: Violation, payment: Payment, { allOrNone = [] }: Spec): boolean {
  if (rule === 'EFFECT-ALL-OR-NONE') return allOrNone.includes(payment.effect);
  return name === payment.effect && order?.name === payment.order;
}

/** The actions of this run that make or hold the payment: the tested one, those before it, and the return page that follows them. */
function actionsThatLearnOf({ effect }: Payment, { spec, action: tested }: Run): readonly Action[] {
  if (tested === undefined) return [];
  const planned = [...actionsBefore(tested, spec), tested];
  const lastToClaim = planned.findLast(({ claims }) => claims.has(effect));
  if (lastToClaim === undefined) return [];
  const comesNext = (action: Action) =>
    action.after.includes(lastToClaim.name) && actionsBefore(action, spec).every((each) => planned.includes(each));
  const returnPages = spec.actions.filter(
    (action) => comesNext(action) && isReturnPage(action, effect, lastToClaim.claims.get(effect)),
  );
  const makesOrHoldsIt = ({ claims }: Action) => claims.get(effect) === 'stands' || claims.get(effect) === 'held';
  return [...planned, ...returnPages].filter((action) => makesOrHoldsIt(action) && action.atMost !== 0);
}
