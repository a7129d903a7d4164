/** Broken, huge and malicious files: each gets a clear error, and nothing is lost. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { sampleOf } from '../search.ts';
import { example, folder } from './folder.ts';

const strict = example('strict');
const { path: cwd, finality, written, remove } = folder();
afterAll(remove);

describe('hostile input', () => {
  const text = readFileSync(strict, 'utf8');
  const cases: readonly (readonly [string, () => string | Uint8Array])[] = [
    ['truncated', () => text.slice(0, text.length / 2)],
    ['empty', () => ''],
    ['100 MB', () => Buffer.alloc(100 * 1024 * 1024, 0x20)],
    ['not UTF-8', () => Buffer.concat([Buffer.from(text.slice(0, 40)), Buffer.from([0xff, 0xfe])])],
    ['polluting', () => text.replace('{', '{"__proto__": {"polluted": true},')],
    ['an unknown field', () => text.replace('{', '{"surprise": 1,')],
    ['NaN', () => text.replace(/"ttl_ms": \d+/, '"ttl_ms": NaN')],
    ['a lone surrogate', () => text.replace('"ALL_REQUIRED"', '"\\ud800"')],
    ['a negative TTL', () => text.replace(/"ttl_ms": \d+/, '"ttl_ms": -5')],
    ['deep nesting', () => `${'['.repeat(100_000)}${']'.repeat(100_000)}`],
    [
      '10,000 children',
      () => {
        const document = JSON.parse(text);
        return JSON.stringify({ ...document, children: Array.from({ length: 10_000 }, () => document.children[0]) });
      },
    ],
  ];

  it.each(cases)(
    '%s: lint and sim exit 65 with path and reason, no stack, and write only the record of the run',
    (name, contents) => {
      const path = written(`${name.replaceAll(/\W/g, '-')}.composite.json`, contents());
      const before = new Set([...readdirSync(cwd), '.finality']);
      /** Both read a document in the same way, so outside `.ci/search` they take turns. */
      for (const command of sampleOf(['lint', 'sim'], 2, cases.findIndex(([each]) => each === name) % 2)) {
        const { code, out, err } = finality([command, path]);
        expect(code, err).toBe(65);
        expect(out).toBe('');
        expect(err).toContain(path);
        expect(err).not.toMatch(/\n {4}at /);
        expect(err.length).toBeLessThan(6_000);
      }
      expect(readdirSync(cwd).filter((file) => !before.has(file))).toEqual([]);
    },
  );

  it('a missing file and a directory are 65, too', () => {
    expect(finality(['lint', join(cwd, 'nothing.json')]).code).toBe(65);
    expect(finality(['sim', cwd]).code).toBe(65);
  });

  it('a failure file of another version cannot be replayed', () => {
    const path = written('old.json', JSON.stringify({ format: 'composite-finality/failure', version: 0 }));
    const { code, err } = finality(['replay', path]);
    expect(code).toBe(65);
    expect(err).toContain('CANNOT REPLAY');
    expect(err).toContain('version');
  });

  it('a trace with a duplicated or missing line is refused with its line', () => {
    const lines = finality(['sim', strict, '--trace', '3']).out.trimEnd().split('\n');
    const duplicated = [...lines.slice(0, 6), lines[5], ...lines.slice(6)].join('\n');
    const missing = [...lines.slice(0, 6), ...lines.slice(7)].join('\n');
    for (const trace of [duplicated, missing]) {
      const { code, err } = finality(['check', '-'], `${trace}\n`);
      expect(code).toBe(65);
      expect(err).toMatch(/line [78]/);
    }
    expect(finality(['check', '-'], `${lines.join('\n')}\n`).code).toBe(0);
  });
});
