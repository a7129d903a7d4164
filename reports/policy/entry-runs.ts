/**
 * Checks the runs against the entries of a policy, for `decision.ts`. Each entry needs enough runs of the required size, and all of its runs
 * must pass. A run that no entry asks for must pass too. A run is *valid* if it can prove a pass of the present code.
 */

import { nearestNameAdvice } from '../../properties/results/unknown-name.ts';
import { planKeyOf, type RecordWithPath, type RunFact } from '../run/index.ts';
import { isShortRun } from '../run/short-run.ts';
import { effortOf, unconstrainedEffort } from './effort.ts';
import type { GateInput } from './gate.ts';
import { factsOf, hasFact, hasSubjectOf, matchesEntry, type PolicyEntry } from './policy.ts';
import { type GateReason, isObjection } from './reason.ts';
import { entryWithoutDemands, reasonsForRun } from './run-verdict.ts';
import { shortfalls } from './shortfalls.ts';
import type { InspectedRun } from './standing.ts';

export function reasonsForEntry(entry: PolicyEntry, gate: GateInput): readonly GateReason[] {
  const runs = gate.validRuns.filter((run) => isRunOfEntry(entry, run));
  const largeEnough = runs.filter((run) => shortfalls(entry, run).length === 0);
  const isSatisfied = countOfPlans(largeEnough) >= entry.runs;
  const reasons = runs.flatMap((run): readonly GateReason[] => {
    /** If enough runs are as large as the entry requires, a further, smaller run only has to pass. */
    const isSpare = isSatisfied && !largeEnough.includes(run);
    if (isSpare) return reasonsForRun(entryWithoutDemands(run, entry.name), run, gate);
    return reasonsForRun(entry, run, gate).map((each) => (isObjection(each) ? each : withLeftOpen(each, entry, run)));
  });
  const count = countOfPlans(runs);
  if (count >= entry.runs) return reasons;
  return [...reasons, { about: entry.name, run: null, answer: 'missing', why: whyTooFewRuns(entry, count, gate) }];
}

/** Only runs with different plans add up, so a record that is given twice counts once. */
const countOfPlans = (runs: readonly RecordWithPath[]): number =>
  new Set(runs.map(({ record }) => planKeyOf(record.header))).size;

/** Matching facts are not enough, because the same command may test another program in another folder. */
const isRunOfEntry = (entry: PolicyEntry, run: InspectedRun): boolean =>
  matchesEntry(entry, run.record) && differingFiles(entry, run).length === 0;

/** The tested files of the run that have other content in the folder that the entry is about. */
const differingFiles = ({ facts }: PolicyEntry, { otherFiles }: InspectedRun): readonly string[] =>
  (facts.folder === undefined ? otherFiles?.here : otherFiles?.inFolder) ?? [];

/** Adds to a yes the options of the run that the entry does not constrain, since a later run could weaken them. */
function withLeftOpen(reason: GateReason, { effort = {} }: PolicyEntry, { record }: RecordWithPath): GateReason {
  const open = unconstrainedEffort(effort, effortOf(record));
  if (open.length === 0) return reason;
  return { ...reason, why: `${reason.why}; the policy leaves open: ${open.join(', ')} (--write-policy records that)` };
}

/** Says why each run with the right facts does not count. If there is no such run, it says what the entry asks for. */
function whyTooFewRuns(
  entry: PolicyEntry,
  count: number,
  { entries, validRuns: counting, disqualifiedRuns: setAside }: GateInput,
): string {
  const whySetAside = setAside.filter(({ run }) => matchesEntry(entry, run.record)).map(({ standing }) => standing.why);
  const whyOfOtherFolder = counting
    .filter((run) => matchesEntry(entry, run.record) && !isRunOfEntry(entry, run))
    .map(
      (run) =>
        `${run.path} is about another ${differingFiles(entry, run).join(', ')} than the one here: run it here, or name its folder in the policy`,
    );
  const whyTooShort = counting
    .filter(({ record }) => isShortRun(record) && hasSubjectOf(entry, record) && !matchesEntry(entry, record))
    .map(({ path }) => `${path} is only the short run: run the whole suite`);
  const nearMisses = [...whySetAside, ...whyOfOtherFolder, ...whyTooShort];
  if (nearMisses.length > 0) return nearMisses.join('; ');
  const found = count === 0 ? 'no run' : `${count} of ${entry.runs} runs`;
  const facts = Object.entries(entry.facts).map(([name, value]) => `${name} ${value}`);
  const wanted = `of kind ${entry.kind}${facts.length === 0 ? '' : ` with ${facts.join(', ')}`}`;
  const unrequested = counting.filter(({ record }) => !entries.some((other) => hasSubjectOf(other, record)));
  return `${found} ${wanted}${unknownFactsText(entry, counting) || otherFactsText(entry, unrequested)}`;
}

/** A run that no entry asks for may be the wanted one, with a target that has been moved or renamed. This names the run that differs in the fewest facts. */
function otherFactsText({ kind, facts }: PolicyEntry, unrequested: readonly RecordWithPath[]): string {
  const candidates = unrequested
    .filter(({ record }) => record.header.kind === kind)
    .map(({ path, record }) => {
      const differs = ({ name }: RunFact): boolean => facts[name] !== undefined && !hasFact(record, name, facts[name]);
      return { path, others: factsOf(record).filter(differs) };
    });
  const [nearest] = candidates
    .filter(({ others }) => others.length > 0)
    .sort((a, b) => a.others.length - b.others.length);
  if (nearest === undefined) return '';
  const others = nearest.others.map(({ name, value }) => `${name} ${value}`).join(', ');
  return `; ${nearest.path} has ${others}. If that is the same test, write the policy again with --write-policy`;
}

/** A fact that no run of the entry's kind has is probably misspelt, and no run would ever match the entry. */
function unknownFactsText({ kind, facts }: PolicyEntry, runs: readonly RecordWithPath[]): string {
  const known = runs.flatMap(({ record }) => (record.header.kind === kind ? factsOf(record) : []));
  const names = known.map(({ name }) => name);
  const unknown = known.length === 0 ? [] : Object.keys(facts).filter((name) => !names.includes(name));
  return unknown.map((name) => `; no run has a fact "${name}" (${nearestNameAdvice(name, names)})`).join('');
}

/** A run that the policy does not ask for must pass too, because it was given to the gate. */
export function reasonsForUnrequestedRuns(gate: GateInput): readonly GateReason[] {
  return gate.validRuns
    .filter((run) => !gate.entries.some((entry) => isRunOfEntry(entry, run)))
    .flatMap((run) => reasonsForRun(entryWithoutDemands(run), run, gate));
}
