/** Drafts that do not say what their author meant. None of them passes without a word about that very mistake. */
import { expect, test } from 'vitest';
import { branchesOf, defineDraft, outputs, prove, verify } from '../../../index.ts';
import { draftFrom } from '../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';
import { proofOf } from '../../../runs/library/prove.ts';
import { KNOWN } from '../../known.ts';
import { withNotices } from '../../notices.ts';

const draftIn = async (name: string) =>
  (await import(`../../corpus/wrong-models/timers-and-hidden-state/drafts/${name}.mjs`)).default;
const read = (draft: object) => withNotices(async () => draftFrom('draft.ts', draft));
const SMALL = { children: 1, allow: 'none', closure: false, runs: 200 } as const;

test.each([
  [
    '01-late-answer-to-the-first-write',
    /"TIMER.write" in COMMITTING it accesses the log while an earlier access has no response/,
  ],
  ['03-operator-warns-and-retracts', /message "WARNING" arrives at once and exactly once/],
  ['04-two-requests-of-one-operator', /message "PLEASE_RELEASE" arrives at once and exactly once/],
])('wrong-models/timers-and-hidden-state/drafts/%s gets a warning', KNOWN, async (name, warning) => {
  expect((await read(await draftIn(name))).notices).toContainEqual(expect.stringMatching(warning));
});

test.each([
  ['05-store-down-at-a-retry', 'retry'],
  ['06-second-thoughts-at-a-retry', 'retry'],
  ['07-unreachable-log-counts-as-a-vote', 'reason'],
  ['16-any-vote-is-a-vote', 'vote'],
])(
  'wrong-models/timers-and-hidden-state/drafts/%s has a guard on "%s", which is not checked',
  KNOWN,
  async (name, field) => {
    const { value } = await read(await draftIn(name));
    expect(value.written?.unchecked).toEqual([
      expect.stringContaining(`depends on "${field}", which the harness leaves out`),
    ]);
  },
);

const legWith = (guard: (given: { event: { reason?: string } }) => boolean) =>
  defineDraft({
    extends: 'reference',
    machines: {
      leg: ({ redraw }) =>
        redraw((states) => {
          states.LEFT_OUT = { tags: ['voted'] };
          states.ASKED.on.PREPARE_FAILED = { guard: guard as never, target: 'LEFT_OUT' };
        }),
    },
  });

test('a guard on a dropped field makes prove and verify inconclusive', async () => {
  const draft = legWith(({ event }) => event.reason === 'LOG_UNREACHABLE');
  const proved = await prove({ draft, allow: 'none', logAccess: 'atomic', runs: 0 });
  expect([proved.exitCode, proved.text]).toEqual([
    2,
    expect.stringMatching(/NOT JUDGED +every handler can be triggered/),
  ]);
  const { exitCode, result } = await verify(STRICT_EXAMPLE_PATH, { draft, ...SMALL });
  expect([exitCode, result.unchecked]).toEqual([2, proved.result.unchecked]);
});

test('so does a guard that holds only because the field is dropped', async () => {
  const { value } = await read(legWith(({ event }) => event.reason !== 'LOG_UNREACHABLE'));
  expect(value.written?.unchecked).toEqual([expect.stringContaining('depends on "reason"')]);
});

test('a guard on `retry` alone is checked', async () => {
  const draft = defineDraft({
    extends: 'reference',
    machines: {
      child: ({ redraw }) =>
        redraw(({ PREPARED }) => {
          branchesOf(PREPARED, 'PREPARE').unshift({
            guard: ({ event }) => 'retry' in event,
            target: '#child.RELEASE_DUE',
            actions: [],
          });
        }),
    },
  });
  expect((await read(draft)).value.written?.unchecked).toBeUndefined();
});

test('a handler of a timer that never runs in its state is not checked, unless the file says that this is meant', async () => {
  const draft = defineDraft({
    extends: 'reference',
    machines: {
      child: ({ redraw }) =>
        redraw(({ PREPARED }) => {
          PREPARED.on['TIMER.post'] = '#child.RELEASE_DUE';
        }),
    },
  });
  expect((await read(draft)).value.written?.unchecked).toEqual([
    expect.stringContaining('handles "TIMER.post" in PREPARED, where that timer never runs'),
  ]);
  const marked = await read({ ...draft, unreachable: { child: ['TIMER.post'] } });
  expect([marked.value.written?.unchecked, marked.notices]).toEqual([undefined, []]);
  await expect(read({ ...draft, unreachable: { child: ['TIMER.psot'] } })).rejects.toThrow(
    /"TIMER.psot".*"TIMER.post"/s,
  );
});

test('verify and prove name the fault that would reach a change', async () => {
  const draft = defineDraft({
    extends: 'reference',
    machines: {
      log: ({ redraw }) =>
        redraw(({ ABORT }) => {
          ABORT.on.CRASH = { actions: outputs.observe({ type: 'log.effective', value: 'ABORT' }) };
        }),
    },
  });
  const hint = expect.stringContaining('log in ABORT on CRASH: add log-restart to --allow');
  expect((await verify(STRICT_EXAMPLE_PATH, { draft, ...SMALL })).result.warnings).toContainEqual(hint);
  expect((await prove({ draft, allow: 'none', logAccess: 'atomic', runs: 0 })).result.remarks).toMatchObject([
    { text: hint },
  ]);
});

test('a change of the log that only seeded runs reach is a step of the counterexample, and is not called idle', async () => {
  const draft = defineDraft({
    extends: 'reference',
    machines: {
      log: ({ redraw }) =>
        redraw((states) => {
          states.COMPACTED = { on: { ...states.ABORT.on } };
          states.ABORT.on.COLLECT = 'COMPACTED';
          states.COMMIT.on.COLLECT = 'COMPACTED';
        }),
    },
  });
  const { value, notices } = await withNotices(() =>
    verify(STRICT_EXAMPLE_PATH, { draft, ...SMALL, children: 2, runs: 1_000 }),
  );
  expect([value.exitCode, value.text]).toEqual([
    1,
    expect.stringMatching(/\d+ +log takes COLLECT, and is now COMPACTED/),
  ]);
  expect(notices.join('\n')).not.toContain('had no effect');
});

test('a wrong word in --allow is refused before the draft is read', async () => {
  const options = { draft: './absent.ts', allow: 'child-crahs' };
  await expect(prove(options)).rejects.toThrow('there is no "child-crahs"');
  await expect(verify(STRICT_EXAMPLE_PATH, options)).rejects.toThrow('there is no "child-crahs"');
});

test('--max-states bounds the search for closure too', async () => {
  const { result } = await verify(STRICT_EXAMPLE_PATH, { children: 2, maxStates: 50, runs: 0 });
  expect([result.closure, result.properties.find(({ property }) => property === 'T2')?.verdict]).toEqual([
    null,
    'not judged',
  ]);
});

test('closure is proved if the log checks the votes', async () => {
  const { properties } = await proofOf(['T2'], { draft: 'reference+commit_guard=log_checks_votes', allow: 'loss' });
  expect(properties).toMatchObject([{ property: 'T2', verdict: 'proved' }]);
});
