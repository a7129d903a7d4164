/** What we ship passes with `--power-loss`. The soak cuts the power of the coordinator and the log server too. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { CRASH_CASES } from '../../../../../conformance/sink/cases/crashes.ts';
import { program, SIDECAR } from '../../../../../extras/production/test/sidecar/sidecars.ts';
import { searchOptions } from '../../../../../test/conformance/harness/power/right-programs.ts';
import { inRepository, user } from '../../../../../test/conformance/harness/power/user.ts';
import { freePort } from '../../../../../test/free-port.ts';
import { sampleOf, sizeOf } from '../../../../../test/search.ts';

const starter = (name: string): string => inRepository(`starters/${name}`);
const WAS_CUT = /of a power cut \([1-9]\d* w(as|ere) made/;
const WAS_CUT_AT_SYNCS = /of a power cut \(\d+ w(as|ere) made, [1-9]\d* at a sync/;

/** For each role, the case that `.ci/full` runs before its schedules. */
const CASE_OF_ROLE: Readonly<Record<string, string>> = {
  sink: 'crash-keeps-the-promise',
  coordinator: 'composite-closes',
  saga: 'killed-after-the-effect',
  delegator: 'killed-in-the-cancel',
};

/** The suite of logs has no schedules. */
function optionsFor(role: string): readonly string[] {
  const named = CASE_OF_ROLE[role];
  if (named === undefined)
    return ['--power-loss', ...sizeOf({ sample: ['--case', 'power-cut-at-each-sync'], whole: [] })];
  return ['--power-loss', '--verbose', '--jobs', '2', ...searchOptions([named], 48)];
}

/** Each case starts it anew, and tsx would take a second for that. */
function bundled(name: string, folder: string): string {
  const options = ['--format=esm', '--log-level=error', `--outfile=${folder}/starter.mjs`];
  execFileSync(inRepository('node_modules/.bin/esbuild'), [starter(name), ...options]);
  return 'node starter.mjs';
}

test.each(['sink.py', 'sink.ts', 'coordinator.py', 'coordinator.ts', 'saga.py', 'saga.ts', 'log.py'])(
  'the starter %s',
  (name) => {
    const { run, path } = user();
    const [role = '', extension] = name.split('.');
    const command = extension === 'py' ? `python3 ${starter(name)}` : bundled(name, path);
    const { code, text } = run('test', role, `stdio:${command}`, ...optionsFor(role));
    expect([code, text], text).toEqual([0, expect.stringMatching(WAS_CUT_AT_SYNCS)]);
  },
);

test('the reference delegator', () => {
  const { code, text } = user().run('test', 'delegator', 'builtin:reference', ...optionsFor('delegator'));
  expect([code, text], text).toEqual([0, expect.stringMatching(WAS_CUT_AT_SYNCS)]);
});

test('the sidecar, behind HTTP and with its journal in the data folder', async () => {
  const port = await freePort();
  const start = `echo $$ > pid; exec ${SIDECAR} module:${program('world-hooks.mjs')} --sink-id bank --port ${port} --under-test sink`;
  const commands = ['--yes-sandbox', '--start-cmd', start, '--kill-cmd', 'kill -9 $(cat pid)'];
  const cases = sampleOf(CRASH_CASES, 8).flatMap(({ id }) => ['--case', id]);
  const { code, text } = user().run('test', 'sink', `http://127.0.0.1:${port}/`, ...commands, ...cases, '--power-loss');
  expect([code, text], text).toEqual([0, expect.stringMatching(WAS_CUT)]);
});
