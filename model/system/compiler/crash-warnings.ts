/**
 * Warns of two effects of a crash that an author may not expect, in a role to which they make a difference. Both concern fields that are not
 * `durable`, and both are found by looking for a field's name in the user's source code. `$state` under `durable` means that the machine resumes its
 * state.
 */
import { type Chart, pathOf, RESTART } from '../../../model/system/chart.ts';
import { dataText } from '../../../model/system/data.ts';
import type { RoleDefinition } from '../../../model/system/definition.ts';

type Context = Readonly<Record<string, unknown>>;

export interface CrashingRole {
  readonly role: string;
  readonly chart: Chart;
  readonly durable: NonNullable<RoleDefinition['durable']>;
  /** The context before the entry actions of the initial state, and after them. */
  readonly beforeStart: Context;
  readonly afterStart: Context;
}

const mentions = (source: string, word: string): boolean => source.split(/[^\w$]+/).includes(word);

/** A machine that resumes its state starts its timers with the lengths that they had, and does not compute them again. */
function ofDelays({ role, chart }: CrashingRole, lostFields: readonly string[]): readonly string[] {
  const { delays } = chart.machine.implementations;
  return chart.nodes.flatMap((node) =>
    [...new Set(node.after.map(({ delay }) => delay))].flatMap((delay) => {
      const compute = typeof delay === 'string' ? delays[delay] : delay;
      const field =
        typeof compute === 'function' ? lostFields.find((each) => mentions(String(compute), each)) : undefined;
      if (field === undefined) return [];
      return `the delay "${delay}" of ${role} in ${pathOf(node)} reads "${field}", which a crash resets, but after a restart that timer keeps the length that it had: make the field durable, or enter the state anew on RESTART`;
    }),
  );
}

/** A party that is down already shows the context that it will have after its restart, which may mislead a property that does not ask for `isUp`. */
function ofEntryActions(crashing: CrashingRole, lostFields: readonly string[], conditions: string): readonly string[] {
  const { role, beforeStart, afterStart } = crashing;
  if (mentions(conditions, 'isUp')) return [];
  const isAssignedAtStart = (field: string): boolean => dataText(beforeStart[field]) !== dataText(afterStart[field]);
  return lostFields
    .filter((field) => isAssignedAtStart(field) && mentions(conditions, field))
    .map(
      (field) =>
        `a property reads "${field}" of ${role}, which is lost in a crash, but while that party is down the field shows what its entry actions assign: let the property ask for \`isUp\` too`,
    );
}

/** `conditions` is the source code of the properties. */
export function crashWarnings(crashing: CrashingRole, conditions: string): readonly string[] {
  const { durable, afterStart } = crashing;
  if (durable === true) return [];
  const lostFields = Object.keys(afterStart).filter((field) => !durable.includes(field));
  if (!durable.includes('$state')) return ofEntryActions(crashing, lostFields, conditions);
  return crashing.chart.hasHandlerFor(RESTART) ? [] : ofDelays(crashing, lostFields);
}
