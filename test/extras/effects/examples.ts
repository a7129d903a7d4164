/** The package of third-party programs in `examples/effects`, installed from its lock file when a test first needs it. */
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { EffectsFile } from '../../../runs/roles.ts';
import { exclusively, npm } from '../../installed.ts';

export const EXAMPLES = fileURLToPath(new URL('../../../examples/effects', import.meta.url));

/** An example as it was written in version 2 of the file. `path` is as `workers/rq`. */
export const exampleInVersion2 = (path: string): EffectsFile => ({
  ...parse(readFileSync(new URL(`../../corpus/effects/version-2/${path}.effects.yaml`, import.meta.url), 'utf8')),
  cwd: join(EXAMPLES, '..', dirname(path)),
});

export const installExamples = (): void => installIn(EXAMPLES);

export function installIn(folder: string): void {
  const [lock, installed] = [join(folder, 'package-lock.json'), join(folder, 'node_modules', '.installed-from.json')];
  exclusively(`example-${basename(folder)}`, () => {
    if (existsSync(installed) && readFileSync(installed).equals(readFileSync(lock))) return;
    /** One of Vendure's dependencies asks for Node 22, and works on 20. */
    npm(['ci', '--prefer-offline', '--engine-strict=false'], folder);
    copyFileSync(lock, installed);
  });
}
