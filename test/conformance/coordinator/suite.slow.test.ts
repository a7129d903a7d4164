/** The reference and the starters pass, and every mutant fails; a twin of a mutation fails on that mutation's property. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { MUTANTS } from '../../../conformance/roles/coordinator/mutants.ts';
import { COORDINATOR } from '../../../conformance/roles/coordinator/role.ts';
import { targetNamed } from '../../../conformance/runner/named-target.ts';
import { runSuite } from '../../../conformance/runner/suite.ts';
import { mutation } from '../../../model/composite/mutations.ts';

async function run(name: string, only?: readonly string[]) {
  const target = await targetNamed(COORDINATOR, name);
  if (!target.ok) throw new Error(name);
  const scratch = mkdtempSync(join(tmpdir(), 'finality-coordinator-'));
  const dataDir = () => mkdtempSync(join(scratch, 'data-'));
  const options = { target: target.value, version: 'test', patienceMs: 30_000, level: 'MUST', dataDir } as const;
  const { cases } = await runSuite(COORDINATOR, { ...options, ...(only && { only }) }).finally(() =>
    rmSync(scratch, { recursive: true }),
  );
  return cases;
}

const starter = (file: string) => fileURLToPath(new URL(`../../../starters/${file}`, import.meta.url));

test.each(['builtin:reference', `module:${starter('coordinator.ts')}`, `stdio:python3 '${starter('coordinator.py')}'`])(
  'passes every named case: %s',
  async (name) => {
    const others = (await run(name)).filter(({ verdict }) => verdict.verdict !== 'passed');
    expect(others.map(({ id, verdict, failed }) => ({ id, verdict, failed }))).toEqual([]);
  },
);

/** The case that kills each mutant, and the clause; without a clause, the property that catches its mutation. */
const KILLS: Readonly<Record<keyof typeof MUTANTS, readonly [string, string?]>> = {
  tellsBeforeCas: ['composite-closes'],
  skipsLastVote: ['composite-closes'],
  unknownIsAbort: ['the-log-decides'],
  abortsAnyway: ['the-log-decides'],
  abortsOnFailure: ['redrive-to-the-end'],
  abortsOnRestart: ['kill-at-every-call'],
  abortsWithoutCas: ['votes-and-deadline'],
  stopsAtFirstCannot: ['redrive-to-the-end'],
  effectuatedAtCommit: ['composite-closes'],
  neverChecksHandle: ['composite-handle'],
  ignoresRefusal: ['votes-and-deadline'],
  optionalFirst: ['mitigation-posts-last'],
  optionalBlocks: ['mitigation-posts-last', 'CEF-JOIN-08'],
  acceptsAnyProfile: ['wrong-composites', 'CEF-JOIN-06'],
  undoesWithOldHandle: ['split-is-compensated'],
  containedIsSuccess: ['split-is-compensated'],
  hidesUnknown: ['split-is-compensated'],
  coversOneChild: ['split-is-compensated'],
  reissuesAtOnce: ['split-is-compensated'],
  showsActs: ['composite-closes', 'CEF-SEC-12'],
  presumesEffect: ['redrive-to-the-end'],
  commitsAnyway: ['the-log-decides'],
  hasNoDeadline: ['votes-and-deadline', 'CEF-COO-04'],
  trustsDigest: ['wrong-composites', 'CEF-COO-21'],
  forgetsOnRestart: ['kill-at-every-call', 'CEF-COO-04'],
  neverTellsAbort: ['votes-and-deadline', 'CEF-COO-16'],
  losesCode: ['votes-and-deadline', 'CEF-COO-25'],
  oneAtATime: ['composites-do-not-wait', 'CEF-PRE-19'],
  neverAlerts: ['split-is-compensated', 'CEF-CMP-10'],
  claimsStrict: ['mitigation-posts-last', 'CEF-COO-24'],
  omitsConsume: ['composite-closes', 'CEF-COO-26'],
  omitsReceipts: ['composite-closes', 'CEF-COO-27'],
};

test.each(Object.entries(KILLS))('catches %s', async (name, [id, clause]) => {
  const [result] = await run(`builtin:reference+${name}`, [id]);
  const [twin = ''] = MUTANTS[name as keyof typeof MUTANTS].does.split(':');
  const seen = [
    ...(result?.failed ?? []).map((each) => each.clause),
    ...(result?.violated ?? []).map((each) => each.property),
  ];
  expect(seen).toContain(clause ?? mutation(twin)?.caughtBy);
});
