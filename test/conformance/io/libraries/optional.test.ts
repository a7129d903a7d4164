import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  checkVersion,
  isSupported,
  missingLibraries,
  OPTIONAL_VERSIONS,
  type OptionalLibrary,
} from '../../../../conformance/io/libraries/optional.ts';

const names = Object.keys(OPTIONAL_VERSIONS) as OptionalLibrary[];

test('no peer binds the version in a project, and the versions that we test with are supported', () => {
  const { peerDependencies } = JSON.parse(readFileSync(new URL('../../../../package.json', import.meta.url), 'utf8'));
  expect(peerDependencies).toEqual(Object.fromEntries(names.map((name) => [name, '*'])));
  expect(missingLibraries(names)).toEqual([]);
});

test.each([
  ['express', '4.21.2', false],
  ['express', '10.0.0', true],
  ['kysely', '0.9.0', false],
  ['kysely', '0.28.0', true],
  ['kysely', '1.0.0-beta.1', true],
  ['fast-check', '5.0.0', true],
  ['@nats-io/kv', '4.0.0', false],
] as const)('%s %s is supported: %s', (name, version, expected) => {
  expect(isSupported(name, version)).toBe(expected);
});

test('another version is refused with what to install', () => {
  expect(() => checkVersion('fast-check', '3.23.2')).toThrow('(3.23.2 is installed): npm install fast-check@4');
});
