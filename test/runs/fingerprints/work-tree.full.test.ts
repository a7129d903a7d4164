import { readdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { assert, expect, test } from 'vitest';
import { MAX_CHANGES } from '../../../reports/run/identity.ts';
import { changesBetween, repositoryStateAt } from '../../../runs/fingerprints/work-tree.ts';
import { repository } from '../../repository.ts';

function stateOf(root: string) {
  const code = repositoryStateAt(root);
  assert(code !== undefined);
  return code;
}

/** Returns a function that lists what has changed since this call. */
function watching(root: string) {
  const then = stateOf(root);
  return () => changesBetween(root, then, stateOf(root));
}

test('a commit changes nothing, and an edit is seen under any name', () => {
  const { root, write, remove, commit } = repository();
  const names = [' a b', '"quoted"', '-rf', 'back\\slash', 'line\nbreak', 'src/ä.py', 'tab\t'];
  for (const name of names) write(name, '1');
  symlinkSync('nowhere', join(root, 'link'));
  const changes = watching(root);
  commit();
  expect(changes()).toEqual([]);
  for (const name of names) write(name, '2');
  expect(changes()).toEqual(names);
  commit();
  expect(changes()).toEqual(names);
  for (const name of names) write(name, '1');
  remove('link');
  expect(changes()).toEqual(['link']);
});

test('ignored files, policies and baselines are no code, however they are saved', () => {
  const { root, write, remove, commit } = repository();
  const policy = '{ "evidence": [], "format": "composite-finality/policy" }';
  write('.gitignore', 'build\n');
  write('old.json', policy);
  commit();
  const changes = watching(root);
  remove('old.json');
  write('build/sink', '1');
  write('wide.json', Buffer.from(`\ufeff${policy}`, 'utf16le'));
  write('packed.json.gz', gzipSync(policy));
  write('known.yaml', '# Known failures\r\nformat: composite-finality/baseline\r\n');
  write('pay.effects.yaml', 'format: composite-finality/effects\n');
  expect(changes()).toEqual(['pay.effects.yaml']);
  commit();
  expect(changes()).toEqual(['pay.effects.yaml']);
  expect(repositoryStateAt(join(root, 'build')), 'git says nothing of a project in an ignored folder').toBeUndefined();
});

test('each edit inside a submodule is seen', () => {
  const outer = repository();
  outer.write('lib/core.py', '1');
  const inner = repository(join(outer.root, 'lib'));
  inner.commit();
  outer.commit();
  for (const text of ['2', '3']) {
    const changes = watching(outer.root);
    inner.write('core.py', text);
    expect(changes()).toEqual(['lib']);
  }
});

test('a commit that the clone does not have is other code', () => {
  const [first, second] = [repository(), repository()];
  first.write('sink.py', '1');
  first.commit();
  expect(changesBetween(second.root, stateOf(first.root), stateOf(second.root)).join()).toContain('does not have');
});

test('an edit is seen among more files than a record lists', () => {
  const { root, write } = repository();
  for (let index = 0; index <= MAX_CHANGES; index++) write(`file-${index}`, '1');
  const changes = watching(root);
  write('file-999', '2');
  expect(changes()).toEqual(['(further uncommitted files)']);
});

test('nothing is written into .git, although the index is out of date', () => {
  const { root, write, commit } = repository();
  write('sink.py', '1');
  commit();
  write('sink.py', '1');
  const times = () =>
    ['.', ...readdirSync(join(root, '.git'), { recursive: true, encoding: 'utf8' })].map((name) => [
      name,
      statSync(join(root, '.git', name)).mtimeMs,
    ]);
  const before = times();
  const changes = watching(root);
  write('new.py', '2');
  expect([changes(), times()]).toEqual([['new.py'], before]);
});
