import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { HELP_USE_CASES, PURPOSE } from '../../bin/options/command-list.ts';
import { TraceCheck } from '../../extras/incidents/trace-checker/trace-check.ts';
import { TUTORIALS } from '../../test/tutorials.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const readme = read('README.md');
const pages = [
  'README.md',
  'CONTRIBUTING.md',
  'TERMS.md',
  'CHANGELOG.md',
  'examples/README.md',
  'test/README.md',
  ...readdirSync(join(root, 'examples'))
    .map((name) => `examples/${name}/README.md`)
    .filter((page) => existsSync(join(root, page))),
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join('docs', name)),
];
const blocks = (text: string, language: string) =>
  [...text.matchAll(new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``, 'g'))].map((match) => match[1] ?? '');

/** The anchors that GitHub gives to the headings of a page. */
const anchorsOf = (page: string): readonly string[] =>
  [...read(page).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

describe('the README', () => {
  it('begins with the commands that install, run and test it', () => {
    const [first = ''] = blocks(readme, 'sh');
    expect(first.replaceAll(/ *#.*/g, '')).toBe('npm ci && npm start\nnpm ci && npm test\n');
  });

  it('opens with the same words as the help and the package', () => {
    expect(readme.split('\n')[2]).toBe(PURPOSE);
    expect(JSON.parse(read('package.json')).description).toBe(PURPOSE);
  });

  it('has a table with the same commands as the help, in its first 40 lines', () => {
    const firstScreen = readme.split('\n').slice(0, 40);
    const rows = firstScreen.filter((line) => line.startsWith('|'));
    const ways = rows.slice(2).map((row) => [...row.matchAll(/`npx ([^`]+)`/g)].map(([, command]) => command));
    expect(ways).toEqual(
      HELP_USE_CASES.map(([, ...commands]) => commands.map((command) => command.replace(/^npx /, ''))),
    );
  });

  it('has only headline figures that their own pages have', () => {
    const section = readme.split('\n## ').find((each) => each.startsWith('Figures')) ?? '';
    const [, defects = 'no count'] = /(\d+ major and \d+ minor defects)/.exec(section) ?? [];
    const measured = section.match(/\d+ of \d+|\d+[,.]\d+/g) ?? [];
    expect(measured.length).toBeGreaterThan(0);
    expect(measured.filter((figure) => !read('docs/explanation/figures.md').includes(figure))).toEqual([]);
    expect(read('docs/generated/findings.md')).toContain(defects);
  });

  it('links every tutorial', () => {
    expect(TUTORIALS.filter((page) => !readme.includes(`](${page}`))).toEqual([]);
  });
});

describe('the indexes', () => {
  it('docs/README.md links every page of docs/, or the README of the extra that links it', () => {
    const own = pages.filter((page) => /^docs(?!\/generated)/.test(page) && page !== 'docs/README.md');
    const indexOf = (page: string) => {
      const indexOfExtra = join(dirname(page), 'README.md');
      const isInExtra = page.startsWith('docs/extras/') && page !== indexOfExtra && pages.includes(indexOfExtra);
      return isInExtra ? indexOfExtra : 'docs/README.md';
    };
    const isLinkedFrom = (index: string, page: string) => read(index).includes(`](${relative(dirname(index), page)}`);
    expect(own.filter((page) => !isLinkedFrom(indexOf(page), page))).toEqual([]);
  });

  it('examples/README.md links everything in examples/', () => {
    const entries = readdirSync(join(root, 'examples')).filter((name) => !/^(\.|README)/.test(name));
    expect(entries.filter((name) => !read('examples/README.md').includes(`](${name}`))).toEqual([]);
  });
});

describe('every page', () => {
  it('is free of unresolved conflicts', () => {
    expect(pages.filter((page) => /^(<{7}|>{7}) /m.test(read(page)))).toEqual([]);
  });

  it.each(pages)('%s links only to what exists', (page) => {
    const links = [...read(page).matchAll(/\]\((?!https?:)([^)#]+)/g)].map((match) => match[1] ?? '');
    for (const link of links) expect(existsSync(join(root, dirname(page), link)), link).toBe(true);
  });

  it.each(pages)('%s links only to headings that exist', (page) => {
    for (const [link, file, anchor] of read(page).matchAll(/\]\((?!https?:)([^)#]*)#([^)]+)\)/g))
      expect(anchorsOf(file ? join(dirname(page), file) : page), link).toContain(anchor);
  });

  it.each(pages)('%s names only files that exist', (page) => {
    const paths = [
      ...read(page).matchAll(
        /`((?:model|properties|sims|conformance|extras|reports|runs|bin|test|docs|examples|scripts|bench)\/[\w./-]*\.\w+)`/g,
      ),
    ].map((match) => match[1] ?? '');
    for (const path of paths) expect(existsSync(join(root, path)), path).toBe(true);
  });
});

describe('docs/reference/formats.md', () => {
  it('shows a minimal trace that breaks what it says', () => {
    const [trace = ''] = blocks(read('docs/reference/formats.md'), 'json');
    const check = new TraceCheck();
    expect(check.write(Buffer.from(trace)).ok).toBe(true);
    const result = check.end('docs/reference/formats.md');
    if (!result.ok) throw new Error(JSON.stringify(result.problems));
    const violated = result.value.composites.flatMap((each) => each.violations.map((violation) => violation.property));
    expect(violated).toEqual(['I2', 'I2w', 'NO-TIMEOUT-RELEASE']);
  });
});

describe('the packed package', () => {
  const { files }: { files: readonly string[] } = JSON.parse(read('package.json'));
  const isPacked = (path: string) =>
    ['package.json', 'LICENSE', ...files].some((entry) => path === entry || path.startsWith(`${entry}/`));
  const packedPages = [...new Set([...pages, 'checker/README.md', 'starters/README.md'])].filter(
    (page) => isPacked(page) && existsSync(join(root, page)),
  );

  it('has every file that one of its pages links to', () => {
    const linksOf = (page: string) =>
      [...read(page).matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, link = '']) => join(dirname(page), link));
    const dead = packedPages.flatMap((page) =>
      linksOf(page).flatMap((path) => (isPacked(path) ? [] : `${page}: ${path}`)),
    );
    expect(dead).toEqual([]);
  });
});
