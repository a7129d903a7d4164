/** Every command that a page shows can be run as it stands there, in the order of the page. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { causeOf, fixOf, pattern } from '../../extras/effects/test/sentences.ts';
import { folder } from '../../test/bin/folder.ts';
import { byLevel, fullTest } from '../../test/level.ts';
import { blocksOf, missingFrom, runBlocks, runPage } from '../../test/page-commands.ts';
import { sampleOf } from '../../test/search.ts';
import { TUTORIALS } from '../../test/tutorials.ts';

const CI = 'docs/guides/ci.md';
const VENDOR = 'docs/guides/vendor.md';

/** Pages and first lines of blocks that are not run here, and why. */
const NOT_RUN: readonly (readonly [page: string, start: string, reason: string])[] = [
  ['README.md', 'npm ci', 'installs everything anew; .ci/run does it, with the package in an empty folder'],
  ['README.md', 'npm install', 'needs the packed package; test/vendor-guide.full.test.ts installs that'],
  ['README.md', 'npx vitest', 'needs the packed package; test/vendor-guide.full.test.ts runs the example with that'],
  ['README.md', 'npm run build', 'builds the clone; .ci/run does it'],
  [VENDOR, '', 'needs the packed package; test/vendor-guide.full.test.ts runs all of it with that'],
  ['docs/guides/your-store.md', '', 'goes on from the tutorial; test/vendor-guide.full.test.ts runs both'],
  ['CONTRIBUTING.md', 'npm ci', 'installs everything anew; .ci/run does it'],
  [CI, '', 'needs the packed package; test/ci-guide.full.test.ts runs it with that'],
  ['docs/extras/campaigns.md', 'export DATABASE_URL', 'needs PostgreSQL; extras/campaigns/test has it'],
  [
    'docs/extras/sagas/engines.md',
    '',
    'needs the servers of the engines; extras/sagas/test/conformance/engines.full.test.ts starts them',
  ],
  [
    'docs/extras/production/sidecar.md',
    '',
    'needs hooks and a decision log, and runs until it is stopped; extras/production/test/sidecar/sidecar.slow.test.ts has both',
  ],
  [
    'docs/extras/production/test-system.md',
    '',
    "needs a system of the reader's own; extras/production/test/conformance/system runs ours",
  ],
  ['docs/extras/a2a/a2a.md', 'npm pkg', 'installs packages, which are there already'],
  [
    'docs/extras/a2a/a2a.md',
    'finality doctor',
    'needs an agent; the page also runs the same commands with one of ours',
  ],
  [
    'docs/extras/a2a/delegator-contract.md',
    'npm install',
    'needs a delegator; docs/extras/a2a/a2a.md runs the same command with ours',
  ],
  ['docs/generated/findings.md', '', '.ci/full searches all findings anew'],
  [
    'docs/guides/authors.md',
    'finality export promela',
    'needs Spin and a C compiler; test/sims/model-checker has them',
  ],
];
const isLeftOut = (page: string) => (commands: string) =>
  NOT_RUN.some(([of, start]) => of === page && commands.startsWith(start));

/** These run on every change, since their commands take seconds. */
const SHORT = ['docs/extras/incidents.md'];
/** `.ci/full` also runs these, and a sample of the other pages. */
const isFirstRead = (page: string) => page === 'README.md' || TUTORIALS.includes(page);

const docs = readdirSync(new URL('../../docs', import.meta.url), { recursive: true, encoding: 'utf8' });
const pages = [
  'README.md',
  'CONTRIBUTING.md',
  ...docs.filter((name) => name.endsWith('.md')).map((name) => `docs/${name}`),
];
const commandsOf = (page: string) => blocksOf(page).flatMap(({ info, text }) => (info === 'sh' ? [text] : []));

describe('commands of pages', () => {
  it.each(pages.filter((page) => commandsOf(page).length > 0))('%s: are commands of a shell', (page) => {
    const { status, stderr } = spawnSync('bash', ['-n'], { input: commandsOf(page).join('\n'), encoding: 'utf8' });
    expect([status, stderr]).toEqual([0, '']);
  });

  const runnable = pages.filter((page) => commandsOf(page).some((text) => !isLeftOut(page)(text)));
  const others = runnable.filter((page) => !isFirstRead(page) && !SHORT.includes(page));
  const inFull = [...SHORT, ...runnable.filter(isFirstRead), ...sampleOf(others, 9, 1)];
  it.each(byLevel({ run: SHORT, full: inFull }))('%s: run', (page) => {
    expect(runnable).toContain(page);
    for (const { commands, code, output, shown } of runPage(page, isLeftOut(page)).ran) {
      expect(code, `${commands}\n${output}`).toBe(0);
      expect(missingFrom({ output, shown }), `${commands}\n${output}`).toEqual([]);
    }
  });

  it.each(NOT_RUN)('%s has the commands "%s" that are not run', (page, start) => {
    expect(commandsOf(page).some((text) => text.startsWith(start))).toBe(true);
  });
});

describe('examples in a help text', () => {
  const { finality, remove } = folder();
  afterAll(remove);

  it.each(byLevel({ run: ['saga'], full: ['saga', ...sampleOf(['check', 'doctor', 'gate'], 3)] }))(
    'finality %s --help: run as they stand there',
    (command) => {
      const [, text = ''] = /^Examples:\n((?: {2}.*\n)+)/m.exec(finality([command, '--help']).out) ?? [];
      const [ran] = runBlocks([{ info: 'sh', text, follows: false }]).ran;
      expect(text).toContain(`finality ${command}`);
      expect(ran?.code, ran?.output).toBe(0);
    },
  );
});

describe('a tutorial', () => {
  /** An author's repair is proved, and a vendor's passes in vitest. The others replay the failure. */
  const OWN_WORDS: Record<string, readonly string[]> = {
    'docs/guides/spec-author.md': ['broken', '^proved'],
    [VENDOR]: ['Error: the hook', 'Tests +\\d+ passed'],
  };

  it.each(TUTORIALS)('%s shows a failure, its repair, a pass and the CI gate, in that order', (page) => {
    const shown = blocksOf(page).map(({ info, text }) => `${info}\n${text}`);
    const [failure, success] = OWN_WORDS[page] ?? ['FAIL', 'FIXED'];
    expect(shown.join('\n')).toMatch(new RegExp(`^${failure} .*^diff .*${success}.*^(npx )?finality gate `, 'ms'));
  });

  it.each(TUTORIALS.filter((page) => page !== VENDOR))('%s has no command that is left out here', (page) => {
    expect(commandsOf(page).filter(isLeftOut(page))).toEqual([]);
  });

  it('may leave lines of an output out, but not change their order', () => {
    const output = 'one\ntwo\nthree\n';
    expect(missingFrom({ output, shown: 'one\n…\nthree' })).toEqual([]);
    expect(missingFrom({ output, shown: 'three\n…\none' })).toEqual(['one']);
    expect(missingFrom({ output, shown: 'one\nthree' })).toEqual(['one\nthree']);
  });
});

fullTest('the report on a double charge fits on a screen, with its cause and its fix', () => {
  const text = 'finality test effects examples/effects/shop/shop.effects.json --depth 1 --yes-sandbox\n';
  const { output = '' } = runBlocks([{ info: 'sh', text, follows: false }]).ran[0] ?? {};
  expect(output).toMatch(pattern`(^|\n)FAIL +charge took effect twice.*Cause .*${causeOf('twice/new-key')}`);
  expect(output).toMatch(pattern`Fix +${fixOf('twice/new-key')}`);
  expect(output.trimEnd().split('\n').length).toBeLessThanOrEqual(45);
  expect(output).not.toContain(' …\n');
});
