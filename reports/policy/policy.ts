/**
 * A policy: the runs that a gate requires, and what they must contain. Written by hand, or derived from runs that are
 * good enough.
 */
import * as z from 'zod';
import { effortSchema } from '../../properties/results/effort.ts';
import { isAsked } from '../check.ts';
import { KINDS, type Named, questionOf, type RunRecord } from '../run/index.ts';
import { commonEffort, effortOf } from './effort.ts';
import { noneTwice } from './none-twice.ts';

const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a < b ? -1 : a > b ? 1 : 0;

const text = z.string().min(1).max(4_096);
const value = z.union([text, z.number()]);

export const POLICY_FORMAT = 'composite-finality/policy';

const evidenceSchema = z
  .strictObject({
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
    maxWarnings: z
      .int()
      .min(0)
      .optional()
      .describe(
        'For the kinds `verification` and `conformance`: how many warnings a run may have. You add this field yourself, and `--write-policy` keeps it. Without it, any number is allowed.',
      ),
  })
  .refine(({ kind, maxWarnings }) => maxWarnings === undefined || kind === 'verification' || kind === 'conformance', {
    path: ['maxWarnings'],
    error: 'only a run of the kind verification or conformance records its warnings',
  });
export type Evidence = z.infer<typeof evidenceSchema>;

export const policySchema = z.strictObject({
  format: z.literal(POLICY_FORMAT),
  version: z.literal(1),
  evidence: z
    .array(evidenceSchema)
    .min(1)
    .max(1_000)
    .superRefine(
      noneTwice(
        ({ kind, facts }) => [kind, ...Object.entries(facts).sort(byName).flat()],
        'Merge them into one entry; "runs" says how many different runs must be there.',
      ),
    ),
});
export type Policy = z.infer<typeof policySchema>;

/** Per kind of run: the facts that identify it, and the facts that may only grow. */
const TELLING: Readonly<Record<RunRecord['header']['kind'], { readonly facts: RegExp; readonly atLeast: RegExp }>> = {
  main: { facts: /^(draft|composite|scenarios)$/, atLeast: /^(runs|exercised at least)$/ },
  campaign: { facts: /^(draft|composite|scenarios)$/, atLeast: /^(runs|exercised at least)$/ },
  lint: { facts: /^document$/, atLeast: /^$/ },
  mutations: { facts: /^composite$/, atLeast: /^mutations$/ },
  trace: { facts: /^trace$/, atLeast: /^$/ },
  replay: { facts: /^(failure|draft)$/, atLeast: /^$/ },
  verification: { facts: /^(draft|composite)$/, atLeast: /^(children|at most: .*)$/ },
  conformance: { facts: /^(target|role|requirements|profile|level)$/, atLeast: /^(suite|random schedules)$/ },
  comparison: { facts: /^(draft|compared with)$/, atLeast: /^(children|settings)$/ },
  matrix: { facts: /^draft$/, atLeast: /^(mutations|controls)$/ },
  proof: { facts: /^(draft|for)$/, atLeast: /^$/ },
  findings: { facts: /^$/, atLeast: /^findings$/ },
  command: { facts: /^$/, atLeast: /^$/ },
};

/**
 * Facts that the target reports about itself. They may be missing or different if it is broken, although it is the same
 * target.
 */
const TOLD = /^(requirements|profile)$/;

/** Whether a run is one of those that the policy asks for. */
export function isMeant({ kind, facts }: Evidence, record: RunRecord): boolean {
  const told = new Set(factsOf(record).flatMap((fact) => (fact.value === '' ? [] : [fact.name])));
  return (
    record.header.kind === kind &&
    Object.entries(facts).every(([name, value]) => hasFact(record, name, value) || (TOLD.test(name) && !told.has(name)))
  );
}

/** Whether two runs test the same thing; build and result may differ. */
export function isOfTheSame(a: RunRecord, b: RunRecord): boolean {
  const { kind } = a.header;
  const telling = factsOf(a).filter(({ name }) => TELLING[kind].facts.test(name) && !TOLD.test(name));
  /** A draft may have two names, of which one is enough. */
  const isShared = ({ name }: Named) => telling.some((fact) => fact.name === name && hasFact(b, name, fact.value));
  return b.header.kind === kind && telling.every(isShared);
}

const hasFact = (record: RunRecord, name: string, value: string | number): boolean =>
  factsOf(record).some((fact) => fact.name === name && fits(fact, String(value)));

/** Only the default list has several scenarios, and a later release may add more at its end. */
const fits = ({ name, value }: Named, asked: string): boolean =>
  String(value) === asked || (name === 'scenarios' && asked.includes(', ') && String(value).startsWith(`${asked}, `));

/**
 * A run that never ended has no facts yet; the plan of a test names the target. A test that names no role is one of a sink, and a plan
 * that names no level has only clauses of the level MUST.
 */
export function factsOf({ header, about }: RunRecord): readonly Named[] {
  const place = { name: 'folder', value: folderOf(header) };
  if (header.kind !== 'conformance') return [...about, ...draftFileOf(header), place];
  const planned = Object.entries(header.plan ?? {}).flatMap(([name, value]) =>
    /^(target|role|level)$/.test(name) ? [{ name, value }] : [],
  );
  const level = planned.some(({ name }) => name === 'level') ? [] : [{ name: 'level', value: 'MUST' }];
  const facts = about.length > 0 ? about : [...planned, ...level];
  return [...facts, ...(facts.some(isRole) ? [] : [{ name: 'role', value: 'sink' }]), place];
}

/** A report calls a draft file that changes no machine by the draft that it extends. A policy asks for the file, whatever it changes. */
function draftFileOf({ plan }: RunRecord['header']): readonly Named[] {
  const { draftFile } = Object(plan);
  return typeof draftFile === 'string' ? [{ name: 'draft', value: draftFile }] : [];
}

const isRole = ({ name }: Named): boolean => name === 'role';

/** From the root of the repository. */
export const folderOf = ({ folder }: RunRecord['header']): string => folder ?? '.';

/** The strictest policy that these runs satisfy. `elsewhere`: runs that only their folder identifies. */
export function policyOf(runs: readonly RunRecord[], elsewhere: readonly RunRecord[] = []): Policy {
  const evidence = new Map<string, Evidence>();
  const questions = new Map(runs.map((run) => [`${folderOf(run.header)} ${questionOf(run.header)}`, run]));
  for (const asked of namingFolders([...questions.values()], elsewhere)) {
    const question = questionIn(asked);
    const before = evidence.get(question);
    evidence.set(question, before === undefined ? asked : both(before, asked));
  }
  return { format: POLICY_FORMAT, version: 1, evidence: [...evidence.values()] };
}

/** `--write-policy` derives no `maxWarnings` from runs. So each entry keeps the lowest limit that the old policy has for its runs. */
export function withWarningLimitsOf(old: Policy, policy: Policy, runs: readonly RunRecord[]): Policy {
  const evidence = policy.evidence.map((entry) => {
    const isOfSameRun = (before: Evidence) => runs.some((run) => isMeant(entry, run) && isMeant(before, run));
    const limits = old.evidence.filter(isOfSameRun).flatMap(({ maxWarnings }) => maxWarnings ?? []);
    return limits.length === 0 ? entry : { ...entry, maxWarnings: Math.min(...limits) };
  });
  return { ...policy, evidence };
}

const questionIn = ({ kind, facts }: Evidence): string => JSON.stringify([kind, facts]);

/** Services of a monorepo often run the same command, each in its own folder. The folder then identifies the run. */
function namingFolders(runs: readonly RunRecord[], elsewhere: readonly RunRecord[]): readonly Evidence[] {
  const all = runs.map((run) => ({ run, asked: evidenceOf(run), folder: folderOf(run.header) }));
  return all.map(({ run, asked, folder }) => {
    const isElsewhereToo = all.some(
      (other) => other.folder !== folder && questionIn(other.asked) === questionIn(asked),
    );
    return isElsewhereToo || elsewhere.includes(run)
      ? { ...asked, name: `${asked.name} in ${folder}`, facts: { ...asked.facts, folder } }
      : asked;
  });
}

/** What two runs of the same thing have in common. */
function both(a: Evidence, b: Evidence): Evidence {
  const atLeast = Object.entries(a.atLeast).flatMap(([name, value]) => {
    const other = b.atLeast[name];
    return other === undefined ? [] : [[name, isLess(other, value) ? other : value]];
  });
  const checks = a.checks.filter((name) => b.checks.includes(name));
  const effort = commonEffort(a.effort ?? {}, b.effort ?? {});
  return { ...a, runs: a.runs + b.runs, atLeast: Object.fromEntries(atLeast), effort, checks };
}

/** Bounds that are sentences, which also change with the design. The normal form of the test has what they come from. */
const IN_WORDS = /^at most: (messages|timers|within|capacity|partitions)$/;

function evidenceOf(run: RunRecord): Evidence {
  const { kind } = run.header;
  const { facts, atLeast } = TELLING[kind];
  /** Leaves out empty facts, because a target that never answered could not report them. */
  const those = (pattern: RegExp) =>
    Object.fromEntries(
      [...run.about, ...draftFileOf(run.header)]
        .filter(({ name, value }) => pattern.test(name) && value !== '')
        .map(({ name, value }) => [name, value]),
    );
  return {
    name: [
      kind,
      ...run.about.filter(isRole).map(asText),
      ...run.about
        .filter(({ name }) => facts.test(name))
        .slice(0, 1)
        .map(asText),
    ].join(' '),
    kind,
    runs: 1,
    facts: those(facts),
    atLeast: Object.fromEntries(
      Object.entries(those(atLeast)).filter(([name]) => !(run.header.test && IN_WORDS.test(name))),
    ),
    effort: effortOf(run),
    checks: run.checks.filter(isAsked).map(({ name }) => name),
  };
}

const asText = ({ value }: Named): string => String(value);

/** A system words its bound on a fault as `at most 2`. */
export const boundText = (value: string | number): string => String(value).replace(/^at most (?=\d)/, '');

const VERSION = /^\d+(\.\d+)*$/;

/**
 * Compares versions part by part; a number is a version with one part. `no` is the least bound on a fault,
 * and `all` the greatest. Anything else is only as good as itself.
 */
export function isLess(value: string | number, least: string | number): boolean {
  const [is, must] = [boundText(value), boundText(least)];
  if (must === 'no' || is === 'all') return false;
  if (!VERSION.test(is) || !VERSION.test(must)) return is !== must;
  const [a, b] = [is, must].map((each) => each.split('.').map(Number)) as [number[], number[]];
  const place = Array.from({ length: Math.max(a.length, b.length) }, (_, index) => index);
  const differs = place.find((index) => (a[index] ?? 0) !== (b[index] ?? 0));
  return differs !== undefined && (a[differs] ?? 0) < (b[differs] ?? 0);
}
