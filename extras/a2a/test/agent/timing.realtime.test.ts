/** The probe stalls just when the moment of a case has come, so the harness acts when the agent has moved on. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { PROGRAMS, targetOf } from '../../../../test/conformance/programs.ts';

const [EFFECT, REVERSAL] = ['"standing":true', '"standing":false'];

async function stalledAt(text: string, times: 'once' | 'always', name: string, id: string) {
  const folder = mkdtempSync(join(tmpdir(), 'finality-timing-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const program = PROGRAMS.find((each) => each.batch === 'agent/task-ledgers' && each.name === name);
  const [target, needed] = await targetOf(program ?? expect.unreachable(name), join(folder, 'world'));
  const stall = [process.execPath, join(import.meta.dirname, 'stalling-probe.mjs'), text];
  const words = times === 'once' ? [...stall, join(folder, 'stalled')] : stall;
  const probe = `${needed.probe} | ${words.map((word) => `'${word}'`).join(' ')}`;
  const { exitCode, result } = await runConformance('agent', target, { ...needed, probe, cases: [id] });
  return { exitCode, ...result.cases.find((each) => each.id === id) };
}

test('a kill that came after the last reversal is repeated, and then catches the fault', async () => {
  const played = await stalledAt(REVERSAL, 'once', 'reversal-resent', 'killed-in-the-second-reversal');
  expect(played).toMatchObject({ exitCode: 1, failed: [{ clause: 'GATE-29' }] });
});

test('a right agent passes once a cancel has come in time', async () => {
  const played = await stalledAt(EFFECT, 'once', 'plain', 'canceled-in-a-pause');
  expect(played).toMatchObject({ exitCode: 0, verdict: { verdict: 'passed' } });
});

test.each([
  ['killed-in-the-reversal', REVERSAL, 'the kill came late'],
  ['killed-at-work', EFFECT, 'the kill came late'],
  ['statement', EFFECT, 'the cancel came late'],
])('%s is not judged if it misses its moment in every try', async (id, text, why) => {
  const played = await stalledAt(text, 'always', 'plain', id);
  expect(played).toMatchObject({ exitCode: 2, verdict: { fault: 'limit', why: expect.stringContaining(why) } });
});
