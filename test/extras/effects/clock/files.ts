/** The effects files of these tests. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { EffectsFile } from '../../../../runs/roles.ts';

export const HERE = fileURLToPath(new URL('.', import.meta.url));
export const EXPIRY = join(HERE, '../../../../examples/expiry');
export const BASE = { format: 'composite-finality/effects', version: 2, cwd: join(HERE, 'programs') } as const;

export const fileAt = (path: string): EffectsFile => ({ ...parse(readFileSync(path, 'utf8')), cwd: dirname(path) });

export const EXPIRY_SHOP: EffectsFile = { ...fileAt(join(HERE, 'expiry.effects.yaml')), cwd: EXPIRY };

export const twin = <File extends { readonly env?: object | undefined }>(file: File, isFixed: boolean): File => ({
  ...file,
  passEnv: [],
  env: { ...file.env, FIXED: isFixed ? '1' : '0' },
});
