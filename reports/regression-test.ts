/** The code of a test that repeats one failure. */
import type { ConformanceResult } from '../properties/results/result.ts';

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** JSON as JavaScript is written. It is ASCII, so that it means the same after a report has shown it. */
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

/** `selection`: the options that name the failure. Undefined if a command repeats it. */
export function regressionTest(
  { role, target, inCode }: Pick<ConformanceResult, 'role' | 'target' | 'inCode'>,
  selection: object,
): string | undefined {
  if (inCode === undefined) return undefined;
  const options = [...(inCode.variables ?? []), fieldsOf({ ...inCode.options, ...selection })].join(', ');
  return `describeConformance(${literal(role)}, ${inCode.variable ?? literal(target)}, { describe, it, ${options} });`;
}
