/** Reads an effects file in three steps: validates it by its schema, fills in the defaults, and checks that its parts fit together. */
import type * as z from 'zod';
import type { DocumentKind, LineOf } from '../../../../model/files/document.ts';
import { type InputProblem, LIMITS, type Parsed, parsed, pointerOf } from '../../../../model/input.ts';
import { problemsOf } from '../../../../model/json/schema-problems.ts';
import { isObject, pointedAt } from '../../../io/values.ts';
import type { Problem } from '../problem.ts';
import { effectsFileSchema } from '../schema.ts';
import type { Spec } from '../spec.ts';
import { REPLACED_FIELDS, systemSchemaFor } from '../system-schema.ts';
import { checkSpec, nearestNameHint } from './checks.ts';
import { specOf } from './defaults.ts';

export const EFFECTS_FILE: DocumentKind<Spec> = {
  name: 'effects file',
  kind: /^effects$/,
  read: readSpec,
  maxBytes: LIMITS.yamlBytes,
  namesLines: true,
};

/** `isOfHooks` is true if the file is read for `finality test sink hooks:FILE`. The calls of the hooks then take the place of actions. */
export function readSpec(value: unknown, lineOf?: LineOf, { isOfHooks = false } = {}): Parsed<Spec> {
  const misplaced = fieldsOfOtherVersion(value);
  if (misplaced.length > 0) return { ok: false, problems: misplaced };
  const schema = pointedAt(value, '/version') === 3 ? systemSchemaFor(value) : effectsFileSchema;
  const read = schema.safeParse(value);
  if (!read.success) {
    const all = read.error.issues.flatMap(innermostIssues);
    /** Without a valid version, nothing says which schema the other fields must follow. */
    const lacksVersion = all.some(({ path }) => path[0] === 'version');
    const issues = lacksVersion ? all.filter(({ path }) => path[0] === 'version' || path[0] === 'format') : all;
    const found = issues.flatMap((issue) => problemsWithNearest(issue, value, schema));
    return { ok: false, problems: found.map((problem) => withWayToVersion3(problem, value)) };
  }
  const spec = { ...specOf(read.data, { isOfHooks }), lineOf };
  const problems: InputProblem[] = [];
  const problem: Problem = (isWrong, path, reason, remedy) => {
    if (isWrong) problems.push({ pointer: pointerOf(path), reason, remedy });
  };
  checkSpec(spec, problem, isOfHooks);
  return problems.length === 0 ? parsed(spec) : { ok: false, problems };
}

/** A file of version 3 may still have a field of version 2, and one of version 2 may describe its services as version 3 does. */
function fieldsOfOtherVersion(file: unknown): readonly InputProblem[] {
  if (!isObject(file)) return [];
  if (file.version === 3)
    return Object.entries(REPLACED_FIELDS)
      .filter(([field]) => field in file)
      .map(([field, instead]) => ({
        pointer: `/${field}`,
        reason: `Version 3 has no "${field}".`,
        remedy: `Write ${instead}.`,
      }));
  const services = isObject(file.services) ? Object.values(file.services) : [];
  const isSystem = services.some((each) => isObject(each) && ('kind' in each || 'replicas' in each));
  const reason = 'Only version 3 has services with "kind" or "replicas".';
  return isSystem ? [{ pointer: '/version', reason, remedy: 'Write "version": 3.' }] : [];
}

const CALL_OF_URL = /^(?:[A-Z]+ )?(?:https?:\/\/|\{[\w-]+\.url\})/;
const FIELD_OF_SYSTEM = /^\/(?:given|actions|books|always)\/[^/]+\/(?:at|sum)$/;

/** Adds a hint to a problem of version 1 or 2 if the file seems to address a second service, by a whole URL or by `at` or `sum`. */
function withWayToVersion3(problem: InputProblem, file: unknown): InputProblem {
  const { pointer, reason, remedy } = problem;
  // "no route" is from the message that the schema of a route gives.
  const isUrlAsRoute = reason.includes('no route') && CALL_OF_URL.test(String(pointedAt(file, pointer)));
  if (pointedAt(file, '/version') === 3 || !(isUrlAsRoute || FIELD_OF_SYSTEM.test(pointer))) return problem;
  const way =
    'For a second service or a "sum", write "version": 3, and name the service by "at": see docs/extras/effects/services.md.';
  return { ...problem, remedy: `${remedy} ${way}` };
}

/** Unwraps a schema's issue. For a union, returns the issues of the alternative that has the right type; for a bad field name, what is wrong with that name. */
function innermostIssues(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  const isOtherType = (issues: readonly z.core.$ZodIssue[]) =>
    issues.some(({ code, path }) => code === 'invalid_type' && path.length === 0);
  const inner =
    issue.code === 'invalid_key'
      ? issue.issues
      : issue.code === 'invalid_union'
        ? (issue.errors.find((issues) => !isOtherType(issues)) ?? issue.errors[0])
        : undefined;
  return inner?.flatMap((each) => innermostIssues({ ...each, path: [...issue.path, ...each.path] })) ?? [issue];
}

/** An unknown word of a list, such as a fault, comes with the nearest one of that list. */
function problemsWithNearest(issue: z.core.$ZodIssue, file: unknown, schema: z.ZodType): readonly InputProblem[] {
  if (issue.code === 'invalid_value' && pointerOf(issue.path) === '/version')
    return problemsOf([{ ...issue, values: [1, 2, 3], message: 'Expected one of 1, 2 and 3' }], file);
  const known = issue.code === 'invalid_value' ? issue.values.filter((value) => typeof value === 'string') : [];
  return problemsOf([issue], file, schema).map((problem) => ({
    ...problem,
    remedy: `${nearestNameHint(String(pointedAt(file, problem.pointer)), known)}${problem.remedy}`,
  }));
}
