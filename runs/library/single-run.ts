/**
 * Describes one simulated run for a reader: its steps as lines of text, and its first violation as a sentence. `fault-plan.ts` puts these into
 * the message of a failed test.
 *
 * An observation's `seq` is its index in the trace, and its `at` is its time in ms. A violation's `at` is the `seq` of the observation that completes it.
 */
import type { Observation } from '../../model/observation.ts';
import { phrasesOfTrace } from '../../properties/event-words.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import { sentenceOfObservation } from '../../properties/sentences.ts';
import type { SimulatedRunRecord } from '../../sims/run/run.ts';
import type { System } from '../../sims/system.ts';

/** Steps that are printed of one run. A longer run loses its middle, because a failure shows at the end. */
const MAX_PRINTED_STEPS = 60;

/** An access to the log and its consequence count as one step, but a reader needs both. */
const ALWAYS_SHOWN: ReadonlySet<Observation['type']> = new Set([
  'fault',
  'stopped',
  'timer.fired',
  'log.answered',
  'posted',
  'released',
]);

/** One line for each step, fault and violation of a run, up to the observation with the `seq` of `end`. */
export function stepsOf(
  system: System,
  { trace, scenario, violations }: Pick<SimulatedRunRecord, 'trace' | 'scenario' | 'violations'>,
  end: number = trace.length - 1,
): readonly string[] {
  const cut = trace.slice(0, end + 1);
  const steps = new Set([...registrySteps(cut), ...violations.map(({ at }) => at)]);
  const words = phrasesOfTrace(cut);
  /** With several composites in one run, each sentence must name its composite. */
  const isShared = system.concurrentCopies(scenario) > 1;
  // The generic engine reports its steps as observations of the type `stepped`.
  const shown = cut.filter(
    ({ seq, type, role }) => steps.has(seq) || ALWAYS_SHOWN.has(type) || (type === 'stepped' && role === 'engine'),
  );
  /** A party that waits retries for a long time, so a step is shown once, with its count. A crash is no retry. */
  const repeats = new Map<string, { readonly text: string; readonly at: number; readonly times: number }>();
  for (const each of shown) {
    const violated = violations.filter(({ at }) => at === each.seq).map(({ property }) => property);
    const text = `${sentenceOfObservation(each, isShared, words[each.seq])}${violated.length === 0 ? '' : `  <- violates ${violated.join(', ')}`}`;
    const key = each.type === 'crashed' || each.type === 'restarted' ? String(each.seq) : text;
    const { at, times } = repeats.get(key) ?? { at: each.at, times: 0 };
    repeats.set(key, { text, at, times: times + 1 });
  }
  const lines = [...repeats.values()].map(
    ({ text, at, times }) => `${String(at).padStart(8)} ms  ${text}${times === 1 ? '' : ` (first of ${times})`}`,
  );
  if (lines.length <= MAX_PRINTED_STEPS) return lines;
  const half = MAX_PRINTED_STEPS / 2;
  return lines.toSpliced(half, lines.length - MAX_PRINTED_STEPS, `  (${lines.length - MAX_PRINTED_STEPS} more steps)`);
}

/** Returns the properties with these ids, or those that the draft requires if `ids` is empty. An unknown id throws. */
export function propertiesNamed(system: System, ids: readonly string[]): System['properties'] {
  const known = system.properties.map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined) throw new RangeError(`${system.name} has no property ${unknown}; use ${known.join(', ')}`);
  return system.properties.filter((each) => (ids.length === 0 ? system.isRequired(each) : ids.includes(each.id)));
}

export function firstViolation(
  system: System,
  { violations }: Pick<SimulatedRunRecord, 'violations'>,
  ids: readonly string[],
): { readonly text: string; readonly at: number } | undefined {
  const asserted = propertiesNamed(system, ids);
  for (const { property, at } of violations.toSorted((a, b) => a.at - b.at)) {
    const rule = asserted.find(({ id }) => id === property)?.rule;
    if (rule !== undefined) return { text: `${property} is violated under ${system.name}: ${rule}`, at };
  }
  return undefined;
}
