import { execFileSync } from 'node:child_process';
import { relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { filesOfCommand } from '../../../runs/fingerprints/target-files.ts';
import { folder } from '../../bin/folder.ts';

test('a data file behind a variable is named only if git tracks it', () => {
  const { path, written, remove } = folder();
  onTestFinished(remove);
  for (const name of ['main.py', 'config.json', 'state.json']) written(name, '');
  execFileSync('git', ['init', '-q'], { cwd: path });
  execFileSync('git', ['add', 'config.json'], { cwd: path });
  const { files } = filesOfCommand('python3 $PWD/main.py $PWD/config.json $PWD/state.json', relative('', path));
  expect(files.map((each) => relative(path, each))).toEqual(['main.py', 'config.json']);
});
