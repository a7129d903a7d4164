/** The effects files of these tests. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';

export const HERE = fileURLToPath(new URL('.', import.meta.url));
export const EXPIRY = join(HERE, '../../../../examples/expiry');
export const BASE = { format: 'composite-finality/effects', version: 2, cwd: join(HERE, 'programs') } as const;

export const fileAt = (path: string): OlderFile => ({ ...parse(readFileSync(path, 'utf8')), cwd: dirname(path) });

export const EXPIRY_SHOP: OlderFile = { ...fileAt(join(HERE, 'expiry.effects.yaml')), cwd: EXPIRY };

export const twin = <File extends { readonly env?: object | undefined }>(file: File, isFixed: boolean): File => ({
  ...file,
  passEnv: [],
  env: { ...file.env, FIXED: isFixed ? '1' : '0' },
});
