/** The effects files for the styles of paced.py. */
import { fileURLToPath } from 'node:url';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { BANK, PAY } from '../workers/files.ts';

export const server = (style: string, pace: number, more: Partial<OlderFile> = {}): OlderFile => ({
  ...BANK,
  cwd: fileURLToPath(new URL('.', import.meta.url)),
  env: { PACE: String(pace) },
  serve: { run: `python3 -B paced.py ${style}`, port: 'env:PORT' },
  actions: { pay: { call: PAY.call } },
  ...more,
});

export const lastSeat = (style: string, pace: number, more: Partial<OlderFile> = {}): OlderFile =>
  server(style, pace, { actions: { pay: { call: PAY.call, atMost: 1 } }, ...more });

export const worker = (style: string, pace: number, more: Partial<OlderFile> = {}): OlderFile =>
  server(style, pace, {
    env: { PACE: String(pace), HAS_WORKER: '1' },
    worker: `python3 -B paced.py ${style} work`,
    actions: { pay: PAY },
    ...more,
  });
