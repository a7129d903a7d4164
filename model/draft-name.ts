/**
 * Parses the name of a draft, such as `reference+late_prepare=accept+M-17`, for composites, delegated tasks and sagas
 * alike. A name is a base, followed by any number of `+switch=value`, and by at most one mutation: `+M-nn`, an alias of
 * it, or `+omit=NAME`, which leaves a handler, a branch or an output out of a chart. The `pointer` of a problem is the
 * wrong part of the name.
 */

import { type Parsed, parsed, refused } from './input.ts';
import { OMIT_PREFIX, type OmissionInChart } from './machine/omissions.ts';
import { idOfAlias } from './mutation-aliases.ts';

export interface NameParts<Mutation> {
  /** The values that the name sets, by switch. */
  readonly switches: Readonly<Record<string, string>>;
  readonly mutation?: Mutation;
  /** The name of the handler, branch or output that is left out of a chart. */
  readonly omitted?: string;
}

interface NameLookups<Mutation> {
  /** Returns the allowed values of a switch, or refuses the switch. `value` is the one that the name asks for. */
  readonly valuesOf: (name: string, value: string) => Parsed<readonly string[]>;
  readonly mutationOf: (id: string) => Parsed<Mutation>;
}

/** Reads the `parts` of a name that follow its base. */
export function parseDraftNameParts<Mutation>(
  parts: readonly string[],
  { valuesOf, mutationOf }: NameLookups<Mutation>,
): Parsed<NameParts<Mutation>> {
  let read: NameParts<Mutation> = { switches: {} };
  let mutationPart: string | undefined;
  for (const part of parts) {
    const equals = part.startsWith(OMIT_PREFIX) ? -1 : part.indexOf('=');
    if (equals >= 0) {
      const [name, value] = [part.slice(0, equals), part.slice(equals + 1)];
      const values = valuesOf(name, value);
      if (!values.ok) return values;
      if (!values.value.includes(value))
        return refused(part, `"${value}" is no value of ${name}`, `use one of ${values.value.join(', ')}`);
      read = { ...read, switches: { ...read.switches, [name]: value } };
      continue;
    }
    if (mutationPart !== undefined)
      return refused(part, 'a draft has at most one mutation', `drop ${mutationPart} or ${part}`);
    mutationPart = part;
    const mutation = part.startsWith(OMIT_PREFIX) ? undefined : mutationOf(idOfAlias(part));
    if (mutation?.ok === false) return mutation;
    read =
      mutation === undefined
        ? { ...read, omitted: part.slice(OMIT_PREFIX.length) }
        : { ...read, mutation: mutation.value };
  }
  return parsed(read);
}

/** Records in the draft, and in its name, which handler, branch or output is left out. */
export function withOmission<Draft extends { readonly name: string }, Chart extends string>(
  draft: Draft,
  omission: Parsed<OmissionInChart<Chart>>,
): Parsed<Draft & { readonly omission: OmissionInChart<Chart> }> {
  if (!omission.ok) return omission;
  return parsed({ ...draft, name: `${draft.name}+${OMIT_PREFIX}${omission.value.name}`, omission: omission.value });
}
