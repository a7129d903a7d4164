/** Model-written sinks: batches in `test/corpus/sink/`, each with its faults, its right designs, and what must notice a fault. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { CreateTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { property } from '../../../properties/registry.ts';
import type { CaseResult } from '../../../properties/results/result.ts';

const FOLDER = new URL('../../corpus/sink/', import.meta.url);

export interface LabelledFault {
  readonly name: string;
  /** What is wrong, as a sentence. */
  readonly wrong: string;
  /** Any of them may be named for it; `CONTRACT` stands for the contract page. */
  readonly clauses: readonly string[];
}

const read = <T>(path: string): T => JSON.parse(readFileSync(new URL(path, FOLDER), 'utf8')) as T;

export const BATCHES: readonly string[] = readdirSync(fileURLToPath(FOLDER), { withFileTypes: true })
  .filter((entry) => existsSync(new URL(`${entry.name}/core.mjs`, FOLDER)))
  .map(({ name }) => name)
  .sort();

export const faultsOf = (batch: string): readonly LabelledFault[] => read(`${batch}/faults.json`);

export const designsOf = (batch: string): readonly { readonly name: string }[] => read(`${batch}/right.json`);

interface FirstRun {
  readonly blamed?: readonly string[];
  /** The batch `till` has the conclusion for each right design instead. */
  readonly right?: Readonly<Record<string, { readonly conclusion: string }>>;
}

/** The right designs that did not pass the first run of their batch. */
export function falseAlarmsOf(batch: string): readonly string[] {
  const { blamed = [], right = {} } = read<FirstRun>(`${batch}/first-run.json`);
  return [...blamed, ...Object.keys(right).filter((name) => right[name]?.conclusion !== 'held')];
}

/** The sink of a batch with one fault. */
export async function faultySink(batch: string, flaw: string): Promise<CreateTarget> {
  const { build } = (await import(new URL(`${batch}/core.mjs`, FOLDER).href)) as {
    readonly build: (options: { readonly flaw: string }) => CreateTarget;
  };
  return build({ flaw });
}

export async function rightSink(batch: string, design: string): Promise<CreateTarget> {
  const { createSink } = (await import(new URL(`${batch}/right/${design}.mjs`, FOLDER).href)) as {
    readonly createSink: CreateTarget;
  };
  return createSink;
}

/** Whether a case breaks a clause that the fault is labelled with. */
export function names({ clauses }: LabelledFault, { failed, violated }: CaseResult): boolean {
  const broken = [
    ...failed.map(({ clause }) => clause),
    ...violated.flatMap((each) => property(each.property).clauses),
  ];
  return clauses.includes('CONTRACT') ? broken.length > 0 : broken.some((clause) => clauses.includes(clause));
}

/** By batch and fault: the case that catches it. Written by `npm run generate -- caught-sinks`. */
export const caughtBy = (): Readonly<Record<string, Readonly<Record<string, string>>>> => read('caught-by.json');
