/** Model-written programs that `TWIN` makes defective or repaired, in a copy that finds their packages. */

import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, vi } from 'vitest';
import { type EffectsOptions, type EffectsTested, testEffects } from '../../../runs/library/effects.ts';
import { inCorpus } from '../../corpus.ts';
import { EXAMPLES, installExamples } from './examples.ts';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

export const firstRunOf = (batch: string): Record<string, { defective: { failedRules: string[] } }> =>
  JSON.parse(readFileSync(inCorpus(`effects/${batch}/first-run.json`), 'utf8'));

export function searcher(
  batch: string,
  folder: string,
): (name: string, twin: string, options: EffectsOptions) => Promise<EffectsTested> {
  beforeAll(() => {
    installExamples();
    cpSync(inCorpus(`effects/${batch}`), folder, { recursive: true });
    mkdirSync(join(folder, 'node_modules'));
    const packages = { pg: pathOf('../../..'), mysql2: pathOf('../../..'), stripe: EXAMPLES };
    for (const [name, owner] of Object.entries(packages))
      symlinkSync(join(owner, 'node_modules', name), join(folder, 'node_modules', name));
  });
  return (name, twin, options) => {
    const files = ['second', 'app'].map((each) => join(folder, name, `${each}.effects.yaml`));
    vi.stubEnv('TWIN', twin);
    return testEffects(files.find((each) => existsSync(each)) ?? '', { depth: 1, yesSandbox: true, ...options });
  };
}
