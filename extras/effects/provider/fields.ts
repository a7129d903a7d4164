/**
 * Checks that the fields and headers which an effects file names really occur in the program's calls to a mocked provider (a `Service`), so that a
 * misspelt name cannot make a test pass. `provider.ts` calls it for each request.
 *
 * `lookups.noteFound(path)` notes that the name at this path of the file was found. `lookups.noteMissed(path, text, isDecisive)` notes that it was not: the
 * text is reported if no run finds the name, and with `isDecisive` the test then cannot pass. `nearestNameSuffix` returns a phrase that suggests a similar
 * name.
 *
 * An effect's `same` is the field by which a request names its order, and its `answer` is the mock's response. A `preset` is the built-in mock of a known
 * provider. `leavesOf` returns each value of a body with its dotted name.
 */

import {
  isPartOf,
  meantName,
  type NameLookupLog,
  nearestNameSuffix,
} from '../../../conformance/harness/effects-file/lookups.ts';
import { isCreating, routeText, type Service } from '../../../conformance/harness/effects-file/spec.ts';
import { orderFieldOfCall } from '../../../conformance/harness/mocks/matching.ts';
import {
  idempotencyKeyIn,
  type MockCall,
  type MockRequest,
  pathParametersOf,
} from '../../../conformance/harness/mocks/request.ts';
import { asText, leavesOf, placeholdersIn, valueAtDottedName } from '../../../conformance/io/values.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';

const namesIn = (fields: unknown): readonly string[] => leavesOf(fields).map(([name]) => name);

/** Returns the header or field that is likely the idempotency key, if the request has none where the provider expects it. */
export function misplacedKeyIn({ key: place }: Service, request: MockRequest): string | undefined {
  if (place === undefined || idempotencyKeyIn(place, request) !== null) return undefined;
  const name = place.slice(place.indexOf(':') + 1);
  const names = [...namesIn(request.fields), ...Object.keys(request.raw.headers)];
  return intendedNameIfTypo(name, names) ?? names.find((each) => isPartOf(name, each) || isPartOf('idempotency', each));
}

/**
 * Returns why the call cannot be checked: its body was not understood, and a field that decides what is counted may be in it. A route's `by` is the
 * field with the resource's id.
 */
export function whyBodyIsUnreadable(
  { key }: Service,
  { request, effect, route, fields }: MockCall,
): string | undefined {
  const names = [key?.startsWith('body:') === true ? key.slice('body:'.length) : undefined, route.by, effect.amount];
  const lacking = names.find((name) => name !== undefined && valueAtDottedName(fields, name) === undefined);
  if (request.whyUnparsed === undefined || lacking === undefined) return undefined;
  return `the body of ${routeText(route)} ${request.whyUnparsed}, so the harness cannot find "${lacking}" in it`;
}

/** `isBatch` says that the run without faults makes the effect more than once, so that only the field named by `same` can tell the orders apart. */
export function checkFieldNames(service: Service, call: MockCall, isBatch: boolean, lookups: NameLookupLog): void {
  const { effect, route, request, fields } = call;
  const here = ['effects', effect.name];
  lookups.noteFound(here);
  if (service.preset === 'a2a') {
    const text = `the program never canceled ${effect.name}, so what it does after "canceled" is not seen: give it a deadline within limits.outageMs and limits.outageTries`;
    if (route.verb === 'undo') lookups.noteFound([...here, 'undo']);
    else lookups.noteMissed([...here, 'undo'], text, false);
  }
  const lacks = (name: string) => `no request for ${effect.name} had "${name}"`;
  /** Each pair has a path below the effect in the file, and the name of the request's field that the file gives there. */
  const needed = [
    [[route.verb, 'by'], route.by],
    [['balance', 'expected'], isCreating(route.verb) ? effect.balance?.expected : undefined],
    [['amount'], isCreating(route.verb) ? effect.amount : undefined],
    [['currency'], isCreating(route.verb) ? effect.currency : undefined],
  ] as const;
  for (const [path, name] of service.preset === undefined ? needed : []) {
    if (name === undefined) continue;
    if (valueAtDottedName(fields, name) !== undefined) lookups.noteFound([...here, ...path]);
    else lookups.noteMissed([...here, ...path], `${lacks(name)}${nearestNameSuffix(name, namesIn(fields))}`, true);
  }
  if (!isCreating(route.verb)) return;
  if (effect.same !== undefined) {
    const text = `${lacks(effect.same)}, the field of "same"${nearestNameSuffix(effect.same, namesIn(fields))}`;
    if (orderFieldOfCall(call) !== undefined) lookups.noteFound([...here, 'same']);
    else lookups.noteMissed([...here, 'same'], text, isBatch || effect.unique === true);
  }
  if (service.key !== undefined) {
    const [path, other] = [['services', service.name, 'key'], misplacedKeyIn(service, request)];
    const text = `no request had a key at ${service.key}, so ${service.name} never deduplicated`;
    if (idempotencyKeyIn(service.key, request) !== null) lookups.noteFound(path);
    else lookups.noteMissed(path, other === undefined ? text : `${text}; the nearest is "${other}"`, false);
  }
  for (const name of placeholdersIn(JSON.stringify(effect.answer ?? {}))) {
    const field = /^request\.(.+)/.exec(name)?.[1];
    if (field === undefined) continue;
    const path = [...here, 'answer', name];
    if (valueAtDottedName(fields, field) !== undefined) lookups.noteFound(path);
    else lookups.noteMissed(path, `${lacks(field)}${nearestNameSuffix(field, namesIn(fields))}`, true);
  }
}

/** Checks the fields of each route's `when`. A request that does not meet a `when` counts for another route, so a typo there changes what is counted. */
export function checkWhenConditions({ effects, preset }: Service, request: MockRequest, lookups: NameLookupLog): void {
  if (preset === 'a2a') return;
  for (const effect of effects)
    for (const route of effect.routes) {
      const parameters = route.when && pathParametersOf(route, request);
      if (parameters === undefined) continue;
      const fields = { ...request.fields, ...parameters };
      for (const [name, is] of Object.entries(route.when ?? {})) {
        const path = ['effects', effect.name, route.verb, 'when', name];
        const [wanted = '', value] = [asText(is), asText(valueAtDottedName(fields, name))];
        const lacks = `no request to ${routeText(route)} had "${name}"`;
        const names = namesIn(fields);
        if (value === asText(is)) lookups.noteFound(path);
        else if (value === undefined)
          lookups.noteMissed(path, `${lacks}${nearestNameSuffix(name, names)}`, meantName(name, names) !== undefined);
        else if (wanted.length > 3 && intendedNameIfTypo(wanted, [value]) !== undefined)
          lookups.noteMissed(path, `${lacks} with "${wanted}"; the nearest is "${value}"`, true);
      }
    }
}
