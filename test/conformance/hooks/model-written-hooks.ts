/**
 * The model-written hooks of `test/corpus/hooks`. The folder of a batch has
 * - `expected.json`, with the model's labels;
 * - `first-run.json`, with the result of the first run;
 * - `caught-by.json`, with the case that catches each fault today. `npm run generate -- caught-hooks` writes it.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { type Conformance, runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { inCorpus } from '../../corpus.ts';
import { isLeftOut } from '../left-out.ts';
import { blamedIn, inFolder } from './run.ts';

interface Label {
  readonly name: string;
  readonly target: string;
  readonly right: boolean;
  /** The faulty hook. The batch `blind` names one, and the other batches a list. */
  readonly hook?: string | null;
  readonly hooks?: readonly string[];
  /** A command that checks the balances. */
  readonly reconcile?: string;
}

export interface Hooks extends Label {
  readonly batch: string;
  readonly folder: string;
  /** The hooks that may be blamed for the fault. */
  readonly faultyHooks: readonly string[];
  /** The case that failed in the first run, if that is recorded. For right hooks it is a past false alarm. */
  readonly failedAtFirst: string | undefined;
}

const BATCHES = ['blind', 'reported', 'reported-barriers', 'reported-captures'];

/** Its reserve drops a record and rightly says unknown. The untrue answer is that of the release which trusts the record. */
const SEEN_AT: Readonly<Record<string, readonly string[]>> = { 'fence-rolled-back': ['release'] };
/** No answer proves their faults, so they run with the reconciliation that their writer gave them. */
const RECONCILED = ['reserved-count-stays', 'release-keeps-funds', 'post-logged-afterwards'];

const read = <T>(folder: string, file: string): T => JSON.parse(readFileSync(join(folder, file), 'utf8'));

const ALL: readonly Hooks[] = BATCHES.flatMap((batch) => {
  const folder = inCorpus(`hooks/${batch}`);
  const { runs } = read<{ runs: readonly { name: string; case?: string }[] }>(folder, 'first-run.json');
  return read<readonly Label[]>(folder, 'expected.json').map((label) => ({
    ...label,
    batch,
    folder,
    faultyHooks: SEEN_AT[label.name] ?? label.hooks ?? (label.hook ? [label.hook] : []),
    failedAtFirst: runs.find(({ name }) => name === label.name)?.case,
  }));
});

export const RIGHT_HOOKS = ALL.filter(({ right }) => right);
export const FAULTY_HOOKS = ALL.filter(({ batch, name, right }) => !right && !isLeftOut(`hooks/${batch}`, name));

/** Runs the suite for hooks on them, as processes. */
export function testHooks(hooks: Hooks, options: ConformanceOptions): Promise<Conformance> {
  const { name, folder, reconcile } = hooks;
  const target = hooks.target.startsWith('hooks:') ? hooks.target : `hooks:${hooks.target}`;
  const tested = (named: string) => runConformance('sink', named, { maxFailures: 1, ...options });
  if (!RECONCILED.includes(name)) return tested(target.replace(/\S+\.(mjs|py)/, (file) => `'${join(folder, file)}'`));
  return inFolder((scratch) => {
    const [run = ''] = /(stdio:)?node .*/.exec(target) ?? [];
    const always = { sums: { run: reconcile } };
    const file = join(scratch, 'a.json');
    writeFileSync(file, JSON.stringify({ format: 'composite-finality/effects', version: 2, run, cwd: folder, always }));
    return tested(target.replace(run, file));
  });
}

/** The hooks that a run blames, in the order of its failures and spelt as in the labels. */
export const hooksBlamedIn = (result: ConformanceResult): readonly string[] => [
  ...new Set(blamedIn(result).map((each) => each.replace(/ .*/, '').toLowerCase())),
];

function recordOf(folder: string): Readonly<Record<string, string>> {
  return existsSync(join(folder, 'caught-by.json')) ? read(folder, 'caught-by.json') : {};
}

export const CAUGHT_BY = {
  of: ({ folder, name }: Hooks): string | undefined => recordOf(folder)[name],
  write({ folder, name }: Hooks, id: string): void {
    writeFileSync(join(folder, 'caught-by.json'), `${JSON.stringify({ ...recordOf(folder), [name]: id }, null, 2)}\n`);
  },
};
