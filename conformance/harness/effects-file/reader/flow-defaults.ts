/** Turns the file's steps (`given`), `actions`, `books` and invariants (`always`) into the form that a `Spec` has. */
import type { WrittenAction } from '../flow-schema.ts';
import { type Action, type FileWithOnlyMocks, routeFrom, type Spec } from '../spec.ts';

const STATE_AFTER = { holds: 'held', makes: 'stands', undoes: 'gone' } as const;
const CLAIMING = ['holds', 'makes', 'undoes'] as const;

/** By default, the action `charge` must make the effect `charge`. If a file has only one action, that action must make every effect. */
function claimsOf(
  name: string,
  action: WrittenAction,
  { effects, books, actions = {} }: FileWithOnlyMocks,
): Action['claims'] {
  const stated = CLAIMING.flatMap((word) =>
    [action[word] ?? []].flat().map((each) => [each, STATE_AFTER[word]] as const),
  );
  const isAlone = Object.keys(actions).length === 1;
  const implied = Object.keys({ ...effects, ...books }).filter((each) => isAlone || each === name);
  return new Map(stated.length > 0 ? stated : implied.map((each) => [each, 'stands']));
}

export function flowsOf(file: FileWithOnlyMocks): Pick<Spec, 'given' | 'actions' | 'books' | 'always'> {
  const { given = [], actions = {}, books = {}, always = {}, effects, services = {} } = file;
  // A step's `at` names a provider, and is then kept on the step. It may also name a service of the user, and is then kept on the route.
  const isAtProvider = (at: string | undefined) => Object.hasOwn(services, at ?? '');
  return {
    given: given.map(({ at, once, before, ...step }, index) => ({
      name: `step-${index + 1}`,
      place: ['given', index],
      routes: [routeFrom('do', isAtProvider(at) ? step : { ...step, at })],
      at: isAtProvider(at) ? at : undefined,
      once,
      before,
    })),
    actions: Object.entries(actions).map(([name, action]) => ({
      name,
      place: ['actions', name],
      routes: [
        // An action's `amount` is a number, and becomes `sum` below. An action that is a command is shown as "runs NAME".
        { ...routeFrom('do', { ...action, amount: undefined }), ...(action.run && { method: 'runs', path: name }) },
      ],
      after: [action.after ?? []].flat(),
      leaves: [action.leaves ?? []].flat(),
      claims: claimsOf(name, action, file),
      atMost: action.atMost,
      sum: action.amount,
      idempotent: action.retry === undefined ? action.idempotent : false,
      retry: action.retry,
      unpaid: action.unpaid,
      without: action.without,
    })),
    books: Object.entries(books).map(([name, list]) => ({
      name,
      place: ['books', name],
      routes: [routeFrom('list', list)],
      optional: effects[name]?.optional,
      atLeastOnce: (typeof list === 'string' ? undefined : list.atLeastOnce) ?? effects[name]?.atLeastOnce,
    })),
    always: Object.entries(always).map(([name, { unchangedAfter, eventually, sum, ...query }]) => ({
      name,
      place: ['always', name],
      routes: sum === undefined ? [routeFrom('list', query)] : [],
      unchangedAfter,
      eventually,
      terms: sum?.map(({ value, once, ...term }, index) => ({
        name,
        place: ['always', name, 'sum', index],
        routes: [routeFrom('list', term)],
        value,
        once,
      })),
    })),
  };
}
