/**
 * Writes a line of JavaScript that repeats one failure of a suite, for a user who has started the suite from code. For example:
 * `describeConformance('hooks', createHooks, { describe, it, ledger, cases: ['hooks-balance'] });`
 */
import type { ConformanceResult } from '../properties/results/result.ts';

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Writes JSON data as a JavaScript literal. The literal is ASCII, so that it means the same after a report has shown it. */
export function literal(value: unknown): string {
  if (typeof value === 'string') return `'${value.replace(/['\\]/g, '\\$&').replace(/[^ -~]/g, escaped)}'`;
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  return typeof value === 'object' && value !== null ? `{ ${fieldsOf(value)} }` : String(value);
}

const fieldsOf = (object: object): string =>
  Object.entries(object)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${/^[a-z]\w*$/i.test(name) ? name : `[${literal(name)}]`}: ${literal(value)}`)
    .join(', ');

/**
 * `selection` has the options that name the failure. `inCode` has the user's other options, as values or as names of variables. Without
 * `inCode`, a command repeats the failure, and this returns undefined.
 */
export function regressionTestCode(
  { role, target, inCode }: Pick<ConformanceResult, 'role' | 'target' | 'inCode'>,
  selection: object,
): string | undefined {
  if (inCode === undefined) return undefined;
  const options = [...(inCode.variables ?? []), fieldsOf({ ...inCode.options, ...selection })].join(', ');
  return `describeConformance(${literal(role)}, ${inCode.variable ?? literal(target)}, { describe, it, ${options} });`;
}
