/** No command replaces its input, and none that judges replaces a file of the user with one of its own. */
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { whyOutputMayNotBeOverwritten } from '../../../runs/store/outputs.ts';
import { example, folder } from '../../bin/folder.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);

const JOURNAL = join(example('strict'), '..', 'journals', 'crashed-refund.trace.ndjson');
const OUTPUTS = ['--events', 'run.ndjson', '--html', 'run.html', '--junit', 'run.xml'];

test('outputs replace those of an earlier run, and nothing else', () => {
  for (const _ of ['first', 'again']) expect(finality(['lint', example('strict'), ...OUTPUTS]).code).toBe(0);
  const text = readFileSync(JOURNAL, 'utf8');
  const mine = written('mine.ndjson', text);
  symlinkSync(mine, join(path, 'link.html'));
  for (const args of [
    ['lint', example('strict'), '--events', mine],
    ['test', 'sink', 'builtin:reference', '--html', 'link.html'],
    ['saga', '--html', mine, JOURNAL],
    ['gate', '--write-policy', mine, 'run.ndjson'],
  ])
    expect(finality(args)).toMatchObject({ code: 65, err: expect.stringContaining('is left as it is') });
  expect(readFileSync(mine, 'utf8')).toBe(text);
});

test.each([
  ['events', '', true],
  ['events', '{"format":"composite-fin', true],
  ['events', '{"format":"composite-finality/policy"}', false],
  ['junit', '<?xml version="1.0"?>\n<project/>', false],
  ['html', 'SQLite format 3\0', false],
  ['writePolicy', '{\n  "format": "composite-finality/policy"\n}', true],
])('%s over %j: %s', (option, text, isAllowed) => {
  expect(whyOutputMayNotBeOverwritten({ [option]: written('there', text) }) === undefined).toBe(isAllowed);
});

test.each([
  ['UTF-16', (text: string) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['gzip', (text: string) => gzipSync(text)],
])('a record that was saved as %s is resumed, and is kept whole if it has failed', (_, saved) => {
  const own = folder();
  onTestFinished(own.remove);
  const record = join(own.path, 'run.ndjson');
  const sim = (...more: string[]) =>
    own.finality(['sim', example('strict'), '--runs', '100', '--events', record, ...more]);
  expect(sim('--draft', 'reference+M-17').code).toBe(1);
  const text = readFileSync(record, 'utf8');

  writeFileSync(record, saved(text.slice(0, text.indexOf('\n') + 20)));
  expect(sim('--draft', 'reference+M-17', '--resume')).toMatchObject({
    code: 1,
    err: expect.stringContaining('goes on'),
  });
  expect(readFileSync(record, 'utf8')).toBe(text);

  writeFileSync(record, saved(text));
  sim();
  const store = join(own.path, '.finality', 'runs');
  expect(readdirSync(store).map((name) => readFileSync(join(store, name)))).toContainEqual(saved(text));
});

test('`report --output` replaces any file but an input, by whatever name', () => {
  const text = readFileSync(example('strict'), 'utf8');
  const document = written('act.json', text);
  symlinkSync(document, join(path, 'link.json'));
  finality(['lint', 'act.json', '--events', 'act.events.ndjson']);
  const report = (output: string) => finality(['report', 'act.events.ndjson', '--format', 'junit', '--output', output]);
  for (const input of ['act.json', 'link.json', 'act.events.ndjson', 'act.envelope.json'])
    expect(report(input), input).toMatchObject({ code: 64, err: expect.stringContaining('name another file') });
  expect(readFileSync(document, 'utf8')).toBe(text);
  const other = written('notes.txt', 'not a report');
  expect([report(other).code, readFileSync(other, 'utf8')]).toEqual([0, expect.stringContaining('<testsuites')]);
});
