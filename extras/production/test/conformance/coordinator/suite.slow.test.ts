/** The reference and the starters pass, and every mutant fails; a twin of a mutation fails on that mutation's property. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { targetNamed } from '../../../../../conformance/harness/runner/named-target.ts';
import { runSuite } from '../../../../../conformance/harness/runner/suite.ts';
import { MUTANTS } from '../../../../../extras/production/conformance/coordinator/mutants.ts';
import { COORDINATOR } from '../../../../../extras/production/conformance/coordinator/role.ts';
import { COORDINATOR_RULES } from '../../../../../model/composite/coordinator-rules.ts';
import { mutation, mutationsOf } from '../../../../../model/composite/mutations.ts';
import { CLAUSES } from '../../../../../model/registry/index.ts';
import { type ClauseCatch, COORDINATOR_CLAUSE_CATCHES } from '../../../../../scripts/coordinator-coverage.ts';
import { byLevel, fullRows, unlessCostly } from '../../../../../test/level.ts';
import { IS_SEARCH, sampleOf } from '../../../../../test/search.ts';
import { REASON_OF } from './reasons.ts';

async function run(name: string, only?: readonly string[]) {
  const target = await targetNamed(COORDINATOR, name);
  if (!target.ok) throw new Error(name);
  const scratch = mkdtempSync(join(tmpdir(), 'finality-coordinator-'));
  const dataDir = () => mkdtempSync(join(scratch, 'data-'));
  const options = { target: target.value, version: 'test', responseTimeoutMs: 30_000, level: 'MUST', dataDir } as const;
  return runSuite(COORDINATOR, { ...options, ...(only && { only }) }).finally(() =>
    rmSync(scratch, { recursive: true }),
  );
}

const starter = (file: string) => fileURLToPath(new URL(`../../../../../starters/${file}`, import.meta.url));

const CASES = COORDINATOR.cases.map(({ id }) => id);
const LONG = ['statechart-paths', 'hundreds-have-ended', 'many-are-open', 'dozens-of-calls-hang'];
const SOME = CASES.filter((id) => IS_SEARCH || !LONG.includes(id));

type Row = readonly [target: string, ids: readonly string[]];

test.each<Row>([
  ['builtin:reference', byLevel({ run: SOME, full: CASES })],
  ...fullRows<Row>([
    ['builtin:reference+ticks', SOME],
    [`module:${starter('coordinator.ts')}`, SOME],
    [`stdio:python3 '${starter('coordinator.py')}'`, sampleOf(SOME, 4)],
  ]),
])('passes the named cases: %s', async (name, ids) => {
  const { cases, coverage } = await run(name, ids);
  const others = cases.filter(({ verdict }) => verdict.verdict !== 'passed');
  expect(cases.flatMap(({ warning }) => warning ?? [])).toEqual([]);
  expect(others.map(({ id, verdict, failed }) => ({ id, verdict, failed }))).toEqual([]);
  const walked = name.startsWith('module:') ? 50 : 51;
  expect(coverage.paths).toEqual([ids.includes('statechart-paths') ? walked : 0, 51]);
});

/** Mutants that the table of clauses does not name, and the case and the clause of each. */
const OTHERS: readonly ClauseCatch[] = [
  ['unknownIsAbort', 'the-log-decides', 'CEF-COO-03'],
  ['abortsOnRestart', 'kill-at-every-call', 'CEF-COO-03'],
  ['reissuesAtOnce', 'split-is-compensated', 'CEF-CMP-05'],
  ['forgetsOnRestart', 'kill-at-every-call', 'CEF-COO-04'],
  ['oneAtATime', 'composites-do-not-wait', 'CEF-PRE-19'],
  ['backsOffForAll', 'composites-do-not-wait', 'CEF-PRE-19'],
  ['trustsReceipts', 'votes-and-deadline', 'CEF-COO-05'],
  ['trustsAnyLog', 'promises-name-their-log', 'CONTRACT-LOG'],
  ['abortsAtWill', 'composite-closes', 'CEF-COO-17'],
  ['dropsCommitted', 'statechart-paths', 'CEF-COO-18'],
  ['readsFirstPage', 'hundreds-have-ended', 'CEF-COO-22'],
  ['readsLastPage', 'hundreds-have-ended', 'CEF-COO-22'],
  ['resumesOnePage', 'many-are-open', 'CEF-COO-18'],
  ['poolsCommits', 'dozens-of-calls-hang', 'CEF-PRE-19'],
  ['poolsPrepares', 'dozens-of-calls-hang', 'CEF-PRE-19'],
  ['narrowTimer', 'weeks-of-waiting', 'CEF-COO-17'],
  ['dropsLongTimer', 'weeks-of-waiting', 'CEF-COO-04'],
  ['prunesAfterAWeek', 'receipts-are-kept', 'CEF-COO-22'],
  ['alertsOncePerId', 'the-second-of-a-kind', 'CEF-CMP-10'],
  ['alertsOnlyAtSplit', 'split-is-compensated', 'CEF-CMP-10'],
  ['sharesAttempts', 'the-second-of-a-kind', 'CONTRACT-CALLS'],
  ['keysByDigest', 'the-second-of-a-kind', 'CEF-CMP-08'],
  ['doneBeforeOptional', 'optional-children-are-told', 'CEF-JOIN-03'],
  ['optionalOnce', 'optional-children-are-told', 'CEF-JOIN-03'],
  ['abortsHundredTimes', 'after-a-limit', 'CEF-COO-16'],
  ['parksForGood', 'after-a-limit', 'CEF-COO-18'],
  ['oddErrorIsRefusal', 'unclear-errors', 'CEF-COO-13'],
  ['lastErrorCounts', 'unclear-errors', 'CEF-COO-16'],
];
/** Lint rules and vectors catch these in the model, and no property; a running coordinator fails on the clause. */
const BY_CLAUSE = ['acceptsAnyProfile', 'showsActs'];
const FAULTY = Object.entries(MUTANTS).flatMap(([name, { isRight }]) => (isRight ? [] : name));
const twinOf = (name: string) => /^((?:M|AC)-\w+):/.exec(MUTANTS[name as keyof typeof MUTANTS].does)?.[1];
const BREACHES = [
  ...Object.entries(COORDINATOR_CLAUSE_CATCHES).flatMap(([id, row]): ClauseCatch[] =>
    typeof row === 'string' ? [] : [[row[0], row[1], row[2] ?? id]],
  ),
  ...OTHERS,
];

test('the table has every clause of its groups, and every mutant is played', () => {
  const ids = CLAUSES.map(({ id }) => id).filter((id) => /^CEF-(COO|CMP|JOIN|COD|SEC)-/.test(id));
  expect(Object.keys(COORDINATOR_CLAUSE_CATCHES)).toEqual(ids);
  expect(new Set(BREACHES.map(([name]) => name))).toEqual(new Set(FAULTY));
});

test('each mutation of a rule that the coordinator follows has a twin', () => {
  const rules = Object.keys(COORDINATOR_RULES) as (keyof typeof COORDINATOR_RULES)[];
  const twins = Object.keys(MUTANTS).map(twinOf);
  const ids = rules.flatMap((rule) => mutationsOf(rule).map(({ id }) => id));
  expect(ids).toContain('M-29');
  expect(ids.filter((id) => !twins.includes(id))).toEqual([]);
});

const DISTINCT = [...new Map(BREACHES.map((each) => [each.join(), each])).values()];
const PLAYED = unlessCostly(DISTINCT, ([, id]) => LONG.includes(id));

test.each(PLAYED.map(([name, id, clause]) => [name, id, clause] as const))(
  'catches %s in %s',
  async (name, id, clause) => {
    const [result] = (await run(`builtin:reference+${name}`, [id])).cases;
    expect(result?.failed.map((each) => each.clause)).toContain(clause);
    expect(result?.reasons?.[0]?.code).toBe(`coordinator/${REASON_OF[name]}`);
    const twin = twinOf(name);
    if (twin !== undefined && !BY_CLAUSE.includes(name))
      expect(result?.violated.map(({ property }) => property)).toContain(mutation(twin)?.caughtBy);
  },
);
