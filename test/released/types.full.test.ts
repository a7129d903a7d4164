/** Programs that were typed against a release still compile. Options and unions may grow. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { folder } from '../bin/folder.ts';
import { releasesSince } from './stored.ts';
import { inRepository } from './surface.ts';
import { typeBreaks } from './type-breaks.ts';
import { readTypeGraph, type TypeGraph, typeGraphOfPackage } from './type-graph.ts';

test.each(releasesSince('0.8.0'))('no type that a program could reach in %s has broken', (release) => {
  const stored = readFileSync(new URL(`${release}/types.json.gz`, import.meta.url));
  const released: TypeGraph = JSON.parse(String(gunzipSync(stored)));
  expect(typeBreaks(released, typeGraphOfPackage(fileURLToPath(inRepository(''))))).toEqual([]);
});

/** A declaration of `x`, its next version, and the break that must be reported, if there is one. */
const CHANGES: readonly (readonly [before: string, after: string, reported: string | undefined])[] = [
  ['const x: 1', 'const y: 1', 'x is gone'],
  ['type x = { a?: 1; b?: 1 }', 'type x = { a?: 1 }', 'x.b is gone'],
  ['type x = { a: 1 }', 'type x = { a: 1; b: 1 }', 'x.b is required now'],
  ['type x = { a?: 1 }', 'type x = { a: 1 }', 'x.a is required now'],
  ['type x = { a?: 1 | undefined }', 'type x = { a?: 1 }', 'x.a can no longer be undefined'],
  ['type x = 1 | 2 | 3', 'type x = 1 | 2', 'x can no longer be 3'],
  ['type x = { is: 1; a: 1 } | { is: 2 }', 'type x = { is: 1 } | { is: 2; a?: 1 }', 'x.a is gone'],
  ['type x = { next?: x; a: string }', 'type x = { next?: x; a: number }', 'x.a was string, and is number'],
  ['type x<A = 1> = A[]', 'type x<A> = A[]', 'x(type argument 1) is required now'],
  ['type x = Record<string, 1>', 'type x = Record<string, 2>', 'x.[string] was 1, and is 2'],
  ['function x(): void', 'function x(a: 1): void', 'x(argument 1) is required now'],
  ['function x(...all: [1?]): void', 'function x(...all: [1]): void', 'x(argument 1) is required now'],
  ['function x(): string', 'function x(): string | null', 'x(result) can now be null'],
  ['function x(): 1[]', 'function x(): readonly 1[]', 'x(result) was Array, and is ReadonlyArray'],
  ['const x: Promise<{ a: 1 }>', 'const x: Promise<{ a?: 1 }>', 'x(element 1).a may be missing now'],
  ['function x(f: (a: 1) => 1): 1', 'function x(f: () => 1): 1', 'x(argument 1)(argument 1) is gone'],
  ['class x { constructor() }', 'class x { constructor(a: 1) }', 'x(argument 1) is required now'],
  ['type x<A = 1> = { a: A }', 'type x<A = 2> = { a: A }', 'x.a was 1, and is 2'],
  ['function x(): { a: 1 }', 'function x(): object', 'x(result) was an object, and is object'],
  ['function x(a: { b: 1 }): void', 'function x(a: object): void', undefined],
  ['type x = { a: 1 }', 'type x<A = 1> = { a: A }', undefined],
  ['type x = { a?: string }', 'type x = { a?: string | number; b?: 1 }', undefined],
  ['function x(): { a: 1 | 2 }', 'function x(options?: 1): { a: 1 | 2 | 3; b: 1 }', undefined],
  ['function x(a: 1[]): void', 'function x(...all: [readonly number[]]): 1', undefined],
  ['function x(f: () => 1): 1', 'function x(f: (a: 1) => 1 | 2): 1', undefined],
  ['class x { private a: 1 }', 'class x { private b: 1; c(): 1 }', undefined],
];

describe('a planted change', () => {
  let breaks: readonly string[];

  beforeAll(() => {
    const { written, remove } = folder();
    const compilerOptions = { strict: true, exactOptionalPropertyTypes: true, lib: ['ES2023'], types: [] };
    const tsconfig = written('tsconfig.json', JSON.stringify({ compilerOptions }));
    const graphOf = (column: 0 | 1): TypeGraph => {
      const files = CHANGES.map((row, index) => written(`${index}.ts`, `export declare ${row[column]}`));
      return readTypeGraph(tsconfig, Object.fromEntries(files.entries()));
    };
    breaks = typeBreaks(graphOf(0), graphOf(1));
    return remove;
  });

  for (const [index, [before, after, reported]] of CHANGES.entries())
    test(`from \`${before}\` to \`${after}\`: ${reported ?? 'no break'}`, () => {
      const ofRow = breaks.filter((line) => line.startsWith(`${index} `));
      expect(ofRow).toEqual(reported === undefined ? [] : [`${index} ${reported}`]);
    });
});
