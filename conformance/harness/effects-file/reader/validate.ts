/** Validates an effects file by a zod schema, and turns each of zod's issues into a problem for the user, with a JSON pointer, a reason and a remedy. */
import type * as z from 'zod';
import { type InputProblem, type Parsed, parsed } from '../../../../model/input.ts';
import { problemsOfZodIssues } from '../../../../model/json/schema-problems.ts';
import { valueAtJsonPointer } from '../../../io/values.ts';
import { nearestNameHint } from './checks.ts';

export function validated<File>(value: unknown, schema: z.ZodType<File>): Parsed<File> {
  const read = schema.safeParse(value);
  if (read.success) return parsed(read.data);
  const all = read.error.issues.flatMap(innermostIssues);
  /** Without a valid version, nothing says which schema the other fields must follow. */
  const lacksVersion = all.some(({ path }) => path[0] === 'version');
  const issues = lacksVersion ? all.filter(({ path }) => path[0] === 'version' || path[0] === 'format') : all;
  return { ok: false, problems: issues.flatMap((issue) => problemsWithNearest(issue, value, schema)) };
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
  const known = issue.code === 'invalid_value' ? issue.values.filter((value) => typeof value === 'string') : [];
  return problemsOfZodIssues([issue], file, schema).map((problem) => ({
    ...problem,
    remedy: `${nearestNameHint(String(valueAtJsonPointer(file, problem.pointer)), known)}${problem.remedy}`,
  }));
}
