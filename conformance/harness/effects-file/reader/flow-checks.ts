/** Finds the mistakes in a file's steps (`given`), `actions`, `books` and invariants (`always`). `problem` reports if its condition is true. */
import { nearestName } from '../../../../model/nearest-name.ts';
import { actionsBefore } from '../flows.ts';
import type { ReportProblemIf } from '../problem.ts';
import {
  type Action,
  BUILT_IN_PLACEHOLDERS,
  databasesOf,
  type EffectSpec,
  flowPartsOf,
  keptNamesOf,
  MCP_TOOL_METHOD,
  type RouteSpec,
  type Spec,
} from '../spec.ts';

export function checkFlows(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void {
  if (spec.client !== undefined) {
    checkClient(spec, problem);
    return;
  }
  checkSectionsAreUsed(spec, problem, isOfHooks);
  checkStores(spec, problem);
  if (spec.actions.length === 0) checkInvariantsWithoutActions(spec, problem);
  checkSums(spec, problem);
  if (spec.actions.length > 0) checkFileWithActions(spec, problem);
}

function checkSectionsAreUsed(spec: Spec, problem: ReportProblemIf, isOfHooks: boolean): void {
  const { actions } = spec;
  for (const section of ['given', 'actions', 'books', 'always'] as const) {
    const isThere = spec[section].length > 0;
    const isUsed = actions.length > 0 || (section === 'always' && (isOfHooks || spec.server !== undefined));
    problem(isThere && !isUsed, [section], `"${section}" needs "actions".`, 'See docs/extras/effects/applications.md.');
  }
}

function checkInvariantsWithoutActions(spec: Spec, problem: ReportProblemIf): void {
  for (const { name, unchangedAfter } of spec.always)
    problem(
      unchangedAfter !== undefined,
      ['always', name, 'unchangedAfter'],
      'The file has no "actions".',
      'Remove it.',
    );
}

function checkFileWithActions(spec: Spec, problem: ReportProblemIf): void {
  const { actions, effects, books } = spec;
  for (const { name, at } of effects)
    problem(
      at === undefined,
      ['effects', name],
      'Beside "actions" an effect needs "at".',
      'Move its list to "books", and write its other routes as actions.',
    );
  for (const name of keptNamesOf(spec))
    problem(
      BUILT_IN_PLACEHOLDERS.includes(name),
      ['actions'],
      `The harness fills in {${name}} itself.`,
      'Keep it under another name.',
    );
  for (const part of flowPartsOf(spec)) for (const route of part.routes) checkRoute(part, route, spec, problem);
  for (const action of actions) checkAction(action, spec, problem);
  for (const { before, once, place = [] } of spec.given) {
    checkName(problem, before, actions, [...place, 'before']);
    problem(once === true && before !== undefined, place, 'This step has "once" and "before".', 'Keep one of them.');
  }
  for (const { name, unchangedAfter } of spec.always)
    checkName(problem, unchangedAfter, actions, ['always', name, 'unchangedAfter']);
  for (const { name, optional, place = ['effects', name] } of [...effects, ...books])
    problem(
      optional !== true && !actions.some(({ claims }) => claims.has(name)),
      place,
      `No action says what it does to ${name}.`,
      `Add "makes": "${name}" to an action, or "holds" or "undoes".`,
    );
}

/** Checks the request or query of a step, an action, a book or an invariant. */
function checkRoute(
  { name, place = [], at }: EffectSpec,
  route: RouteSpec,
  spec: Spec,
  problem: ReportProblemIf,
): void {
  const { effects, services } = spec;
  const ways = [route.call, route.tool, route.run, route.sql].filter((way) => way !== undefined);
  problem(ways.length !== 1, place, `${name} needs exactly one way to be carried out.`, 'Keep one, such as "call".');
  // `at` names a provider, and `route.at` a service of the user. Without either, the request goes to the first service.
  const firstService = spec.ownServices[0].name;
  const isTool = spec.kind === 'mcp' && (at ?? route.at ?? firstService) === firstService;
  const isRequest = route.method !== '' && route.run === undefined;
  problem(
    isRequest && isTool !== (route.method === MCP_TOOL_METHOD),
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
  checkName(problem, at, services, [...place, 'at']);
}

function checkAction(action: Action, spec: Spec, problem: ReportProblemIf): void {
  const { actions, effects, books } = spec;
  const here = ['actions', action.name];
  for (const name of action.after) checkName(problem, name, actions, [...here, 'after']);
  for (const name of action.claims.keys()) checkName(problem, name, [...effects, ...books], here);
  for (const name of action.leaves ?? []) {
    checkName(problem, name, [...effects, ...books], [...here, 'leaves']);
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

/** Reports a name that is written, and is not among the known ones. */
export function checkName(
  problem: ReportProblemIf,
  written: string | undefined,
  known: readonly { readonly name: string }[],
  path: readonly PropertyKey[],
): void {
  const names = known.map(({ name }) => name);
  const remedy = names.length === 0 ? 'Add it.' : `The nearest known name is "${nearestName(written ?? '', names)}".`;
  problem(written !== undefined && !names.includes(written), path, `The file has no "${written}".`, remedy);
}

function checkStores(spec: Spec, problem: ReportProblemIf): void {
  const lacksDatabase = databasesOf(spec).length === 0;
  const addDatabase = 'Add a service with "kind": "postgres" or "mysql".';
  for (const { name, place = ['effects', name], routes } of [...spec.effects, ...flowPartsOf(spec)])
    problem(lacksDatabase && routes.some(({ sql }) => sql), place, '"sql" needs a "database".', addDatabase);
}

/** `client` is a script of the user. The harness watches that script, and writes its requests into the file, which is then read again. */
function checkClient(spec: Spec, problem: ReportProblemIf): void {
  problem(
    spec.kind !== 'serve' || spec.server?.run === undefined,
    ['client'],
    'A client needs a server that the harness starts.',
    'Give the server "run" and "port".',
  );
  problem(
    spec.given.length > 0,
    ['given'],
    'The client takes the steps.',
    'Remove it, or prepare the server by "setup".',
  );
  checkStores(spec, problem);
}

function checkSums({ written, actions }: Spec, problem: ReportProblemIf): void {
  for (const [name, invariant] of Object.entries(written.always ?? {}).filter(([, each]) => 'sum' in each)) {
    const [other] = Object.keys(invariant).filter((field) => field !== 'sum');
    problem(other !== undefined, ['always', name, other ?? ''], 'A sum has only terms.', 'Move it into a term.');
    problem(actions.length === 0, ['always', name], 'A sum needs "actions".', 'See docs/extras/effects/services.md.');
  }
}
