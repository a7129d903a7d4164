/** A whole sink as a module or a function: what a kill takes, and how its exceptions are shown. */
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { referenceSink } from '../../../conformance/sink/builtin.ts';
import { type CreateSink, failureMessage, runConformance } from '../../../index.ts';
import { COMMAND } from '../../command.ts';
import { harmOf, pattern } from '../../sentences.ts';
import { inFolder } from '../hooks/run.ts';

const BUILTIN = JSON.stringify(join(dirname(COMMAND[0]), '../conformance/builtin.js'));

const tested = (body: string, atTheTop = '') =>
  inFolder((folder) => {
    const file = join(folder, 'sink.mjs');
    const top = `import { referenceSink } from ${BUILTIN}; const create = referenceSink(), variable = new Map();`;
    writeFileSync(file, `${top}${atTheTop}\nexport async function createSink(host) { ${body} }`);
    return runConformance('sink', `module:${file}`, { cases: ['alone-after-a-day'] });
  });

test.concurrent('a journal in a variable is lost', async () => {
  expect((await tested('return create({ ...host, disk: variable });')).exitCode).toBe(1);
});

test.concurrent('host.disk survives, also with values that are no JSON', async () => {
  const { ok, text } = await tested(`
    if (host.disk.size > 0 && host.disk.get('own').get(1n).getTime() !== 5) throw new Error('changed');
    host.disk.set('own', new Map([[1n, new Date(5)]]));
    return create(host);`);
  expect([ok, text]).toEqual([true, expect.not.stringContaining('survives a kill')]);
});

test.concurrent('an instance of a class on host.disk keeps its methods, and the pass says what that costs', async () => {
  const { ok, text } = await tested(`
    if (host.disk.size > 0) host.disk.get('own').use();
    host.disk.set('own', new (class { use() {} })());
    return create(host);`);
  expect([ok, text]).toEqual([true, expect.stringContaining('survives a kill')]);
});

test.concurrent('a module that takes a lock when it is loaded still passes, and the pass says what that costs', async () => {
  const lock = `import { mkdirSync } from 'node:fs'; mkdirSync(new URL('lock', import.meta.url));`;
  const { ok, text } = await tested('return create(host);', lock);
  expect([ok, text]).toEqual([true, expect.stringMatching(/survives a kill.*EEXIST/s)]);
});

test.concurrent('an exception in its own process has its line', async () => {
  const { result } = await tested("throw new Error('no URL');");
  expect(failureMessage(result)).toMatch(/threw "no URL" at \S*sink\.mjs:2:/);
});

test.each(['clock.advance', 'sink.prepare'])(
  'an exception in %s is the headline, and a test repeats it',
  async (broken) => {
    const createLedger: CreateSink = async (host) => {
      const sink = await referenceSink()(host);
      return {
        handle: (method, params) =>
          method === broken ? Promise.reject(new Error('no such table')) : sink.handle(method, params),
      };
    };
    const { text } = await runConformance('sink', createLedger, { cases: ['timer-log-empty'] });
    const exception = /"no such table" at test\/conformance\/sink\/module\.slow\.test\.ts:\S+/;
    expect(text).toMatch(pattern`FAIL  ${harmOf('sink/throws', { method: broken, exception })}`);
    expect(text).toContain("describeConformance('sink', createLedger, { describe, it, cases: ['timer-log-empty'] });");
  },
);
