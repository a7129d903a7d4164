/**
 * Random schedules in chunks of runs: what a killed run need not play again, and what several machines can deal out. A
 * failure is found in the first run that breaks its rule first, so it does not matter who played the others.
 */
import * as z from 'zod';
import { FAULTS } from '../../properties/results/verdict.ts';
import type { Journal } from '../../sims/run/journal.ts';
import { blocksOf, type Part, partOf } from '../../sims/run/parts.ts';
import { type FoundSchedule, type Hunted, type HuntOptions, hunt } from './hunt.ts';
import type { Schedules } from './schedules.ts';

const CHUNK_RUNS = 50;

const text = z.string().max(65_536);
export const huntedSchema = ({ step }: Pick<Schedules, 'step'>): z.ZodType<Hunted> =>
  z.strictObject({
    runs: z.int().min(0),
    found: z
      .array(
        z.strictObject({
          label: text,
          run: z.int().min(0).nullable(),
          steps: z.array(step).max(200),
          breaches: z.array(z.strictObject({ label: text, saw: text })).max(1_000),
          isReproduced: z.boolean(),
        }),
      )
      .max(1_000),
    couldNotRun: z.strictObject({ fault: z.enum(FAULTS), why: text }).nullable(),
  });

export interface ChunkOptions extends HuntOptions {
  readonly schedules: Schedules;
  readonly journal?: Journal;
  readonly part?: Part;
}

export async function huntInChunks(options: ChunkOptions): Promise<Hunted> {
  const { runs, mostFailures, journal, part } = options;
  const schema = huntedSchema(options.schedules);
  const all = blocksOf({ runs, blockRuns: CHUNK_RUNS });
  const found: FoundSchedule[] = [];
  let played = 0;
  for (const chunk of part === undefined ? all : partOf(all, part)) {
    const key = keyOf(chunk.from);
    const before = recalled(journal, key, schema);
    const wanted = mostFailures - found.length;
    const known = new Set(found.map(({ label }) => label));
    const done = before ?? (await hunt({ ...options, ...chunk, known, mostFailures: wanted }));
    found.push(...done.found);
    played += done.runs;
    const isDone = done.couldNotRun === null && (done.runs === chunk.runs || found.length >= mostFailures);
    /** A case that could not run may run another time, but `merge` must know that it was tried. */
    const isKept = isDone || (part !== undefined && done.couldNotRun?.fault !== 'limit');
    if (before === undefined && isKept) journal?.keep(key, done);
    if (done.couldNotRun !== null) return { runs: played, found, couldNotRun: done.couldNotRun };
    if (found.length >= mostFailures || !isDone) break;
  }
  return { runs: played, found, couldNotRun: null };
}

/** What one machine would have found, from the chunks of all machines; or the first run that is in no chunk. */
export function huntedBy(
  { runs, mostFailures, schedules }: Pick<ChunkOptions, 'runs' | 'mostFailures' | 'schedules'>,
  journal: Journal,
): Hunted | { readonly missing: number } {
  const found: FoundSchedule[] = [];
  const schema = huntedSchema(schedules);
  let played = 0;
  for (const chunk of blocksOf({ runs, blockRuns: CHUNK_RUNS })) {
    const done = recalled(journal, keyOf(chunk.from), schema);
    if (done === undefined) return { missing: chunk.from };
    for (const each of done.found) {
      if (found.some(({ label }) => label === each.label)) continue;
      found.push(each);
      if (found.length >= mostFailures) return { runs: (each.run ?? 0) + 1, found, couldNotRun: null };
    }
    played += done.runs;
    if (done.couldNotRun !== null) return { runs: played, found, couldNotRun: done.couldNotRun };
  }
  return { runs: played, found, couldNotRun: null };
}

const keyOf = (from: number): string => `schedules ${String(from).padStart(9, '0')}`;

function recalled(journal: Journal | undefined, key: string, schema: z.ZodType<Hunted>): Hunted | undefined {
  const read = schema.safeParse(journal?.recalled(key));
  return read.success ? read.data : undefined;
}
