/** Makes a role compare, in every case that it plays, what its trial found with what `finality check` finds in the trace. */
import { expect } from 'vitest';
import type { Role } from '../../../conformance/harness/role.ts';
import { isPropertyId } from '../../../properties/registry.ts';
import { TraceCheck } from '../../incidents/trace-checker/trace-check.ts';

/** The properties that are violated or left open, and the names that the checker does not know. */
function objectionsTo(trace: string): readonly string[] {
  if (trace === '') return [];
  const check = new TraceCheck();
  const written = check.write(Buffer.from(trace));
  const result = written.ok ? check.end('trace') : written;
  if (!result.ok) return result.problems.map(({ pointer, reason }) => `${pointer} ${reason}`);
  const all = result.value.composites.flatMap(({ properties }) => properties);
  const wrong = all.filter(({ verdict }) => verdict === 'violated' || verdict === 'not judged');
  const unknown = (result.value.unknownNames ?? []).map((each) => JSON.stringify(each));
  return [...new Set(wrong.map(({ property }) => property)), ...unknown].sort();
}

/** A difference fails the case under the clause CONTRACT-CLOCK, which no test of these roles expects. */
export const withCheck = (role: Role): Role => ({
  ...role,
  async run(each, trial) {
    await role.run(each, trial);
    const own = [...new Set(trial.failures.map(({ clause }) => clause).filter(isPropertyId))].sort();
    try {
      expect(objectionsTo(trial.options.transcript?.trace ?? '')).toEqual(own);
    } catch (error) {
      trial.check({ clause: 'CONTRACT-CLOCK', ok: false, saw: String(error) });
    }
  },
});
