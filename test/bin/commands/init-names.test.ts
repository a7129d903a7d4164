import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { adviceForCommonJs, fileNameThatNodeRuns } from '../../../bin/commands/init-names.ts';

function projectWith(manifest: string): string {
  const { path, remove } = mkdtempDisposableSync(join(tmpdir(), 'finality-init-'));
  onTestFinished(remove);
  writeFileSync(join(path, 'package.json'), manifest);
  return path;
}

test.each([
  ['{ "type": "module" }', 'sink.ts', 'sink.ts'],
  ['{}', 'sink.ts', 'sink.ts'],
  ['{ "type": "commonjs" }', 'sink.ts', 'sink.mts'],
  ['\uFEFF{ "type": "commonjs" }\r\n', 'sink.ts', 'sink.mts'],
  ['{ "type": "commonjs" }', 'sink.py', 'sink.py'],
])('beside the package.json %j, %s is named %s', (manifest, starter, name) => {
  const project = projectWith(manifest);
  expect(fileNameThatNodeRuns(join(project, starter))).toBe(join(project, name));
  expect(adviceForCommonJs(join(project, name))).toEqual([]);
});

test('a .ts file that Node would read as CommonJS gets its remedy', () => {
  const file = join(projectWith('{ "type": "commonjs" }'), 'dbos.ts');
  expect(adviceForCommonJs(file)).toEqual([expect.stringContaining('npm pkg set type=module')]);
});

test('a broken package.json is named', () => {
  expect(() => fileNameThatNodeRuns(join(projectWith('{ "type": '), 'sink.ts'))).toThrow(
    /package\.json.*Repair that file/s,
  );
});

test('outside every package, the name stays', () => {
  const file = join(projectWith('{}'), '..', 'sink.ts');
  expect(fileNameThatNodeRuns(file)).toBe(file);
});
