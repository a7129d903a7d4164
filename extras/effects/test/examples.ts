/** The package of third-party programs in `examples/effects`, installed from its lock file when a test first needs it. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { installIn } from '../../../test/installed.ts';

export const EXAMPLES = fileURLToPath(new URL('../../../examples/effects', import.meta.url));

/** An example as it was written in version 2 of the file. `path` is as `workers/rq`. */
export const exampleInVersion2 = (path: string): OlderFile => ({
  ...parse(readFileSync(new URL(`./corpus/effects/version-2/${path}.effects.yaml`, import.meta.url), 'utf8')),
  cwd: join(EXAMPLES, '..', dirname(path)),
});

export const installExamples = (): void => installIn(EXAMPLES);
