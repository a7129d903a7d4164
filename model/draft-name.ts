/**
 * The grammar of all draft names: a base, followed by any number of `+switch=value`, and by at most one `+M-nn` or
 * `+omit=PIECE`. A problem's pointer is the wrong part of the name.
 */

import { type Parsed, parsed, refused } from './input.ts';
import { type LeftOut, OMIT } from './machine/omissions.ts';
import { idOfAlias } from './mutation-aliases.ts';

export interface NameParts<Mutation> {
  /** The readings that the name gives, by switch. */
  readonly said: Readonly<Record<string, string>>;
  readonly mutation?: Mutation;
  /** The piece of a chart that is left out. */
  readonly omitted?: string;
}

interface Vocabulary<Mutation> {
  /** The values of a switch. */
  readonly valuesOf: (name: string, value: string) => Parsed<readonly string[]>;
  readonly mutationOf: (id: string) => Parsed<Mutation>;
}

/** `parts`: what follows the base. */
export function readParts<Mutation>(
  parts: readonly string[],
  { valuesOf, mutationOf }: Vocabulary<Mutation>,
): Parsed<NameParts<Mutation>> {
  let read: NameParts<Mutation> = { said: {} };
  let mutating: string | undefined;
  for (const part of parts) {
    const equals = part.startsWith(OMIT) ? -1 : part.indexOf('=');
    if (equals >= 0) {
      const [name, value] = [part.slice(0, equals), part.slice(equals + 1)];
      const values = valuesOf(name, value);
      if (!values.ok) return values;
      if (!values.value.includes(value))
        return refused(part, `"${value}" is no value of ${name}`, `use one of ${values.value.join(', ')}`);
      read = { ...read, said: { ...read.said, [name]: value } };
      continue;
    }
    if (mutating !== undefined) return refused(part, 'a draft has at most one mutation', `drop ${mutating} or ${part}`);
    mutating = part;
    const mutation = part.startsWith(OMIT) ? undefined : mutationOf(idOfAlias(part));
    if (mutation?.ok === false) return mutation;
    read =
      mutation === undefined ? { ...read, omitted: part.slice(OMIT.length) } : { ...read, mutation: mutation.value };
  }
  return parsed(read);
}

export function withOmission<Draft extends { readonly name: string }, Chart extends string>(
  draft: Draft,
  omission: Parsed<LeftOut<Chart>>,
): Parsed<Draft & { readonly omission: LeftOut<Chart> }> {
  if (!omission.ok) return omission;
  return parsed({ ...draft, name: `${draft.name}+${OMIT}${omission.value.name}`, omission: omission.value });
}
