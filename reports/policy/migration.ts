/** Brings an entry of a stored policy into today's form, before its schema reads the entry. */
import * as z from 'zod';

const storedEntrySchema = z.looseObject({
  effort: z.looseObject({ with: z.array(z.unknown()).optional() }).optional(),
});

/**
 * Up to 0.11.0 a warning passed, unless the entry had a limit `maxWarnings` or demanded `--fail-on-warnings`. The gate
 * demands more than either of every run, so both are dropped.
 */
export function migratedEntry(stored: unknown): unknown {
  const read = storedEntrySchema.safeParse(stored);
  if (!read.success) return stored;
  const { maxWarnings: _, ...entry } = read.data;
  if (entry.effort?.with === undefined) return entry;
  const features = entry.effort.with.filter((feature) => feature !== '--fail-on-warnings');
  return { ...entry, effort: { ...entry.effort, with: features } };
}
