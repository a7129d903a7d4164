/** What a user should know about a run that breaks no rule. */
import { formOf, type Spec } from '../file/spec.ts';
import { stateOf } from '../history/counts.ts';
import { requestsFor } from '../history/events.ts';
import { type History, isOpen, type Operation, type Order, operationsFor, wasRefused } from '../history/history.ts';
import type { Account } from './accounts.ts';
import { luckIn } from './luck.ts';
import { excuseFor } from './queued-jobs.ts';
import type { RuleInput } from './rule.ts';
import { uncomparedEffectsOf } from './rules/all-or-none.ts';

const AMBIGUOUS =
  'two orders were open and a call to a provider named neither, so their effects there were not counted';
const HOW_TO_NAME = ' (a call names an order by {order} or a kept value)';

export function warningsOf({ spec, history, accounts }: RuleInput): readonly string[] {
  const isAmbiguous = history.orders.some((order) => order.isAmbiguous);
  const isEscalated = history.operations.some(({ outcome }) => outcome === 'escalated');
  return [
    ...accounts.filter((account) => isAskedForOnce(account, history)).flatMap((account) => luckIn(account, spec)),
    ...uncomparedEffectsOf({ spec, history, accounts }).map(
      (name) => `"allOrNone" does not check ${name}: its "same" has no value in common with that of another effect`,
    ),
    ...history.operations.flatMap((operation) => abandonedJob(operation, spec, history)),
    ...(isEscalated ? ['the program handed the order to a person'] : []),
    ...history.orders.flatMap((order) => [
      ...unlearntOutcomes(order, { spec, history, accounts }),
      ...refusedRepeat(order, spec, history),
    ]),
    ...(isAmbiguous ? [`${AMBIGUOUS}${formOf(spec) === 'actions' ? HOW_TO_NAME : ''}`] : []),
  ];
}

function abandonedJob(operation: Operation, spec: Spec, history: History): readonly string[] {
  if (wasRefused(operation) || excuseFor(operation, spec, history) !== 'given up') return [];
  const job = operation.order === null ? 'the job' : `the job of ${operation.name}`;
  return [
    `${job} was not tried again after errors of its provider, so only holds, books and invariants were checked: make sure that somebody learns of it`,
  ];
}

/** If the client has asked for an effect several times, a second call under another key may be just what it wanted. */
function isAskedForOnce({ isAtProvider, effect, order }: Account, history: History): boolean {
  const operations = operationsFor(order, history);
  const asks = (operation: Operation) => !wasRefused(operation) && operation.claims[effect.name] !== 'gone';
  const isAskedAgain = operations.some((each) => each.isRepeat || each.isRepeatedUnsafely);
  const mayHaveOtherCause = operations.some((each) => asks(each) && !Object.hasOwn(each.claims, effect.name));
  return isAtProvider && !isAskedAgain && !mayHaveOtherCause;
}

const requestText = ({ name, verb }: Pick<Operation, 'name' | 'verb'>): string =>
  verb === 'do' ? `the request for ${name}` : `the request to ${verb} ${name}`;

/** So many requests without a clear outcome show that retries do not help. */
const MANY_TRIES = 3;

function unlearntOutcomes(order: Order, { spec, history, accounts }: RuleInput): readonly string[] {
  const open = operationsFor(order, history).filter(isOpen);
  const consequence = `so its client cannot learn the outcome${whatIsLeft(order, accounts)}`;
  if (formOf(spec) === 'actions') {
    const mustBeRefused = ({ name }: Operation) => spec.actions.some((each) => each.name === name && each.atMost === 0);
    const unlearnt = open.filter((operation) => operation.isPending !== true && !mustBeRefused(operation));
    return unlearnt.map(({ name }) => `${name} got no clear answer, ${consequence}`);
  }
  const requests = requestsFor(order.name, history.events);
  const retried = open.find(({ verb }) => requests.filter((each) => each.verb === verb).length >= MANY_TRIES);
  return retried === undefined ? [] : [`${requestText(retried)} got no clear answer in any retry, ${consequence}`];
}

/** For the end of a sentence: what the order has at its providers. */
function whatIsLeft(order: Order, accounts: readonly Account[]): string {
  const left = accounts
    .filter((account) => account.order === order && account.isAtProvider && stateOf(account.changes) !== 'gone')
    .map(
      ({ effect, changes }) => `${effect.name} ${stateOf(changes) === 'held' ? 'is held' : 'stands'} at ${effect.at}`,
    );
  return left.length === 0 ? '' : `, while ${left.join(' and ')}`;
}

/** An action may rightly refuse its repeat. A client of a resource repeats because it has missed the first result. */
function refusedRepeat(order: Order, spec: Spec, history: History): readonly string[] {
  if (formOf(spec) !== 'resource' || history.clientFault !== 'repeat') return [];
  const [first, repeat] = requestsFor(order.name, history.events).slice(-2);
  const operation = operationsFor(order, history).find(({ verb }) => verb === repeat?.verb);
  const isRefused = first?.outcome === 'ok' && first.verb === repeat?.verb && repeat.outcome !== 'ok';
  if (operation === undefined || !isRefused) return [];
  return [`${requestText(operation)} had succeeded, and its repeat gets an error, not the first result`];
}
