/** Warnings for a run that ended well only by luck. The monitors of sagas see every call here, and not only what is left. */
import { isFirst, isInverse, isRead, type Spec } from '../file/spec.ts';
import { type CallEvent, callsIn, changesIn, type Event } from '../history/events.ts';
import type { Account } from './accounts.ts';
import { type Observed, violatedBySaga } from './monitors.ts';

const WARNINGS = {
  'SAGA-DOUBLE': 'took effect a second time, although only one is left in the end',
  'SAGA-KEY': 'was repeated without the key of its first try',
  'SAGA-UNKNOWN': 'was undone or reported while the outcome of a call was unknown',
} as const;
const PROPERTIES = Object.keys(WARNINGS) as (keyof typeof WARNINGS)[];

/** The call that begins the effect and the one that commits a hold are two steps of the saga. */
const BEGIN = 'begin';
const COMMIT = 'commit';

export function luckIn({ effect, events, expected }: Account, { services, worker }: Spec): readonly string[] {
  if (effect.atLeastOnce === true) return [];
  const takesKeys = services.some(({ name, key }) => name === effect.at && key !== undefined);
  const closing: Observed = [{ type: 'saga.closed', state: expected === 'gone' ? 'compensated' : 'success' }];
  /** A worker that has given its job up has told nobody an outcome. */
  const hasReportedEnd = expected !== 'open' && !(expected === 'settled' && worker !== undefined);
  const observations = [...observationsOf(events, takesKeys), ...(hasReportedEnd ? [closing] : [])];
  const violated = violatedBySaga(PROPERTIES, [BEGIN, COMMIT], observations);
  /** A fallback to another route rightly has another key. */
  const routes = new Set(callsIn(events).flatMap(({ verb, label }) => (isFirst(verb) ? label : [])));
  return PROPERTIES.filter((id) => violated.includes(id) && (id !== 'SAGA-KEY' || routes.size < 2)).map(
    (id) => `${effect.name} ${WARNINGS[id]} (${id})`,
  );
}

function observationsOf(events: readonly Event[], takesKeys: boolean): readonly Observed[] {
  const knownIds = new Set<string>();
  return events.flatMap((event, index): readonly Observed[] => {
    const created: Observed[] = [];
    for (const { id, to } of changesIn(event)) {
      if (to === 'gone' || knownIds.has(id)) continue;
      knownIds.add(id);
      created.push([{ type: 'step.committed' }, BEGIN]);
    }
    if (event.type !== 'call') return created;
    const { verb } = event;
    /** A read that succeeds settles both steps, and an undo that succeeds settles a commit whose outcome was unknown. */
    const settled = (step: string): Observed[] =>
      event.outcome === 'ok' ? [[{ type: 'step.resolved', status: 'committed' }, step]] : [];
    if (isRead(verb)) return [...settled(BEGIN), ...settled(COMMIT)];
    if (isInverse(verb)) return [[{ type: 'inverse.called', key: `undo-${verb}` }, BEGIN], ...settled(COMMIT)];
    const step = verb === 'commit' ? COMMIT : BEGIN;
    /** Where the provider takes keys, each try without one counts as having a key of its own. */
    const key = event.key ?? (takesKeys && isFirst(verb) ? `none-${index}` : `${verb}`);
    return [[{ type: 'step.called', key }, step], ...created, ...responseTo(event, step)];
  });
}

/** "Not now" says nothing about earlier tries. A response that is cut has told its status. */
function responseTo({ outcome, fault, failure }: CallEvent, step: string): readonly Observed[] {
  const isSuccess = outcome === 'ok' || (fault === 'reply-cut' && failure === undefined);
  if (isSuccess) return [[{ type: 'step.answered', outcome: 'ok' }, step]];
  if (outcome === 'busy') return [];
  return [[outcome === 'unknown' ? { type: 'step.timed.out' } : { type: 'step.answered', outcome: 'failed' }, step]];
}
