/** The stateful mock: what a request does to the ledger, and its true answer. Keys and faults are not its concern. */
import { isFirst, routeOf } from '../file/spec.ts';
import type { Change, Failure } from '../verdict/events.ts';
import type { Dialect } from './dialect.ts';
import { type Ledger, sameIn, sameOf, type Thing } from './ledger.ts';
import type { Call, Reply } from './request.ts';

export interface Carried {
  readonly reply: Reply;
  readonly changes: readonly Change[];
  readonly failure?: Failure;
}

export function mocked(call: Call, ledger: Ledger, dialect: Dialect): Carried {
  const { verb, status = 200, unchecked } = call.route;
  const ok = (thing: Thing, changes: readonly Change[] = []): Carried => ({
    reply: { status, json: dialect.object(call, thing) },
    changes,
  });
  const fails = (kind: Failure, thing?: Thing): Carried => ({
    reply: dialect.failure(kind, call, thing),
    changes: [],
    failure: kind,
  });
  if (verb === 'list') return { reply: { status, json: dialect.list(call, ledger) }, changes: [] };
  if (isFirst(verb)) {
    const known = call.id === undefined ? undefined : ledger.target(call);
    if (call.id !== undefined && !dialect.acceptsRepeats && known?.state !== 'draft')
      return fails(known === undefined ? 'not_found' : 'wrong_state', known);
    if (known !== undefined && isLive(known)) return ok(known);
    const twin = ledger.of(call).find((thing) => isLive(thing) && sameIn(call, thing) === sameOf(call));
    if (call.effect.unique === true && twin !== undefined) return fails('already_exists', twin);
    const thing = known ?? ledger.add(call, call.id ?? ledger.newId(dialect.idPrefix(call)));
    thing.fields = { ...thing.fields, ...call.fields };
    return ok(thing, ledger.move(thing, dialect.begins(call, thing)));
  }
  const thing = ledger.target(call);
  if (verb === 'undo' && unchecked === true) {
    const changes = thing === undefined ? ledger.phantom(call) : ledger.move(thing, 'gone');
    return { reply: { status, json: { ...call.fields, id: ledger.newId('undo'), status: 'done' } }, changes };
  }
  if (thing === undefined) return fails('not_found');
  if (verb === 'read') return ok(thing);
  const to = verb === 'commit' ? 'stands' : 'gone';
  if (!appliesTo(call).includes(thing.state)) {
    const isDone = thing.state === to && !(verb === 'abort' && thing.hasStood);
    return isDone && dialect.acceptsRepeats ? ok(thing) : fails('wrong_state', thing);
  }
  return ok(thing, verb !== 'undo' || dialect.reverses(call, thing, ledger) ? ledger.move(thing, to) : []);
}

const isLive = ({ state }: Thing): boolean => state === 'held' || state === 'stands';

/** An undo also releases a hold if the effect has no abort. */
function appliesTo({ route, effect }: Call): readonly Thing['state'][] {
  if (route.verb === 'commit') return ['held'];
  if (route.verb === 'abort') return ['held', 'draft'];
  return routeOf(effect, 'abort') === undefined ? ['stands', 'held'] : ['stands'];
}
