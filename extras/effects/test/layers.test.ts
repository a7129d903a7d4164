/** The folders of `test effects` import in one direction. */
import { expect, test } from 'vitest';
import { imports, type Source, sources, target } from '../../../test/sources.ts';

/** A folder may import only those before it. */
const LAYERS = [
  'file',
  'history',
  'check',
  'advice',
  'sandbox',
  'clock',
  'messages',
  'provider',
  'database',
  'brokers',
  'edges',
  'drivers',
  'search',
  'learn',
];
/** These are pure: they start no process, open no file and read no clock. */
const PURE = ['history', 'check', 'advice'];
const IMPURE = /^(node:(?!util$)|conformance\/io\/(?!values\.ts$))/;

/** The adapters and the tests lie above all layers. */
const folderOf = (path: string | undefined): string | undefined =>
  /^extras\/effects\/(?!library|commands|test)(\w+)\//.exec(path ?? '')?.[1];

function offencesOf(source: Source): string[] {
  const own = folderOf(source.path);
  if (own === undefined) return [];
  if (!LAYERS.includes(own)) return [`${own} is no layer`];
  return imports(source).flatMap((each) => {
    const imported = target(source, each) ?? each.from;
    const isUpwards = LAYERS.indexOf(folderOf(imported) ?? own) > LAYERS.indexOf(own);
    return isUpwards || (PURE.includes(own) && IMPURE.test(imported)) ? `${source.path} imports ${imported}` : [];
  });
}

test('each folder imports only from those before it', () => {
  const all = sources();
  expect(new Set(all.flatMap(({ path }) => folderOf(path) ?? []))).toEqual(new Set(LAYERS));
  expect(all.flatMap(offencesOf)).toEqual([]);
});

test.each([
  ['check/a.ts', "import { advise } from '../advice/reasons.ts';"],
  ['file/a.ts', "import type { Driver } from '../drivers/driver.ts';"],
  ['check/a.ts', "import { preciseTime } from '../../../conformance/io/clock.ts';"],
  ['history/a.ts', "import { readFileSync } from 'node:fs';"],
  ['other/a.ts', ''],
])('%s with "%s" is noticed', (path, text) => {
  expect(offencesOf({ path: `extras/effects/${path}`, text })).toHaveLength(1);
});
