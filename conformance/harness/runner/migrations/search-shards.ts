/**
 * Merges the search of shards that release 0.1.0 has written. That release stored its random schedules in chunks of 50 runs, and a
 * schedule was a plain list of steps.
 */
import * as z from 'zod';
import type { FoundScheduleResult } from '../../../../properties/results/result.ts';
import { couldNotRunCauseSchema } from '../../../../properties/results/verdict.ts';
import type { WorkJournal } from '../../../../sims/run/campaign/journal.ts';
import { statementOf } from '../../contract/rules.ts';
import type { Role } from '../../role.ts';
import type { ScheduleFormatV1 } from '../../search/generator.ts';
import { scheduleId } from '../../search/saved.ts';
import type { SearchBlocker } from '../../search/tally.ts';
import type { MissingFromShards, ScheduleSearchResult, SearchPlan } from '../search-record.ts';

const RUNS_PER_CHUNK = 50;

/** The keys are those that release 0.1.0 has stored. `breaches` lists the broken rules of a failure, and `saw` says what was observed. */
const chunkSchemaOf = ({ step }: ScheduleFormatV1<unknown, unknown>) =>
  z.object({
    runs: z.int(),
    found: z.array(
      z.object({
        /** The id of the first rule that the schedule has broken. */
        label: z.string(),
        /** The number of the schedule, or null for a saved schedule. */
        run: z.int().nullable(),
        steps: z.array(step),
        breaches: z.array(z.object({ label: z.string(), saw: z.string() })),
        isReproduced: z.boolean(),
      }),
    ),
    couldNotRun: z.object({ fault: couldNotRunCauseSchema, why: z.string() }).nullable(),
  });
type Chunk = z.infer<ReturnType<typeof chunkSchemaOf>>;
type LegacyFailure = Chunk['found'][number];

interface Totals {
  readonly runs: number;
  /** The first failure of each label. */
  readonly failures: readonly LegacyFailure[];
  readonly blocker: SearchBlocker | null;
}

export function mergeLegacySearch(
  role: Role,
  format: ScheduleFormatV1<unknown, unknown>,
  plan: SearchPlan,
  journal: WorkJournal,
): ScheduleSearchResult | MissingFromShards {
  const chunkSchema = chunkSchemaOf(format);
  const readChunk = (key: string): Chunk | undefined => chunkSchema.safeParse(journal.recalled(key)).data;

  const ofCorpus = readChunk('corpus');
  if (ofCorpus === undefined && plan.corpus.length > 0) return { missing: 'the schedules of the corpus' };
  const corpusBlocker = ofCorpus?.couldNotRun ?? null;
  const totals =
    corpusBlocker === null ? addUpChunks(plan, readChunk) : { runs: 0, failures: [], blocker: corpusBlocker };
  if ('missing' in totals) return totals;

  const { runs, failures, blocker } = totals;
  const found = [...(ofCorpus?.found ?? []), ...failures].map((each) => describeFailure(role, format, each));
  // A search that has ended early because it had found enough has done all that was requested.
  const requested = blocker === null && runs > 0 ? runs : (plan.runs ?? 0);
  const random = { seed: plan.seed, kept: plan.corpus.length, runs, requested, found, stuck: blocker };
  return { random, remarks: [], limitations: [] };
}

/** Reads the chunks in order, and stops where one machine would have stopped: at the last wanted failure, or at a chunk that could not run. */
function addUpChunks(plan: SearchPlan, readChunk: (key: string) => Chunk | undefined): Totals | MissingFromShards {
  const failures: LegacyFailure[] = [];
  let runs = 0;
  for (let firstRun = 0; firstRun < (plan.runs ?? 0); firstRun += RUNS_PER_CHUNK) {
    const chunk = readChunk(`schedules ${String(firstRun).padStart(9, '0')}`);
    if (chunk === undefined) return { missing: `random schedules from run ${firstRun} on` };
    for (const failure of chunk.found) {
      if (failures.some(({ label }) => label === failure.label)) continue;
      failures.push(failure);
      if (failures.length >= plan.mostFailures) return { runs: (failure.run ?? 0) + 1, failures, blocker: null };
    }
    runs += chunk.runs;
    if (chunk.couldNotRun !== null) return { runs, failures, blocker: chunk.couldNotRun };
  }
  return { runs, failures, blocker: null };
}

function describeFailure(
  role: Role,
  format: ScheduleFormatV1<unknown, unknown>,
  { label, run, steps, breaches, isReproduced }: LegacyFailure,
): FoundScheduleResult {
  return {
    id: scheduleId(role.name, { steps }),
    label,
    rule: statementOf(label, role.rules),
    seen: breaches.map((each) => `${each.label}: ${each.saw}`),
    schedule: steps.map((step) => format.describe(step)),
    fix: role.cases.find(({ clauses }) => clauses.includes(label))?.hint ?? null,
    isReproduced,
    run,
    breaks: breaches.map((each) => each.label),
    scenario: format.scenarioOf(steps),
  };
}
