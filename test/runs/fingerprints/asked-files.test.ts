import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { RunRecord } from '../../../reports/index.ts';
import { digestedFiles, digestOfAll, fileChangesSince } from '../../../runs/fingerprints/asked-files.ts';
import { filesOfTarget } from '../../../runs/fingerprints/target-files.ts';
import { headerOf } from '../../../runs/store/run-header.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-asked-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const write = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text);
  return relative('', join(folder, name));
};
const recordOf = (...files: readonly string[]): RunRecord => {
  return { header: headerOf('lint', files, null), units: [], about: [], checks: [], end: null };
};

test('a sink is another one as soon as any file that its command names is, and never because of what runs it', () => {
  const [program, loader, main] = [write('sink', '1'), write('loader.mjs', '1'), write("mein 'Ä' sink.mjs", '1')];
  const compiled = `stdio:./${program}`;
  const imported = `stdio:MODE=test ${process.execPath} --import=${loader} "${main}"`;
  expect([filesOfTarget(compiled).files, filesOfTarget(imported).files]).toEqual([[`./${program}`], [loader, main]]);
  const digests = () => [compiled, imported].map((target) => digestOfAll(digestedFiles(filesOfTarget(target).files)));
  const before = digests();
  write('sink', '2');
  write("mein 'Ä' sink.mjs", '2');
  for (const [index, digest] of digests().entries()) expect(digest).not.toBe(before[index]);
  expect(filesOfTarget(`module:${main}`).files).toEqual([main]);
  for (const none of ['stdio:/usr/bin/python3.11 -m sink', 'http://127.0.0.1:8080/rpc', 'builtin:reference'])
    expect(digestOfAll(digestedFiles(filesOfTarget(none).files)), none).toBeNull();
});

test('a record is of files as they were: changed, gone, and the same with the line ends of another system', () => {
  const [text, binary, gone] = [write('act.json', '{\n}\n'), write('sink.jar', '\0\n'), write('gone.json', '{}')];
  const record = recordOf(text, binary, gone);
  expect(fileChangesSince('a.ndjson', record)).toEqual({ changed: [], absent: [] });
  const older = { ...record, header: { ...record.header, release: '0.0.9' } };
  expect(fileChangesSince('a.ndjson', older)).toEqual({ changed: [], absent: [], otherRelease: '0.0.9' });
  write('act.json', '{\r\n}\r\n');
  write('sink.jar', '\0\r\n');
  rmSync(join(folder, 'gone.json'));
  expect(fileChangesSince('a.ndjson', record)).toEqual({ changed: [binary], absent: [gone] });
});

test('of a folder it is said which files are new, changed or gone, and what this package writes there is none of them', () => {
  const source = join(folder, 'source');
  mkdirSync(join(source, 'deep'), { recursive: true });
  for (const name of ['same.py', 'changed.py', 'gone.py', 'deep/core.py']) write(join('source', name), '1');
  symlinkSync('..', join(source, 'deep', 'up'));
  symlinkSync('nowhere', join(source, 'broken'));
  const name = relative('', source);
  const record = recordOf(name);
  const changes = () => {
    const { changed, absent } = fileChangesSince('a.ndjson', record);
    return [changed.map((path) => path.replace(`${name}/`, '')), absent];
  };
  mkdirSync(join(source, '__pycache__'));
  write(join('source', '__pycache__', 'core.pyc'), '1');
  write(join('source', 'policy.json'), JSON.stringify({ format: 'composite-finality/policy', version: 1 }));
  write(join('source', 'junit.xml'), '<?xml version="1.0"?>\n<testsuites name="composite-finality conformance">');
  expect(changes()).toEqual([[], []]);
  write(join('source', 'changed.py'), '2');
  write(join('source', 'deep', 'new.py'), '1');
  write(join('source', 'act.json'), JSON.stringify({ format: 'composite-finality/composite', version: 1 }));
  rmSync(join(source, 'gone.py'));
  expect(changes()).toEqual([['act.json (new)', 'deep/new.py (new)', 'gone.py (removed)', 'changed.py'], []]);
});

test('files are looked for around the .finality that holds the record, and then here', () => {
  const part = join(folder, 'part');
  mkdirSync(part);
  const { header, ...rest } = recordOf(write('sink.py', 'old'));
  const record = { ...rest, header: { ...header, files: header.files.map((file) => ({ ...file, path: 'sink.py' })) } };
  const kept = join(part, '.finality', 'runs', 'a.events.ndjson');
  expect(fileChangesSince(kept, record)).toEqual({ changed: [], absent: ['sink.py'] });
  write(join('part', 'sink.py'), 'new');
  expect(fileChangesSince(kept, record)).toEqual({ changed: ['sink.py'], absent: [] });
});

test('a ladder of folders that each link twice to the next is walked once, and a change at its foot is seen', () => {
  for (let rung = 0; rung <= 20; rung++) mkdirSync(join(folder, `rung-${rung}`));
  for (let rung = 0; rung < 20; rung++)
    for (const link of ['a', 'b']) symlinkSync(`../rung-${rung + 1}`, join(folder, `rung-${rung}`, link));
  write(join('rung-20', 'sink.py'), '1');
  const record = recordOf(relative('', join(folder, 'rung-0')));
  expect(fileChangesSince('a.ndjson', record).changed).toEqual([]);
  write(join('rung-20', 'sink.py'), '2');
  expect(fileChangesSince('a.ndjson', record).changed).toContainEqual(expect.stringMatching(/a\/sink\.py$/));
});
