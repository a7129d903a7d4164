/** Adds up the random schedules in shards of release 0.1.0, which kept them in chunks of 50 runs. */
import * as z from 'zod';
import type { FoundScheduleResult } from '../../../properties/results/result.ts';
import { faultSchema } from '../../../properties/results/verdict.ts';
import type { Journal } from '../../../sims/run/campaign/journal.ts';
import type { Role } from '../role.ts';
import type { Version1 } from '../search/generator.ts';
import { scheduleId } from '../search/saved.ts';
import { ruleOf } from './generated-case.ts';
import type { Searched, SearchPlan } from './search-record.ts';

const CHUNK_RUNS = 50;

export function mergedChunks(
  role: Role,
  version1: Version1<unknown, unknown>,
  { seed, runs: requested, mostFailures, corpus }: SearchPlan,
  journal: Journal,
): Searched | { readonly missing: string } {
  const failure = z.object({
    label: z.string(),
    run: z.int().nullable(),
    steps: z.array(version1.step),
    breaches: z.array(z.object({ label: z.string(), saw: z.string() })),
    isReproduced: z.boolean(),
  });
  const couldNotRun = z.object({ fault: faultSchema, why: z.string() }).nullable();
  const chunk = z.object({ runs: z.int(), found: z.array(failure), couldNotRun });
  const described = ({ label, run, steps, breaches, isReproduced }: z.infer<typeof failure>): FoundScheduleResult => ({
    id: scheduleId(role.name, { steps }),
    label,
    rule: ruleOf(role, label),
    seen: breaches.map((each) => `${each.label}: ${each.saw}`),
    schedule: steps.map((step) => version1.describe(step)),
    fix: role.cases.find(({ clauses }) => clauses.includes(label))?.hint ?? null,
    isReproduced,
    run,
    breaks: breaches.map((each) => each.label),
    scenario: version1.scenarioOf(steps),
  });
  const kept = chunk.safeParse(journal.recalled('corpus')).data;
  if (kept === undefined && corpus.length > 0) return { missing: 'the schedules of the corpus' };
  const fresh: z.infer<typeof failure>[] = [];
  let stuck = kept?.couldNotRun ?? null;
  let runs = 0;
  for (let from = 0; from < (requested ?? 0) && stuck === null && fresh.length < mostFailures; from += CHUNK_RUNS) {
    const done = chunk.safeParse(journal.recalled(`schedules ${String(from).padStart(9, '0')}`)).data;
    if (done === undefined) return { missing: `random schedules from run ${from} on` };
    for (const each of done.found)
      if (fresh.length < mostFailures && fresh.every(({ label }) => label !== each.label)) fresh.push(each);
    runs = fresh.length < mostFailures ? runs + done.runs : (fresh.at(-1)?.run ?? 0) + 1;
    if (fresh.length < mostFailures) stuck = done.couldNotRun;
  }
  const found = [...(kept?.found ?? []), ...fresh].map(described);
  const asked = stuck === null && runs > 0 ? runs : (requested ?? 0);
  return { random: { seed, kept: corpus.length, runs, requested: asked, found, stuck }, remarks: [], limitations: [] };
}
