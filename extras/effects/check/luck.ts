/**
 * Warnings for a run that ended well only by luck. For example, the program retried a charge under a new idempotency key, and
 * nothing was doubled only because the first try had been lost.
 *
 * The rules look only at what is left in the end. Here every call for an effect is translated into the observations of a saga,
 * so that the monitors of `properties/saga` can check the way there.
 *
 * In a saga, an *inverse* is the undo of a step, and `step.resolved` says that a lookup has settled an unknown outcome. An effect with `atLeastOnce` may have
 * duplicates.
 */

import {
  hasWorker,
  isCreating,
  isRead,
  isReverting,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn, changesIn, type Event } from '../../../conformance/harness/events/events.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { operationsFor, type RunHistory } from '../history/history.ts';
import { sentAt, timeOf } from '../history/time.ts';
import type { Account } from './accounts.ts';
import { type SagaStepObservation, sagaPropertiesViolatedBy } from './monitors.ts';

const WARNINGS = {
  'SAGA-DOUBLE': { name: 'undone-double', text: 'took effect a second time, although only one is left in the end' },
  'SAGA-KEY': { name: 'retry-without-key', text: 'was repeated without the key of its first try' },
  'SAGA-UNKNOWN': {
    name: 'acted-while-unknown',
    text: 'was undone or reported while the outcome of a call was unknown',
  },
} as const;
const PROPERTIES = Object.keys(WARNINGS) as (keyof typeof WARNINGS)[];

/** The saga has two steps: the call that begins the effect (`do` or `prepare`), and the one that commits its hold. */
const BEGIN = 'begin';
const COMMIT = 'commit';

const sendingTimeOf = (event: Event): number => (event.type === 'call' ? sentAt(event) : timeOf(event));

/** Returns the warnings for one account at a provider. `warnings.ts` calls it. */
export function nearMissWarningsFor(account: Account, spec: Spec, history: RunHistory): readonly Remark[] {
  const { effect, events } = account;
  if (effect.atLeastOnce === true) return [];
  const takesKeys = spec.services.some(({ name, key }) => name === effect.at && key !== undefined);
  const ownEvents = new Set(events);
  const withWebhooks = history.events.filter((event) => ownEvents.has(event) || isWebhookAbout(account, event));
  /**
   * A call that the harness has delayed is recorded after its retry, although the program had given it up before. So the events are sorted by when they were
   * sent.
   */
  const asSent = withWebhooks.toSorted((a, b) => sendingTimeOf(a) - sendingTimeOf(b));
  const observations = [...observationsOf(asSent, takesKeys), ...reportedEndOf(account, spec, history)];
  const violated = sagaPropertiesViolatedBy(PROPERTIES, [BEGIN, COMMIT], observations);

  /** A fallback to another route rightly has another key. */
  const beginningCalls = callsIn(events).filter(({ verb }) => isCreating(verb));
  const hasFallback = new Set(beginningCalls.map(({ label }) => label)).size > 1;
  const warned = PROPERTIES.filter((id) => violated.includes(id) && !(id === 'SAGA-KEY' && hasFallback));
  return warned.map((id) => {
    const { name, text } = WARNINGS[id];
    return remark(name, `${effect.name} ${text} (${id})`, { subject: effect.name, rules: [id] });
  });
}

function isWebhookAbout({ effect, order }: Account, event: Event): boolean {
  if (event.type !== 'call' || event.news?.effect !== effect.name) return false;
  return order.name === null || event.subject === order.name;
}

/** Returns the end of the saga, if the program has reported an outcome. A program that has given its job up, or has merely ended, has reported none. */
function reportedEndOf({ expected, order }: Account, spec: Spec, history: RunHistory): readonly SagaStepObservation[] {
  const hasMerelyEnded =
    expected === 'settled' && operationsFor(order, history).some(({ outcome }) => outcome === 'ended');
  const mayHaveGivenUp = expected === 'settled' && (hasWorker(spec) || spec.server !== undefined);
  if (expected === 'open' || mayHaveGivenUp || hasMerelyEnded) return [];
  return [[{ type: 'saga.closed', state: expected === 'gone' ? 'compensated' : 'success' }]];
}

function observationsOf(events: readonly Event[], takesKeys: boolean): readonly SagaStepObservation[] {
  const knownIds = new Set<string>();
  /** This set has the step and key of each call that has succeeded so far. */
  const succeeded = new Set<string>();
  const keyOf = keysOfTries();
  return events.flatMap((event, index): readonly SagaStepObservation[] => {
    /** Each new resource at the provider means that the first step has taken effect once more. */
    const created: SagaStepObservation[] = [];
    for (const { id, to } of changesIn(event)) {
      if (to === 'gone' || knownIds.has(id)) continue;
      knownIds.add(id);
      created.push([{ type: 'step.committed' }, BEGIN]);
    }
    if (event.type !== 'call') return created;

    // `news` is set for a webhook, and says which effect it reports on.
    const { verb, news } = event;
    if (news?.isOfHold === true) return resolvedBy(event, BEGIN);
    if (news !== undefined || isRead(verb)) return [...resolvedBy(event, BEGIN), ...resolvedBy(event, COMMIT)];
    if (isReverting(verb))
      return [[{ type: 'inverse.called', key: `undo-${verb}` }, BEGIN], ...resolvedBy(event, COMMIT)];

    const step = verb === 'commit' ? COMMIT : BEGIN;
    /** If a call should have a key, each try without one counts as having a new key. Otherwise all tries count as having the same. */
    const shouldHaveKey = takesKeys && isCreating(verb);
    const key = event.key ?? (shouldHaveKey ? `none-${index}` : `${verb}`);
    /** A second worker may repeat a call that has succeeded. If that repeat gets no response, the outcome is known all the same. */
    const isKnownAnyway = event.outcome === 'unknown' && succeeded.has(`${step} ${key}`);
    if (event.outcome === 'ok' && key === event.key) succeeded.add(`${step} ${key}`);
    return [
      [{ type: 'step.called', key: keyOf(event, step, key) }, step],
      ...created,
      ...(isKnownAnyway ? [] : responseTo(event, step)),
    ];
  });
}

/**
 * Returns a function that gives the key which the monitor sees for a try. A new key is right while every earlier try of the step was definitely refused, so the
 * monitor gets such a key as that of the first try.
 */
function keysOfTries(): (call: CallEvent, step: string, key: string) => string {
  const [rightKeys, mayHaveActed] = [new Set<string>(), new Set<string>()];
  return ({ outcome }, step, key) => {
    if (!mayHaveActed.has(step)) rightKeys.add(`${step} ${key}`);
    if (outcome !== 'refused') mayHaveActed.add(step);
    return rightKeys.has(`${step} ${key}`) ? `first-${step}` : key;
  };
}

/** After a lookup or an undo that has succeeded, or a webhook that the program has acknowledged, the outcome of the step is no longer unknown. */
const resolvedBy = ({ outcome }: CallEvent, step: string): readonly SagaStepObservation[] =>
  outcome === 'ok' ? [[{ type: 'step.resolved', status: 'committed' }, step]] : [];

function responseTo({ outcome, fault, failure }: CallEvent, step: string): readonly SagaStepObservation[] {
  /** Even if its body was cut off, the program has seen the status of the response. */
  const isSuccess = outcome === 'ok' || (fault === 'reply-cut' && failure === undefined);
  if (isSuccess) return [[{ type: 'step.answered', outcome: 'ok' }, step]];
  /** "Try again later" says nothing about earlier tries. */
  if (outcome === 'busy') return [];
  if (outcome === 'unknown') return [[{ type: 'step.timed.out' }, step]];
  return [[{ type: 'step.answered', outcome: 'failed' }, step]];
}
