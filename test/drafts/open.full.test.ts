/** Drafts that need the open engine, with the commands that an author uses on them. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { always, defineDraft, messages, outputs, replay, simulate, verify } from '../../index.ts';
import type { ComparisonResult } from '../../properties/results/result.ts';
import { draftFromValue } from '../../runs/inputs/drafts/draft-file.ts';
import { STRICT_EXAMPLE_PATH } from '../../runs/inputs/examples.ts';
import { COMMAND } from '../command.ts';

const cwd = mkdtempSync(join(tmpdir(), 'finality-open-draft-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const finality = (...args: readonly string[]) =>
  spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
const example = (name: string) => fileURLToPath(new URL(`../../examples/drafts/${name}.ts`, import.meta.url));

describe("a property of one's own that the reference does not keep", () => {
  const draft = defineDraft({
    extends: 'reference',
    properties: { steady: always(({ child }) => !child.some((each) => each.matches('RELEASED'))) },
  });

  test('is found by verify beside the properties of the tuned engine, and is replayed', async () => {
    const { result, failures } = await verify(STRICT_EXAMPLE_PATH, { draft, children: 2, allow: 'none', runs: 400 });
    const verdicts = Object.fromEntries(result.properties.map(({ property, verdict }) => [property, verdict]));
    expect(verdicts).toMatchObject({ steady: 'violated', T1: 'held', TB: 'held' });
    expect((await replay(failures[0] as object, { draft })).result.verdict).toBe('STILL FAILS');
  });

  test('is found by sim, and is replayed', async () => {
    const { failures, text } = await simulate(STRICT_EXAMPLE_PATH, { draft, runs: 60 });
    expect(text).not.toContain('the same schedule is safe');
    expect(failures.map(({ property }) => property)).toEqual(['steady']);
    expect((await replay(failures[0] as object, { draft })).result.verdict).toBe('STILL FAILS');
  });
});

describe('a draft whose children talk to each other', () => {
  const file = example('ask-the-peers-releases');

  test('is compared with the reference', () => {
    const { status, stdout } = finality('compare', 'reference', file, '--max-states', '1500', '--json');
    expect(status).toBe(1);
    const { schedules } = JSON.parse(stdout) as ComparisonResult;
    expect(schedules.find(({ property }) => property === 'I4')).toMatchObject({ falls: 1, parting: {} });
  });

  test('is refused by a command that has only the tuned engines', () => {
    const { status, stderr } = finality('export', 'promela', '--draft', file);
    expect([status, stderr]).toEqual([65, expect.stringContaining('it runs on the generic engine')]);
  });
});

test.each<[string, string[]]>([
  ['quorum-log', ['head', 'leg', 'child', 'operator', 'acceptor', 'logClient']],
  ['read-only-vote', ['head', 'leg', 'child', 'lastChild', 'log', 'operator']],
])('draft show draws every machine of %s', (name, machines) => {
  const { charts, definitions } = JSON.parse(finality('draft', 'show', example(name), '--json').stdout);
  expect([Object.keys(charts), Object.keys(definitions)]).toEqual([machines, machines]);
});

describe('a name that nothing would play is refused in a draft with roles', () => {
  const { send } = messages<Record<string, { type: string }>>();
  const auditor = (to: string, type: string) => ({
    machine: createMachine({ on: { POSTED: { actions: send(to, type) } } }),
  });
  const telling = (to: string, type: string, heard = 'NOTED') =>
    defineDraft({
      extends: 'reference',
      machines: {
        child: ({ redraw }) =>
          redraw(({ EFFECTUATED }) => {
            EFFECTUATED.entry.push(outputs.sendTo(to, { type }));
            EFFECTUATED.on[heard] = {};
          }),
      },
    });
  const right = { ...telling('auditor', 'POSTED'), roles: { auditor: auditor('child', 'NOTED') } };

  test('but not the right ones', () => expect(draftFromValue('./draft.ts', right).ok).toBe(true));

  test.each<[string, object, RegExp]>([
    ['a role', telling('auditr', 'POSTED'), /"auditor"/],
    ['a message to a role', telling('auditor', 'POSTD'), /"POSTED"/],
    ['a handler of a child', telling('auditor', 'POSTED', 'NOTD'), /"NOTD"/],
    ['a receiver of a role', { roles: { auditor: auditor('chld', 'NOTED') } }, /"child"/],
    ['a role that crashes', { faults: { crash: { audtor: 1 } } }, /"auditor"/],
    ['a role that is called', { network: { calls: ['audtor'] } }, /"auditor"/],
    ['a role with the name of a machine', { roles: { ...right.roles, log: right.roles.auditor } }, /logClient/],
    ['a property of the composite', { properties: { T1: always(() => true) } }, /has a property T1 already/],
  ])('%s', (_, change, message) => {
    const draft = draftFromValue('./draft.ts', { ...right, ...change });
    expect(draft.ok ? 'it is read' : draft.problems.map(({ reason, remedy }) => `${reason}; ${remedy}`).join()).toMatch(
      message,
    );
  });

  test('a state that a property asks for', async () => {
    const draft = defineDraft({
      extends: 'reference',
      properties: { p: always(({ child }) => !child[0]?.matches('RELEASD')) },
    });
    await expect(simulate(STRICT_EXAMPLE_PATH, { draft, runs: 1 })).rejects.toThrow(/"RELEASED"/);
  });
});
