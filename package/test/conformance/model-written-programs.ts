/**
 * Delegators, agents and orchestrators that a model wrote. A batch is a folder `test/corpus/ROLE/NAME` with one
 * program, whose first argument selects a fault or a design, and with the model's label for each.
 */

import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Role } from '../../../conformance/harness/role.ts';
import { targetNamed } from '../../../conformance/harness/runner/named-target.ts';
import { runSuite, type SuiteOptions } from '../../../conformance/harness/runner/suite.ts';
import { AGENT } from '../../../extras/a2a/agent/role.ts';
import { DELEGATOR } from '../../../extras/a2a/delegator/role.ts';
import { SAGA } from '../../../extras/sagas/conformance/role.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { inCorpus } from '../../../test/corpus.ts';
import { freePort } from '../../../test/free-port.ts';
import { QUICK_START } from '../../../test/quick-start.ts';

interface Variant {
  readonly variant: string;
  readonly what: string;
}

export interface Batch {
  /** `agent/orders` */
  readonly name: string;
  readonly role: Role;
  readonly folder: string;
  /** `breaks`: the label allows any of these clauses. */
  readonly faulty: readonly (Variant & { readonly breaks: readonly string[] })[];
  readonly right: readonly Variant[];
  /** The batch was written for an older contract, and all its programs fail these cases. Its `right` designs pass the other cases. */
  readonly failedByAll?: readonly string[];
}

/** By variant and case: the clauses that were found broken; none if the case could not run. Other cases are left out. */
export type Results = Record<string, Readonly<Record<string, readonly string[]>>>;
export type ResultsFile = 'first-run.json' | 'caught-by.json';

export const BATCHES: readonly Batch[] = [DELEGATOR, AGENT, SAGA].flatMap((role) => {
  const all = inCorpus(role.name);
  const names = readdirSync(all).filter((name) => existsSync(join(all, name, 'expected.json')));
  return names.map((name) => {
    const folder = join(all, name);
    const expected = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8')) as Pick<Batch, 'faulty' | 'right'>;
    return { name: `${role.name}/${name}`, role, folder, ...expected };
  });
});

export function resultsOf({ folder }: Batch, file: ResultsFile): Results {
  const path = join(folder, file);
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Results) : {};
}

export const isBlamed = ({ verdict }: CaseResult): boolean =>
  verdict.verdict === 'failed' || verdict.verdict === 'could not run';

export const brokenIn = ({ failed }: CaseResult): readonly string[] =>
  [...new Set(failed.map(({ clause }) => clause))].sort();

/** The target and the options that it needs. An agent has its effects in the folder `world`. */
export async function variantOf(
  { role, folder }: Batch,
  variant: string,
  world: string,
): Promise<Pick<SuiteOptions, 'target' | 'probe'>> {
  const command = (program: string, ...words: readonly (string | number)[]) =>
    [process.execPath, QUICK_START, join(folder, `${program}.mjs`), ...words].map((word) => `'${word}'`).join(' ');
  const port = await freePort();
  const target = await (role === AGENT
    ? targetNamed(role, `http://127.0.0.1:${port}`, {
        start: command('agent', variant, port, world),
        order: 'Order 100 screws',
        headers: ['Authorization: Bearer buyer'],
      })
    : targetNamed(role, `stdio:${command(role === SAGA ? 'orchestrator' : 'delegator', variant)}`));
  if (!target.ok) throw new Error(target.problems[0]?.reason);
  return { target: target.value, ...(role === AGENT ? { probe: command('probe', world) } : {}) };
}

export async function casesOn(
  batch: Batch,
  variant: string,
  options: Pick<SuiteOptions, 'only' | 'signal' | 'onCaseEnd'>,
): Promise<readonly CaseResult[]> {
  const scratch = mkdtempSync(join(tmpdir(), 'finality-programs-'));
  const opened = await variantOf(batch, variant, join(scratch, 'world'));
  try {
    const { cases } = await runSuite(batch.role, {
      ...opened,
      version: 'test',
      responseTimeoutMs: 30_000,
      jobs: 4,
      level: 'MUST',
      dataDir: () => mkdtempSync(join(scratch, 'data-')),
      ...options,
    });
    return cases;
  } finally {
    await opened.target.end?.();
    rmSync(scratch, { recursive: true, force: true });
  }
}
