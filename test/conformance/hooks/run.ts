/** Runs the suite for hooks in this process, and reads its result. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { CreateHooks } from '../../../conformance/kit/hooks/instance.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { type Conformance, runConformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import type { Design } from './mutants.ts';

export async function inFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'finality-hooks-'));
  return work(folder).finally(() => rmSync(folder, { recursive: true, force: true }));
}

export const testDesign = (design: Design, options: ConformanceOptions = {}): Promise<Conformance> =>
  runConformance('hooks', design as CreateHooks, options);

/** Runs the suite on a module with this text, which may use the classes of `designs.ts`. */
export const testModule = (text: string, options: ConformanceOptions = {}, prefix = ''): Promise<Conformance> =>
  inFolder((folder) => {
    const file = join(folder, 'hooks.ts');
    writeFileSync(file, `import * as designs from ${JSON.stringify(join(PROGRAMS, '../designs.ts'))};\n${text}`);
    return runConformance('sink', `hooks:${prefix}module:${file}`, options);
  });

/** Each hook that is blamed, with its reason. */
export function blamedIn({ cases, random }: ConformanceResult): readonly string[] {
  const all = [...cases, ...(random?.found ?? []).flatMap((each) => each.case ?? [])];
  return [...new Set(all.flatMap(({ reasons = [] }) => reasons.map(({ code, facts }) => `${facts.hook} ${code}`)))];
}

/** What the run has recorded of the circumstances of its first failure. */
export const factsIn = ({ cases }: ConformanceResult): object | undefined =>
  cases.flatMap(({ reasons = [] }) => reasons)[0]?.facts;

/** The ids of the warnings of a run, each once. */
export const warningsIn = ({ remarks = [] }: ConformanceResult): readonly string[] => [
  ...new Set(remarks.filter(({ kind }) => kind === 'warning').map(({ id }) => id)),
];

export const PROGRAMS: string = fileURLToPath(new URL('programs', import.meta.url));

/** Runs the suite on an effects file with these members, whose commands start in `programs/`. */
export const testFile = (members: object, options: ConformanceOptions = {}): Promise<Conformance> =>
  inFolder((folder) => {
    const file = join(folder, 'hooks.json');
    writeFileSync(
      file,
      JSON.stringify({ format: 'composite-finality/effects', version: 2, cwd: PROGRAMS, ...members }),
    );
    return runConformance('sink', `hooks:${file}`, options);
  });
