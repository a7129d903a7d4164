/**
 * A policy lists the runs that the CI gate requires, with one entry for each tested subject. This file has the schema
 * of a policy, finds the runs that an entry is about, and derives a policy from runs for `--write-policy`.
 */

import * as z from 'zod';
import { effortSchema } from '../../properties/results/effort.ts';
import { isRequiredOrPreempted } from '../check.ts';
import { isWarningCheck } from '../remarks.ts';
import { KINDS, planKeyOf, type RunFact, type RunRecord } from '../run/index.ts';
import { hasAllCases, isShortRun, SHORT_RUN_FACT } from '../run/short-run.ts';
import { commonEffort, effortOf } from './effort.ts';
import { migratedEntry } from './migration.ts';
import { refuseDuplicateKeys } from './none-twice.ts';
import { areOtherSuites, folderOf, suiteInFileOf } from './place.ts';

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a < b ? -1 : a > b ? 1 : 0;

const text = z.string().min(1).max(4_096);
const value = z.union([text, z.number()]);

export const POLICY_FORMAT = 'composite-finality/policy';

const entrySchema = z.strictObject({
  name: text.describe("What the gate's table calls the entry."),
  kind: z.enum(KINDS).describe('The kind of run that the entry is about.'),
  facts: z
    .record(text, value)
    .default({})
    .describe("Which runs the entry is about. A run's record must have exactly these values."),
  runs: z
    .int()
    .min(1)
    .max(1_000)
    .default(1)
    .describe('How many different runs there must be, for example with different seeds.'),
  atLeast: z
    .record(text, value)
    .default({})
    .describe('The lowest numbers and versions that the facts of a run may have. Version 0.10 is newer than 0.9.'),
  effort: effortSchema.optional().describe('How hard a run must try. What is not named here is left open.'),
  checks: z
    .array(text)
    .max(10_000)
    .default([])
    .describe('The checks that a run must require. A run may have further checks.'),
});
/** One item of a policy's list `evidence`. */
export type PolicyEntry = z.infer<typeof entrySchema>;

export const policySchema = z.strictObject({
  format: z.literal(POLICY_FORMAT),
  version: z.literal(1),
  evidence: z
    .array(z.preprocess(migratedEntry, entrySchema))
    .min(1)
    .max(1_000)
    .superRefine(
      refuseDuplicateKeys(
        ({ kind, facts }) => [kind, ...Object.entries(facts).sort(byName).flat()],
        'Merge them into one entry; "runs" says how many different runs must be there.',
      ),
    ),
});
export type Policy = z.infer<typeof policySchema>;

/** Patterns for the names of the facts that go into the fields `facts` and `atLeast` of an entry. */
interface FactNames {
  /** These facts identify what a run has tested. */
  readonly facts: RegExp;
  /** These facts say how large the run was, and may only grow. */
  readonly atLeast: RegExp;
}

/** The facts that a policy holds of each kind of run. The pattern `/^$/` selects none. */
const POLICY_FACTS: Readonly<Record<RunRecord['header']['kind'], FactNames>> = {
  main: { facts: /^(draft|composite|scenarios)$/, atLeast: /^(runs|exercised at least)$/ },
  campaign: { facts: /^(draft|composite|scenarios)$/, atLeast: /^(runs|exercised at least)$/ },
  lint: { facts: /^document$/, atLeast: /^$/ },
  mutations: { facts: /^composite$/, atLeast: /^mutations$/ },
  trace: { facts: /^trace$/, atLeast: /^$/ },
  replay: { facts: /^(failure|draft)$/, atLeast: /^$/ },
  verification: { facts: /^(draft|composite)$/, atLeast: /^(children|at most: .*)$/ },
  conformance: { facts: /^(target|role|requirements|profile|level)$/, atLeast: /^(suite|random schedules)$/ },
  comparison: { facts: /^(draft|compared with|target)$/, atLeast: /^(children|settings)$/ },
  matrix: { facts: /^draft$/, atLeast: /^(mutations|controls)$/ },
  proof: { facts: /^(draft|for)$/, atLeast: /^$/ },
  findings: { facts: /^$/, atLeast: /^findings$/ },
  command: { facts: /^$/, atLeast: /^$/ },
};

/**
 * The tested program reports these facts about itself. If it is broken, they may be missing or different, although it
 * is the same program.
 */
const SELF_REPORTED = /^(requirements|profile)$/;

const acceptsShortRun = ({ facts }: PolicyEntry): boolean => facts[SHORT_RUN_FACT.name] === SHORT_RUN_FACT.value;

/** Whether the entry is about this run. A short run counts only for an entry that says so, and the whole suite counts there too. */
export const matchesEntry = (entry: PolicyEntry, record: RunRecord): boolean =>
  hasSubjectOf(entry, record) && (acceptsShortRun(entry) || !isShortRun(record));

/** Whether the run has the kind and the facts that the entry asks for, be it a short run or not. */
export function hasSubjectOf(entry: PolicyEntry, record: RunRecord): boolean {
  const { [SHORT_RUN_FACT.name]: _, ...withoutSelection } = entry.facts;
  const facts = acceptsShortRun(entry) ? withoutSelection : entry.facts;
  const present = new Set(factsOf(record).flatMap((fact) => (fact.value === '' ? [] : [fact.name])));
  const wasNeverReported = (name: string): boolean => SELF_REPORTED.test(name) && !present.has(name);
  return (
    record.header.kind === entry.kind &&
    Object.entries(facts).every(([name, value]) => hasFact(record, name, value) || wasNeverReported(name))
  );
}

/** Whether two runs have the same kind and identifying facts. Their builds, sizes and results may differ. */
export function testsSameSubject(a: RunRecord, b: RunRecord): boolean {
  const { kind } = a.header;
  const identifying = factsOf(a).filter(({ name }) => POLICY_FACTS[kind].facts.test(name) && !SELF_REPORTED.test(name));
  /** A run may have two facts `draft` (see `draftFileOf`), and the other run needs only one of them. */
  const isShared = ({ name }: RunFact) =>
    identifying.some((fact) => fact.name === name && hasFact(b, name, fact.value));
  return b.header.kind === kind && identifying.every(isShared);
}

export const hasFact = (record: RunRecord, name: string, value: string | number): boolean =>
  factsOf(record).some((fact) => fact.name === name && hasValue(fact, String(value)));

/** Only the default list has several scenarios, and a later release may add to the end of that list. */
function hasValue({ name, value }: RunFact, asked: string): boolean {
  const asksForDefaultScenarios = name === 'scenarios' && asked.includes(', ');
  return String(value) === asked || (asksForDefaultScenarios && String(value).startsWith(`${asked}, `));
}

/**
 * The facts by which an entry can select a run: those of the record, its place, and the defaults that a record leaves
 * out. A test that never ended has no facts yet, so its plan stands in for them.
 */
export function factsOf({ header, about }: RunRecord): readonly RunFact[] {
  const folder = { name: 'folder', value: folderOf(header) };
  if (header.kind !== 'conformance') return [...about, ...draftFileOf(header), folder];
  const planned = Object.entries(header.plan ?? {}).flatMap(([name, value]) =>
    /^(target|role|level)$/.test(name) ? [{ name, value }] : [],
  );
  const defaultLevel = planned.some(({ name }) => name === 'level') ? [] : [{ name: 'level', value: 'MUST' }];
  const facts = about.length > 0 ? about : [...planned, ...defaultLevel];
  const defaultRole = facts.some(isRole) ? [] : [{ name: 'role', value: 'sink' }];
  const testSuite = suiteInFileOf(header);
  return [
    ...facts,
    ...defaultRole,
    folder,
    ...(testSuite === undefined ? [] : [{ name: 'testSuite', value: testSuite }]),
  ];
}

/**
 * If a user's draft file changes no state machine, the fact `draft` names the built-in draft that the file extends.
 * A policy must ask for the file all the same, so the file becomes a second fact `draft`.
 */
function draftFileOf({ plan }: RunRecord['header']): readonly RunFact[] {
  const { draftFile } = Object(plan);
  return typeof draftFile === 'string' ? [{ name: 'draft', value: draftFile }] : [];
}

const isRole = ({ name }: RunFact): boolean => name === 'role';

/** Whether both runs test the same subject in the same folder and the same suite of a test file. */
export const isOfSameSuite = (a: RunRecord, b: RunRecord): boolean =>
  testsSameSubject(a, b) && a.header.folder === b.header.folder && !areOtherSuites(a.header, b.header);

/** A short run from daily work may lie beside a whole run of its suite. The policy then asks only for the whole run. */
const withoutSpareShortRuns = (runs: readonly RunRecord[]): readonly RunRecord[] =>
  runs.filter((run) => !isShortRun(run) || !runs.some((other) => hasAllCases(other) && isOfSameSuite(run, other)));

/** The strictest policy that these runs satisfy. The entries of the runs in `elsewhere` always name their folder. */
export function policyOf(runs: readonly RunRecord[], elsewhere: readonly RunRecord[] = []): Policy {
  const distinctRuns = new Map(
    withoutSpareShortRuns(runs).map((run) => [`${folderOf(run.header)} ${planKeyOf(run.header)}`, run]),
  );
  const bySubject = new Map<string, PolicyEntry>();
  for (const entry of withSuites(entriesWithFolders([...distinctRuns.values()], elsewhere))) {
    const subject = subjectKeyOf(entry);
    const before = bySubject.get(subject);
    bySubject.set(subject, before === undefined ? entry : mergedEntry(before, entry));
  }
  return { format: POLICY_FORMAT, version: 1, evidence: [...bySubject.values()] };
}

/** Two entries have the same key if they are about the same runs. */
export const subjectKeyOf = ({ kind, facts }: Pick<PolicyEntry, 'kind' | 'facts'>): string =>
  JSON.stringify([kind, Object.entries(facts).sort(byName)]);

interface DerivedEntry {
  readonly run: RunRecord;
  readonly entry: PolicyEntry;
}

/** Services of a monorepo often run the same command, each in its own folder. The folder then identifies the run. */
function entriesWithFolders(runs: readonly RunRecord[], elsewhere: readonly RunRecord[]): readonly DerivedEntry[] {
  const all = runs.map((run) => ({ run, entry: strictestEntryFor(run), folder: folderOf(run.header) }));
  return all.map(({ run, entry, folder }) => {
    const isAmbiguous = all.some(
      (other) => other.folder !== folder && subjectKeyOf(other.entry) === subjectKeyOf(entry),
    );
    if (!isAmbiguous && !elsewhere.includes(run)) return { run, entry };
    return { run, entry: { ...entry, name: `${entry.name} in ${folder}`, facts: { ...entry.facts, folder } } };
  });
}

/**
 * Suites of test files may have the same name. One entry for all of them could ask only for what the weakest one does, so each
 * gets its own. An entry without a suite would also match the runs of the others, so that needs a name for every run.
 */
function withSuites(all: readonly DerivedEntry[]): readonly PolicyEntry[] {
  return all.map(({ run, entry }) => {
    const ofSubject = all.filter((other) => subjectKeyOf(other.entry) === subjectKeyOf(entry));
    const suites = new Set(ofSubject.map((other) => suiteInFileOf(other.run.header)));
    const testSuite = suiteInFileOf(run.header);
    if (testSuite === undefined || suites.size === 1 || suites.has(undefined)) return entry;
    return { ...entry, name: testSuite, facts: { ...entry.facts, testSuite } };
  });
}

/** Merges two entries of one subject into an entry that asks for the runs of both, and for what all of them reach. */
function mergedEntry(a: PolicyEntry, b: PolicyEntry): PolicyEntry {
  const atLeast = Object.entries(a.atLeast).flatMap(([name, value]) => {
    const other = b.atLeast[name];
    return other === undefined ? [] : [[name, isBelowMinimum(other, value) ? other : value]];
  });
  const checks = a.checks.filter((name) => b.checks.includes(name));
  const effort = commonEffort(a.effort ?? {}, b.effort ?? {});
  return { ...a, runs: a.runs + b.runs, atLeast: Object.fromEntries(atLeast), effort, checks };
}

/**
 * The model checker states these bounds of a user's model as sentences, which cannot be ordered, and which change with
 * the design. If the run has the normal form of its test, that form already holds the settings behind the sentences.
 */
const BOUNDS_IN_WORDS = /^at most: (messages|timers|within|capacity|partitions)$/;

function strictestEntryFor(run: RunRecord): PolicyEntry {
  const { kind, test } = run.header;
  const names = POLICY_FACTS[kind];
  /** A fact is empty if the tested program never answered, and a policy must not demand that. */
  const facts = [...run.about, ...draftFileOf(run.header)].filter(({ value }) => value !== '');
  const identifying = facts.filter(({ name }) => names.facts.test(name));
  const sizes = facts.filter(({ name }) => names.atLeast.test(name) && !(test && BOUNDS_IN_WORDS.test(name)));
  return {
    name: isShortRun(run) ? `${entryNameOf(run)}, ${SHORT_RUN_FACT.value}` : entryNameOf(run),
    kind,
    runs: 1,
    facts: asObject([...identifying, ...(isShortRun(run) ? [SHORT_RUN_FACT] : [])]),
    atLeast: asObject(sizes),
    effort: effortOf(run),
    checks: run.checks
      .filter((check) => isRequiredOrPreempted(check) && !isWarningCheck(check))
      .map(({ name }) => name),
  };
}

/**
 * As in `conformance log sqlite:decisions.db`. A function is called `the cards` after the option `name`, or else `the hooks`
 * after its role, which gives `conformance of the cards (hooks)` and `conformance of the hooks`.
 */
function entryNameOf({ header: { kind }, about }: RunRecord): string {
  const role = about.find(isRole)?.value;
  const subject = about.find(({ name }) => POLICY_FACTS[kind].facts.test(name))?.value;
  if (kind !== 'conformance' || !String(subject).startsWith('the '))
    return [kind, role, subject].filter((word) => word !== undefined).join(' ');
  return `${kind} of ${subject}${role === undefined || subject === `the ${role}` ? '' : ` (${role})`}`;
}

const asObject = (facts: readonly RunFact[]): Record<string, string | number> =>
  Object.fromEntries(facts.map(({ name, value }) => [name, value]));

/** The run of a user's model states the bound on a fault as `at most 2`. This returns the number alone. */
export const boundText = (value: string | number): string => String(value).replace(/^at most (?=\d)/, '');

const VERSION = /^\d+(\.\d+)*$/;

/**
 * Whether the value of a fact is below the least that a policy accepts. Versions are compared part by part, and a
 * number is a version with one part. `no` is the lowest bound on a fault, and `all` is the highest. Any other word must
 * be equal.
 */
export function isBelowMinimum(value: string | number, least: string | number): boolean {
  const [actual, required] = [boundText(value), boundText(least)];
  if (required === 'no' || actual === 'all') return false;
  if (!VERSION.test(actual) || !VERSION.test(required)) return actual !== required;
  const actualParts = actual.split('.').map(Number);
  const requiredParts = required.split('.').map(Number);
  for (let index = 0; index < Math.max(actualParts.length, requiredParts.length); index++) {
    const [actualPart, requiredPart] = [actualParts[index] ?? 0, requiredParts[index] ?? 0];
    if (actualPart !== requiredPart) return actualPart < requiredPart;
  }
  return false;
}
