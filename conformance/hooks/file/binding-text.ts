/**
 * Describes one route of a binding (`bind.ts`) in a line for `finality doctor`, such as `POST /payments; JSON: the whole act, order = order, amount =
 * act.amount`. Headers and variables may be secrets, so only their names are shown.
 */
import {
  type Binding,
  type BoundRoute,
  type NamedTerms,
  nameOfActField,
  type Term,
  type Text,
} from '../../kit/hooks/binding.ts';

const textOf = (parts: Text): string =>
  parts.map((part) => (typeof part === 'string' ? part : `{${sourceOf(part)}}`)).join('');

/** Says where the value of a term comes from, such as `act.amount`, `constant true` or `env.API_KEY`. */
function sourceOf(term: Term): string {
  if (term.from === 'act') return nameOfActField(term.path);
  if (term.from === 'text') return JSON.stringify(textOf(term.parts));
  if (term.from !== 'constant') return 'members' in term ? `an empty ${term.from}` : term.from;
  return term.variable === undefined ? `constant ${JSON.stringify(term.value)}` : `env.${term.variable}`;
}

/** Lists each innermost field as `path = source`. `within` is the prefix of the paths. */
const leavesIn = (members: NamedTerms, within = ''): readonly string[] =>
  members.flatMap(([name, term]) =>
    'members' in term && term.members.length > 0
      ? leavesIn(term.members, `${within}${name}.`)
      : `${within}${name} = ${sourceOf(term)}`,
  );

/** `first` is the route that creates the payment, `where` filters the items of `list`, and `notFound` says what its status 404 means. */
export function describeBoundRoute(route: BoundRoute, { routes: [first], where = [], notFound }: Binding): string {
  const { verb, method, path, headers, body, isForm } = route;
  const sent = [
    ...(body && route === first ? ['the whole act'] : []),
    ...(body && 'members' in body ? leavesIn(body.members) : []),
  ];
  return [
    `${method} ${textOf(path)}`,
    ...(sent.length > 0 ? [`${isForm ? 'form' : 'JSON'}: ${sent.join(', ')}`] : []),
    ...(headers.length > 0 ? [`headers: ${headers.map(([name]) => name).join(', ')}`] : []),
    ...(verb === 'list' ? [...leavesIn(where, 'where '), `404 is ${notFound}`] : []),
  ].join('; ');
}
