/** `.ci/full` itself, in a small repository whose test files note each of their runs. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../scripts/checks/lanes.ts';

const testFile = (name: string, body: string, options = '{}') => `
import { appendFileSync, existsSync } from 'node:fs';
import { test } from 'vitest';
import { KNOWN } from '../known.ts';
  test('${name}', ${options}, async (context) => {
    appendFileSync('ignored/runs', '${name} ');
    const isBroken = existsSync('ignored/broken');
    ${body}
  });`;

/** The lane `one` has the file `a`, and the lane `two` has the file `b` with this body. By its seconds, `a` is the longer one. */
function repositoryWith(body: string, bodyOfA = '') {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'finality-resume-'));
  onTestFinished(folder.remove);
  const at = (path: string) => join(folder.path, path);
  for (const path of ['.ci', 'scripts/checks', 'test/known.ts'])
    cpSync(join(ROOT, path), at(path), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), at('node_modules'));
  appendFileSync(at('.ci/install.sh'), 'install_all() { :; }\n');
  const files = {
    '.gitignore': 'node_modules\n.finality\nignored\n',
    '.ci/lanes.json': JSON.stringify({
      one: { folders: ['test/one/**'] },
      two: { folders: ['test/two/**'] },
    }),
    'package.json': '{ "type": "module" }',
    'vitest.config.js': `import { LongestFirst as sequencer } from './scripts/checks/longest-first.ts';
      export default { cacheDir: 'ignored', test: { maxWorkers: 1, isolate: false, sequence: { sequencer }, tags: [{ name: 'known' }] } };`,
    'test/seconds.json': '{ "test/one/a.test.ts": 2, "test/two/b.test.ts": 1 }',
    'test/unstable.json': '{}',
    'ignored/broken': '',
    'test/one/a.test.ts': `${testFile('a', bodyOfA, 'KNOWN')} test('not known', () => {});`,
    'test/two/b.test.ts': testFile('b', body),
  };
  for (const [path, contents] of Object.entries(files)) {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), contents);
  }
  spawnSync('sh', ['-c', 'git init && git add --all'], { cwd: folder.path });

  return {
    mend: () => rmSync(at('ignored/broken')),
    change: () => writeFileSync(at('new-file'), ''),
    async full(...words: string[]) {
      writeFileSync(at('ignored/runs'), '');
      // The script leads a process group, so that a test can kill the whole run.
      const env = { ...process.env, TMPDIR: at('ignored') };
      const child = spawn(at('.ci/full'), words, { env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
      const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'exit')]);
      return { status, ran: readFileSync(at('ignored/runs'), 'utf8').trim(), output };
    },
  };
}

test('a killed run resumes without a file that has passed, and its table counts all tests', async () => {
  const { full, mend } = repositoryWith(`if (isBroken) process.kill(0, 'SIGKILL');`);
  expect(await full()).toMatchObject({ status: null, ran: 'a b' });
  mend();
  const output = expect.stringContaining('3 passed, 0 failed, 0 skipped');
  expect(await full('--resume')).toMatchObject({ status: 0, ran: 'b', output });
  expect(await full('--resume')).toMatchObject({ status: 0, ran: '', output });
  expect(await full()).toMatchObject({ status: 0, ran: 'a b', output });
});

test('--status passes once every lane is green on this tree, and names a file that has needed a repeat', async () => {
  const { full, mend, change } = repositoryWith(`if (isBroken) throw new Error('broken');`);
  const lanes = (one: string, two: string) =>
    expect.stringMatching(new RegExp(`^one +${one}\\ntwo +${two}$`.replaceAll('…', ' +[\\d.]+ +'), 'm'));
  const [green, notGreen] = ['1 of 1…green', '0 of 1…not green'];
  expect(await full('one')).toMatchObject({ status: 0, output: lanes(green, notGreen) });
  expect(await full('two')).toMatchObject({ status: 1 });
  expect(await full('--status')).toMatchObject({ status: 1, ran: '', output: lanes(green, notGreen) });
  mend();
  await full('--resume', 'two');
  const repeated = expect.stringMatching(/on a repeat\ntest\/two\/b.test.ts: .*\n\n/);
  expect(await full('--status')).toMatchObject({ status: 0, ran: '', output: repeated });
  change();
  expect(await full('--status')).toMatchObject({ status: 1, output: lanes(notGreen, notGreen) });
});

test('after a change every file runs again, and the file that has failed comes first', async () => {
  const { full, mend, change } = repositoryWith(`if (isBroken) throw new Error('broken');`);
  const output = expect.stringMatching(/^one +2 +0 +\d+ s\ntwo +1 +1 +\d+ s\nall +3 +1 /m);
  expect(await full()).toMatchObject({ status: 1, ran: 'a b', output });
  mend();
  change();
  expect(await full('--resume')).toMatchObject({ status: 0, ran: 'b a' });
});

test.each([
  ['is skipped', 'context.skip();'],
  ['ends its worker', `process.kill(process.pid, 'SIGKILL');`],
])('a file whose test %s has not passed', async (_, body) => {
  const { full } = repositoryWith(body);
  expect(await full()).toMatchObject({ status: 1, ran: 'a b' });
  expect(await full('--resume')).toMatchObject({ status: 1, ran: 'b' });
});

test.each([
  ['an error', `throw new Error('lost')`],
  ['a rejection', `Promise.reject(new Error('lost'))`],
  ['a rejection with a text', `Promise.reject('lost')`],
])('%s that one file leaves uncaught in the next one fails the resumed run too', async (_, failure) => {
  const { full } = repositoryWith(
    'globalThis.wakeA?.(); await new Promise((go) => setTimeout(go, 50));',
    `globalThis.wakeA = () => setImmediate(() => { ${failure}; });`,
  );
  expect(await full()).toMatchObject({ status: 1, ran: 'a b' });
  expect(await full('--resume')).toMatchObject({ status: 1, ran: 'a b' });
});

test('an earlier pass does not count once the file has ended its worker', async () => {
  const { full, mend } = repositoryWith(`if (!isBroken) process.kill(process.pid, 'SIGKILL');`);
  expect(await full()).toMatchObject({ status: 0 });
  mend();
  expect(await full()).toMatchObject({ status: 1 });
  expect(await full('--resume')).toMatchObject({ status: 1, ran: 'b' });
});

test('a lane without a known fault fails under --known', async () => {
  const { full } = repositoryWith('');
  expect(await full('--known')).toMatchObject({
    status: 1,
    output: expect.stringContaining('the lane two: no test ran'),
  });
});

test('a file that has passed under --known has not passed as a whole', async () => {
  const { full } = repositoryWith('');
  const output = expect.stringContaining('1 passed, 0 failed, 0 skipped');
  expect(await full('--known', 'one')).toMatchObject({ status: 0, ran: 'a', output });
  expect(await full('--resume', '--known', 'one')).toMatchObject({ status: 0, ran: '', output });
  expect(await full('--resume', 'one')).toMatchObject({ status: 0, ran: 'a' });
});

test('a file that has passed in one third of the rotation runs again in another', async () => {
  const { full } = repositoryWith('');
  expect(await full('--third=1', 'one')).toMatchObject({ ran: 'a', output: expect.stringContaining('--third=1') });
  expect(await full('--resume', '--third=2', 'one')).toMatchObject({ status: 0, ran: 'a' });
});
