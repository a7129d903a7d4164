/** The package of third-party programs in `examples/effects`, installed from its lock file when a test first needs it. */
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { npm } from '../../installed.ts';

export const EXAMPLES = fileURLToPath(new URL('../../../examples/effects', import.meta.url));

export function installExamples(): void {
  const [lock, installed] = [
    join(EXAMPLES, 'package-lock.json'),
    join(EXAMPLES, 'node_modules', '.installed-from.json'),
  ];
  if (existsSync(installed) && readFileSync(installed).equals(readFileSync(lock))) return;
  npm(['ci', '--prefer-offline'], EXAMPLES);
  copyFileSync(lock, installed);
}
