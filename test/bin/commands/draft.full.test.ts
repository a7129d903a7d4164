/** Drafts in files as an author meets them: written, shown, used by worker threads, refused with the place when they are wrong. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { CampaignResult } from '../../../properties/results/result.ts';
import { COMMAND } from '../../command.ts';

const EXAMPLE = fileURLToPath(new URL('../../../examples/invoice-strict.composite.json', import.meta.url));
let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-draft-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function finality(...args: readonly string[]) {
  /** Only who waits for a loop wants the limit to be short. */
  const env = { ...process.env, NO_COLOR: '1', FINALITY_DRAFT_SECONDS: args.includes('./loops.ts') ? '4' : '60' };
  const result = spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26, env });
  return { code: result.status, out: result.stdout, err: result.stderr };
}

/** A draft of one line. */
const write = (name: string, definition: string, before = '') =>
  writeFileSync(
    join(cwd, name),
    `import { defineDraft } from 'composite-finality';\nimport { assign } from 'xstate';\n${before}\nexport default defineDraft(${definition});\n`,
  );
const child = (implementations: string) =>
  `{ extends: 'reference', machines: { child: ({ machine }) => machine.provide(${implementations}) } }`;

describe('finality draft', () => {
  it('writes a draft that can be used as it is, and never overwrites one', () => {
    expect(finality('draft', 'init', 'mine.ts', '--extends', 'reference').out).toContain('draft show ./mine.ts');
    expect(readFileSync(join(cwd, 'mine.ts'), 'utf8')).toContain("extends: 'reference'");
    const { code, out, err } = finality('draft', 'show', './mine.ts');
    expect([code, err]).toEqual([0, 'note: ./mine.ts is reference\n']);
    expect(out).toContain('The reference itself.');
    expect(out.match(/stateDiagram-v2/g)).toHaveLength(5);
    expect(finality('draft', 'init', 'mine.ts').code).toBe(65);
  });

  it('judges a machine of a file on worker threads, and replays what it finds only where the file is named', () => {
    write(
      'twice.ts',
      child(`{ guards: { 'a repeated COMMIT posts again': ({ event }) => event.value === 'COMMIT' } }`),
    );
    const run = finality('sim', EXAMPLE, '--draft', './twice.ts', '--runs', '8', '--workers', '2', '--json');
    expect(run.code).toBe(1);
    const { draft, failures } = JSON.parse(run.out) as CampaignResult;
    expect(draft).toBe('./twice.ts');
    const found = failures.find(({ property }) => property === 'DUP');
    expect(found?.replay).toMatch(/--draft \.\/twice\.ts$/);
    const [, ...replay] = (found?.replay ?? '').split(' ');
    expect(finality(...replay).code).toBe(1);
    const unnamed = finality('replay', found?.id ?? '');
    expect([unnamed.code, unnamed.err]).toEqual([65, expect.stringContaining('name it: --draft ./twice.ts')]);
  });

  it.each([
    ['throws', `{ extends: undefined.name }`, '', /throws.ts at line 4: the file throws: /],
    [
      'loops',
      child(`{ guards: { 'timer releases': () => { for (;;); } } }`),
      '',
      /"waiting".* on TIMER.reservation: it has not come to an end after 4 s/,
    ],
    [
      'grows',
      child(`{ actions: { 'note expiry': assign({ expired: ({ context }) => Number(context.expired) + 1 }) } }`),
      '',
      /child: more than 1024 states; its context does not close/,
    ],
    [
      'misnames',
      child(`{ guards: { 'timer release': () => true } }`),
      '',
      /names guard "timer release", which the chart does not have/,
    ],
    [
      'widens',
      `{ extends: 'reference', machines: { child: (given) => ({ ...given, alphabet: Array(9999).fill({ type: 'X' }) }) } }`,
      '',
      /its alphabet is no list of at most 256 events/,
    ],
    ['exits', `{ extends: 'reference' }`, 'process.exit(0);', /running the file: it ended the process that reads it/],
    ['promises', `Promise.resolve({ extends: 'reference' })`, '', /it exports a promise/],
    [
      'changes',
      `{ extends: 'reference', rules: { onEmptyRead: globalThis.read > 1 ? 'release' : 'hold' } }`,
      'globalThis.read = (globalThis.read ?? 0) + 1;',
      /it is another draft each time it is read/,
    ],
  ])('refuses a draft that %s, with the place and what to do', (name, definition, before, message) => {
    write(`${name}.ts`, definition, before);
    const { code, out, err } = finality('draft', 'show', `./${name}.ts`);
    expect([code, out]).toEqual([65, '']);
    expect(err).toMatch(message);
    expect(err.trimEnd().split('\n')).toHaveLength(2);
  });
});
