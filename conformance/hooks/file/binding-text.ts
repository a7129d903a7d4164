/** A binding as `doctor` prints it. Headers and variables may be secrets, so only their names are shown. */
import {
  type Binding,
  type BoundRoute,
  type NamedTerms,
  nameOf,
  type Term,
  type Text,
} from '../../kit/hooks/binding.ts';

const textOf = (parts: Text): string =>
  parts.map((part) => (typeof part === 'string' ? part : `{${sourceOf(part)}}`)).join('');

function sourceOf(term: Term): string {
  if (term.from === 'act') return nameOf(term.path);
  if (term.from === 'text') return JSON.stringify(textOf(term.parts));
  if (term.from !== 'constant') return 'members' in term ? `an empty ${term.from}` : term.from;
  return term.variable === undefined ? `constant ${JSON.stringify(term.value)}` : `env.${term.variable}`;
}

const leavesIn = (members: NamedTerms, within = ''): readonly string[] =>
  members.flatMap(([name, term]) =>
    'members' in term && term.members.length > 0
      ? leavesIn(term.members, `${within}${name}.`)
      : `${within}${name} = ${sourceOf(term)}`,
  );

export function boundText(route: BoundRoute, { routes: [first], where = [], notFound }: Binding): string {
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
