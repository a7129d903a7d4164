import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { whyOutputMayNotBeOverwritten } from '../../../runs/store/outputs.ts';

test.each([
  ['{"format":"composite-finality/tables","version":1}', true],
  ['{\n  "format": "composite-finality/tables",\n  "version": 1\n}', true],
  ["if (file.format !== 'composite-finality/tables') process.exit(1);", false],
  ['{"properties":{"format":{"const":"composite-finality/tables"}}}', false],
])('--tables may replace the file %j: %s', (text, mayReplace) => {
  const folder = mkdtempSync(join(tmpdir(), 'outputs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const tables = join(folder, 'file');
  writeFileSync(tables, text);
  expect(whyOutputMayNotBeOverwritten({ tables }) === undefined).toBe(mayReplace);
});
