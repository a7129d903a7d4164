/** The actions of a file, with its steps, books and invariants: their defaults, and what they must have in common. */
import { nearestName } from '../../../model/nearest-name.ts';
import type { WrittenAction } from './flow-schema.ts';
import type { Problem } from './problem.ts';
import {
  type Action,
  BUILT_IN,
  type CoreFile,
  databasesOf,
  flowPartsOf,
  hasWorker,
  isAskedFor,
  keptNamesOf,
  routeFrom,
  type Spec,
  TOOL,
} from './spec.ts';

const STATE_AFTER = { holds: 'held', makes: 'stands', undoes: 'gone' } as const;
const CLAIMING = ['holds', 'makes', 'undoes'] as const;

/** An action that says nothing makes the effect that has its name. The only action of a file makes all. */
function claimsOf(name: string, action: WrittenAction, { effects, books, actions = {} }: CoreFile): Action['claims'] {
  const said = CLAIMING.flatMap((word) =>
    [action[word] ?? []].flat().map((each) => [each, STATE_AFTER[word]] as const),
  );
  const isAlone = Object.keys(actions).length === 1;
  const implied = Object.keys({ ...effects, ...books }).filter((each) => isAlone || each === name);
  return new Map(said.length > 0 ? said : implied.map((each) => [each, 'stands']));
}

export function flowsOf(file: CoreFile): Pick<Spec, 'given' | 'actions' | 'books' | 'always'> {
  const { given = [], actions = {}, books = {}, always = {}, effects, services = {} } = file;
  const isAtProvider = (at: string | undefined) => file.version < 3 || Object.hasOwn(services, at ?? '');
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

/** The actions that must be done before this one, in an order in which they can be. */
export function actionsBefore(action: Action, spec: Spec, path: readonly Action[] = []): readonly Action[] {
  if (path.includes(action)) return [];
  const direct = action.after.flatMap((name) => spec.actions.filter((each) => each.name === name));
  return [...new Set(direct.flatMap((each) => [...actionsBefore(each, spec, [...path, action]), each]))];
}

/** Whether the first action reverts an effect that the second one holds or makes. */
export const undoesAction = (undo: Action, action: Action): boolean =>
  [...action.claims].some(([effect, state]) => state !== 'gone' && undo.claims.get(effect) === 'gone');

/** The actions that come `after` this one. If none of them undoes it, those that do are added, unless the file rules out `followed`. */
export function sequelsOf(action: Action, spec: Spec): readonly Action[] {
  const later = spec.actions.filter((each) => actionsBefore(each, spec).includes(action));
  const isUndo = (each: Action) => undoesAction(each, action);
  const needsUndo = !later.some(isUndo) && isAskedFor('followed', spec, action);
  return needsUndo ? [...later, ...spec.actions.filter(isUndo)] : later;
}

/**
 * Without a webhook, a shop learns of a payment when the buyer comes back to its *return page*. In the file, that is a later action
 * which claims the state that the payment has.
 */
export const isReturnPage = (action: Action, effect: string, state: string | undefined): boolean =>
  action.after.length > 0 && action.atMost !== 0 && action.claims.get(effect) === state;

/** Whether the action may leave its work for later: to the file's worker, or behind a `pending` response that no webhook settles. */
export function mayQueueJob({ routes }: Action, spec: Spec): boolean {
  const { answers, services } = spec;
  const mayBePending = (routes[0]?.pending ?? answers?.pending) !== undefined;
  return hasWorker(spec) || (mayBePending && services.every(({ webhook }) => webhook === undefined));
}

function checkStores(spec: Spec, problem: Problem): void {
  const { server, version } = spec;
  const lacksDatabase = databasesOf(spec).length === 0;
  const addDatabase = spec.isSystem ? 'Add a service with "kind": "postgres" or "mysql".' : 'Add one.';
  for (const { name, place = ['effects', name], routes } of [...spec.effects, ...flowPartsOf(spec)])
    problem(lacksDatabase && routes.some(({ sql }) => sql), place, '"sql" needs a "database".', addDatabase);
  /** In a system, a store is also reached by its name. */
  for (const { name: store } of spec.isSystem ? [] : spec.installed) {
    problem(version === 1, [store], `Version 1 has no "${store}".`, 'Write "version": 2.');
    problem(server?.url !== undefined, [store], `A server that is running already has its ${store}.`, 'Give "run".');
    problem(
      spec.services.some(({ name }) => name === store),
      ['services', store],
      'This name is taken.',
      'Rename it.',
    );
    problem(
      !JSON.stringify([spec.server, spec.ownServices, spec.env, spec.actions]).includes(`{${store}.`),
      [store],
      `Nothing leads the program to this ${store}.`,
      `Add "env" (a variable for its URL), or write {${store}.port} in a variable.`,
    );
  }
}

/** The rest is checked once the client's requests are known. */
function checkClient(spec: Spec, problem: Problem): void {
  problem(spec.version === 1, ['client'], 'Version 1 has no "client".', 'Write "version": 2.');
  problem(
    spec.kind !== 'serve' || spec.server?.run === undefined,
    ['client'],
    'A client needs a server that the harness starts.',
    'Write "serve" with "run".',
  );
  problem(
    spec.given.length > 0,
    ['given'],
    'The client takes the steps.',
    'Remove it, or prepare the server by "setup".',
  );
  checkStores(spec, problem);
}

function checkSums({ written, actions }: Spec, problem: Problem): void {
  for (const [name, invariant] of Object.entries(written.always ?? {}).filter(([, each]) => 'sum' in each)) {
    const [other] = Object.keys(invariant).filter((field) => field !== 'sum');
    problem(other !== undefined, ['always', name, other ?? ''], 'A sum has only terms.', 'Move it into a term.');
    problem(actions.length === 0, ['always', name], 'A sum needs "actions".', 'See docs/extras/effects/services.md.');
  }
}

export function checkFlows(spec: Spec, problem: Problem, isOfHooks: boolean): void {
  const { actions, effects, books, services } = spec;
  const lacksWorker = 'workers' in spec.written && !hasWorker(spec);
  problem(lacksWorker, ['workers'], 'The file has no "worker".', 'Add its command, or remove "workers".');
  const known = (
    written: string | undefined,
    all: readonly { readonly name: string }[],
    at: readonly PropertyKey[],
  ) => {
    const names = all.map(({ name }) => name);
    const remedy = names.length === 0 ? 'Add it.' : `The nearest known name is "${nearestName(written ?? '', names)}".`;
    problem(written !== undefined && !names.includes(written), at, `The file has no "${written}".`, remedy);
  };
  if (spec.client !== undefined) {
    checkClient(spec, problem);
    return;
  }
  for (const member of ['given', 'actions', 'books', 'always'] as const) {
    const isThere = spec[member].length > 0;
    problem(isThere && spec.version === 1, [member], `Version 1 has no "${member}".`, 'Write "version": 2.');
    const isUsed = actions.length > 0 || (member === 'always' && (isOfHooks || spec.server !== undefined));
    problem(isThere && !isUsed, [member], `"${member}" needs "actions".`, 'See docs/extras/effects/applications.md.');
  }
  checkStores(spec, problem);
  for (const { name, unchangedAfter } of actions.length === 0 ? spec.always : [])
    problem(
      unchangedAfter !== undefined,
      ['always', name, 'unchangedAfter'],
      'The file has no "actions".',
      'Remove it.',
    );
  checkSums(spec, problem);
  if (actions.length === 0) return;
  problem(spec.server === undefined, ['actions'], 'Only a server has actions.', 'Write "serve" or "mcp".');
  for (const { name, at } of effects)
    problem(
      at === undefined,
      ['effects', name],
      'Beside "actions" an effect needs "at".',
      'Move its list to "books", and write its other routes as actions.',
    );
  for (const name of keptNamesOf(spec))
    problem(
      BUILT_IN.includes(name),
      ['actions'],
      `The harness fills in {${name}} itself.`,
      'Keep it under another name.',
    );
  for (const { name, place = [], routes, at } of flowPartsOf(spec))
    for (const route of routes) {
      const ways = [route.call, route.tool, route.run, route.sql].filter((way) => way !== undefined);
      problem(
        ways.length !== 1,
        place,
        `${name} needs exactly one way to be carried out.`,
        'Keep one, such as "call".',
      );
      const isTool = spec.kind === 'mcp' && (at ?? route.at ?? spec.ownServices[0].name) === spec.ownServices[0].name;
      problem(
        route.method !== '' && route.run === undefined && isTool !== (route.method === TOOL),
        place,
        isTool ? 'An MCP server has tools, not routes.' : 'Only an MCP server has tools.',
        isTool ? 'Write "tool".' : 'Write "call".',
      );
      problem(
        route.state !== undefined && route.stands === undefined,
        place,
        'Nothing says in which state an item stands.',
        'Add "stands": ["paid"], with the words of your program.',
      );
      problem(
        at !== undefined && route.call === undefined,
        place,
        'Only a request has "at".',
        'Write "call", or remove "at".',
      );
      const isCounted = effects.some((each) => each.name === name && each.amount !== undefined);
      problem(
        route.amount !== undefined && !isCounted,
        [...place, 'amount'],
        'No provider counts this amount.',
        `Give "amount" to the effect ${name}.`,
      );
      known(at, services, [...place, 'at']);
    }
  for (const action of actions) {
    const here = ['actions', action.name];
    for (const name of action.after) known(name, actions, [...here, 'after']);
    for (const name of action.claims.keys()) known(name, [...effects, ...books], here);
    for (const name of action.leaves ?? []) {
      known(name, [...effects, ...books], [...here, 'leaves']);
      problem(action.claims.has(name), [...here, 'leaves'], `This action also changes ${name}.`, 'Say one of the two.');
    }
    const isCircular = actionsBefore(action, spec).includes(action);
    problem(isCircular, [...here, 'after'], 'This action comes after itself.', 'Remove one "after" of the circle.');
    const isCounted = effects.some(({ name, amount }) => amount !== undefined && action.claims.has(name));
    const remedy = 'Name its effect under "makes", "holds" or "undoes", and give that effect its "amount".';
    problem(action.sum !== undefined && !isCounted, [...here, 'amount'], 'No provider counts this amount.', remedy);
    const refused = actionsBefore(action, spec).find(({ atMost }) => atMost === 0);
    problem(refused !== undefined, [...here, 'after'], `${refused?.name} is never done.`, 'Do not come after it.');
    const isFirstOfAll = action.unpaid === true && action.after.length === 0;
    problem(isFirstOfAll, [...here, 'unpaid'], 'Nothing before it shows a page.', 'Name the checkout under "after".');
    const isUnbooked = action.retry !== undefined && !books.some(({ name }) => action.claims.has(name));
    problem(isUnbooked, [...here, 'retry'], 'The books cannot show this action.', 'Add its effect to "books".');
  }
  for (const { before, once, place = [] } of spec.given) {
    known(before, actions, [...place, 'before']);
    problem(once === true && before !== undefined, place, 'This step has "once" and "before".', 'Keep one of them.');
  }
  for (const { name, unchangedAfter } of spec.always)
    known(unchangedAfter, actions, ['always', name, 'unchangedAfter']);
  for (const { name, optional, place = ['effects', name] } of [...effects, ...books])
    problem(
      optional !== true && !actions.some(({ claims }) => claims.has(name)),
      place,
      `No action says what it does to ${name}.`,
      `Add "makes": "${name}" to an action, or "holds" or "undoes".`,
    );
}
