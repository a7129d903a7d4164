import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { removeEarlierOutputs, removeOutputsNamedIn } from '../../runs/earlier-outputs.ts';
import { writeAtomically } from '../../runs/files.ts';
import { withoutUnsavedFailures, writeNewFiles, writeOrPrintProblem } from '../../runs/store/results.ts';

function folder(): (name: string) => string {
  const path = fs.mkdtempSync(join(tmpdir(), 'files-'));
  onTestFinished(() => fs.rmSync(path, { recursive: true }));
  return (name) => join(path, name);
}

test('a file behind links is replaced and not written through, and keeps its mode', () => {
  const at = folder();
  fs.writeFileSync(at('file'), 'old', { mode: 0o600 });
  fs.symlinkSync('file', at('near'));
  fs.symlinkSync('near', at('far'));
  const reader = fs.openSync(at('file'), 'r');
  expect(writeAtomically(at('far'), 'new').ok).toBe(true);
  expect([fs.readFileSync(reader, 'utf8'), fs.readFileSync(at('file'), 'utf8')]).toEqual(['old', 'new']);
  expect([fs.readlinkSync(at('far')), fs.statSync(at('file')).mode & 0o777]).toEqual(['near', 0o600]);
  fs.closeSync(reader);
});

test('a link to no file gets its file, and a loop of links is refused', () => {
  const at = folder();
  fs.symlinkSync('file', at('link'));
  fs.symlinkSync('loop', at('loop'));
  expect([writeAtomically(at('link'), 'new').ok, writeAtomically(at('loop'), 'new').ok]).toEqual([true, false]);
  expect(fs.readFileSync(at('file'), 'utf8')).toBe('new');
});

test('a starter leaves none of its files if one cannot be written', () => {
  const at = folder();
  fs.writeFileSync(at('plain'), '');
  const files = [[at('hooks.ts'), 'a'] as const, [at('plain/hooks.test.ts'), 'b'] as const];
  expect(() => writeNewFiles(files)).toThrow('cannot write');
  expect(fs.readdirSync(at(''))).toEqual(['plain']);
});

test('a report offers no replay of a failure that could not be saved', () => {
  const at = folder();
  fs.writeFileSync(at('plain'), '');
  writeOrPrintProblem(at('plain/T1-0a.json'), '{}');
  expect(withoutUnsavedFailures('Replay  finality replay T1-0a --draft x\nReplay  finality replay T1-1b')).toBe(
    'Replay  not possible, since the failure could not be saved\nReplay  finality replay T1-1b',
  );
});

test.each([
  ['junit', '<?xml version="1.0"?>\n<testsuites name="composite-finality proof" failures="0">', false],
  ['junit', '<?xml version="1.0"?>\n<testsuites name="vitest tests" failures="0">', true],
  ['html', '<!doctype html>\n<body>\n<script type="application/json" id="data">{"timelines":[]}</script>', false],
  ['html', '<!doctype html>\n<body>my page</body>', true],
  ['tables', '{"format":"composite-finality/tables"}', false],
  ['tables', '{"format":"composite-finality/composite"}', true],
  ['events', '{"format":"composite-finality/events"}\n{"event":"finished","exitCode":0}\n', false],
  ['events', '{"format":"composite-finality/events"}\n{"event":"finished","conclusion":"held","exitCode":0}\n', false],
  ['events', '{"format":"composite-finality/events"}\n{"event":"finished","exitCode":1}\n', true],
  ['events', '{"format":"composite-finality/events"}\n{"event":"began"}\n', true],
  ['events', '{"format":"mine"}\n{"event":"finished"}\n', true],
])('when a run with --%s begins, the file %j stays: %s', (option, text, stays) => {
  const at = folder();
  fs.symlinkSync('file', at('link'));
  for (const begin of [
    () => removeEarlierOutputs({ [option]: at('file') }),
    () => removeOutputsNamedIn(['prove', `--${option}`, at('link')]),
    () => removeOutputsNamedIn(['prove', `--${option}=${at('file')}`]),
  ]) {
    fs.writeFileSync(at('file'), text);
    removeOutputsNamedIn(['prove', `--${option}`, at('file'), '--help']);
    expect(fs.existsSync(at('file'))).toBe(true);
    begin();
    expect(fs.existsSync(at('file'))).toBe(stays);
  }
});

test.each([
  ['output', '### composite-finality conformance: held: 10 passed (10)', false],
  ['output', '# My notes on composite-finality', true],
  ['output', '[{"format":"composite-finality/report"}]', false],
  ['output', '{"format":"composite-finality/events"}', true],
  ['output', '{"reportFormat":"CTRF","specVersion":"0.0.0","generatedBy":"composite-finality 1"}', false],
  ['output', '{"reportFormat":"CTRF","specVersion":"0.0.0","generatedBy":"jest"}', true],
  ['output', '{"$schema":"sarif.json","runs":[{"tool":{"driver":{"name":"composite-finality"}}}]}', false],
  ['output', '{"$schema":"sarif.json","runs":[{"tool":{"driver":{"name":"eslint"}}}]}', true],
  ['summary', '## composite-finality gate: yes', false],
])('when a command with --%s begins, the file %j stays: %s', (option, text, stays) => {
  const file = folder()('file');
  fs.writeFileSync(file, text);
  removeOutputsNamedIn(['report', file, `--${option}`, file]);
  expect(fs.existsSync(file)).toBe(true);
  removeOutputsNamedIn(['report', 'absent', `--${option}`, file]);
  expect(fs.existsSync(file)).toBe(stays);
});
