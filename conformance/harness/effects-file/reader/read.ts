/** Reads an effects file: migrates it if it is older, validates it by its schema, fills in the defaults, and checks that its parts fit together. */
import type { DocumentKind, LineOf } from '../../../../model/files/document.ts';
import { LIMITS, type Parsed, parsed } from '../../../../model/input.ts';
import { migrated } from '../migration/migrated.ts';
import { problemsFoundBy } from '../problem.ts';
import { pointerInSource, type Source, type Spec } from '../spec.ts';
import { schemaFor } from '../system-schema.ts';
import { withFilledAddresses } from './addresses.ts';
import { checkSpec } from './checks.ts';
import { specOf } from './defaults.ts';
import { validated } from './validate.ts';

export const EFFECTS_FILE: DocumentKind<Spec> = {
  name: 'effects file',
  kind: /^effects$/,
  read: readSpec,
  maxBytes: LIMITS.yamlBytes,
  namesLines: true,
};

export function readSpec(value: unknown, lineOf?: LineOf): Parsed<Spec> {
  const current = migrated(value);
  if (!current.ok) return current;
  const { file, source } = current.value;
  return withProblemsInSource(source, checkedSpec(file, source, lineOf));
}

/**
 * Takes a file that has been migrated. `isOfHooks` is true if it is read for `finality test sink hooks:FILE`. The calls of the hooks then
 * take the place of actions.
 */
export function checkedSpec(file: unknown, source: Source, lineOf?: LineOf, { isOfHooks = false } = {}): Parsed<Spec> {
  const filled = withFilledAddresses(file);
  const written = filled.ok ? validated(filled.value, schemaFor(file)) : filled;
  if (!written.ok) return written;
  const lineInSource: LineOf | undefined = lineOf && ((pointer) => lineOf(pointerInSource(source, pointer)));
  const spec = { ...specOf(written.value, { isOfHooks }), source, lineOf: lineInSource };
  const problems = problemsFoundBy((problem) => checkSpec(spec, problem, isOfHooks));
  return problems.length === 0 ? parsed(spec) : { ok: false, problems };
}

/** Lets each problem point at the field that the user has written. */
export function withProblemsInSource<Value>(source: Source, read: Parsed<Value>): Parsed<Value> {
  if (read.ok) return read;
  const problems = read.problems.map((each) => ({ ...each, pointer: pointerInSource(source, each.pointer) }));
  return { ok: false, problems };
}
