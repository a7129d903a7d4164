/** Streams, records and keys from files that were saved again. */

import { createHash, generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { fc, test as law } from '@fast-check/vitest';
import { afterAll, describe, expect, test } from 'vitest';
import { readCardKey } from '../../../../extras/a2a/agent/card-key.ts';
import { LIMITS, parsed } from '../../../../model/input.ts';
import { runLines } from '../../../../reports/run/index.ts';
import { digestedFiles } from '../../../../runs/fingerprints/asked-files.ts';
import { streamInto } from '../../../../runs/inputs/stream.ts';
import { readRun } from '../../../../runs/store/run-file.ts';
import { commented, ENCODINGS, LAYOUTS, packedOnWindows } from '../../../../test/model/saved-forms.ts';
import { anyRun } from '../../../../test/reports/formats/any-run.ts';
import { seedOr } from '../../../../test/search.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-saved-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(contents: string | Uint8Array): string {
  const path = join(folder, 'file');
  writeFileSync(path, contents);
  return path;
}

describe('a stream', () => {
  const TEXT = Array.from({ length: 30_000 }, (_, seq) => `${seq}\n`).join('');
  const read = async (contents: string | Uint8Array) => {
    const chunks: Uint8Array[] = [];
    const result = await streamInto(saved(contents), (chunk) => {
      chunks.push(chunk);
      return parsed(null);
    });
    return result.ok ? Buffer.concat(chunks).toString() : result.problems[0]?.reason;
  };

  test('is the same plain, as gzip, and as several gzip files that were joined', async () => {
    const joined = Buffer.concat([gzipSync(TEXT.slice(0, 99)), gzipSync(TEXT.slice(99))]);
    for (const contents of [TEXT, gzipSync(TEXT), joined]) expect(await read(contents)).toBe(TEXT);
  });

  test('is refused if its gzip is cut off, or unpacks without bounds', async () => {
    expect(await read(gzipSync(TEXT).subarray(0, -4))).toMatch(/damaged or cut off/);
    expect(await read(gzipSync(Buffer.alloc(LIMITS.documentBytes + 1)))).toMatch(/more than 500 times/);
  });
});

const encodings = fc.constantFrom(...Object.values(ENCODINGS), packedOnWindows);
const endedRuns = anyRun.filter(({ end }) => end !== null);

law.prop([endedRuns, fc.constantFrom(...Object.values(LAYOUTS)), encodings], { seed: seedOr(15), numRuns: 30 })(
  'a record is the same in every layout and encoding, and is still refused if it was changed',
  (run, layout, encode) => {
    const lines = runLines(run);
    const clean = readRun(saved(`${lines.join('\n')}\n`));
    expect(clean.ok).toBe(true);
    const values: readonly object[] = lines.map((line) => JSON.parse(line));
    expect(readRun(saved(encode(layout(values))))).toEqual(clean);
    const changed = values.with(-1, { ...values.at(-1), exitCode: 200 });
    expect(JSON.stringify(readRun(saved(encode(layout(changed)))))).toMatch(/was changed|"end":null/);
  },
);

test('a card key is the same as PEM and as JWK, however it is saved', () => {
  const { publicKey } = generateKeyPairSync('ed25519');
  for (const text of [
    String(publicKey.export({ type: 'spki', format: 'pem' })),
    commented(publicKey.export({ format: 'jwk' })),
  ])
    for (const encode of [...Object.values(ENCODINGS), packedOnWindows]) {
      const key = readCardKey(saved(encode(text)));
      expect(key.ok && key.value.equals(publicKey)).toBe(true);
    }
});

test('the digest of a large text does not depend on its line ends, wherever they fall in a chunk', () => {
  const digests = ['\n', '\r\n'].map((end) => digestedFiles([saved(`${`a${end}`.repeat(300_000)}\r`)])[0]?.digest);
  expect(digests).toEqual(
    Array(2).fill(
      `sha256:${createHash('sha256')
        .update(`${'a\n'.repeat(300_000)}\r`)
        .digest('hex')}`,
    ),
  );
});
