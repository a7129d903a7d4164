/** A change cannot excuse itself: what a machine reports of the outside counts only if the engine has caused it. */
import { defineDraft, outputs, prove, simulate, verify } from 'composite-finality';
import { taskModel } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { EVERY_KIND_OF_STEP } from '../../../extras/sagas/library/settings.ts';
import { SAGA_FAMILY } from '../../../extras/sagas/model/draft.ts';
import { NO_SAGA_FAULTS } from '../../../extras/sagas/system/bounds.ts';
import type { GateDraftDefinition, SagaDraftDefinition } from '../../../model/family/definition.ts';
import { searchDraft } from '../../../runs/authors/search/search.ts';
import { checkWithoutThrowing } from '../../../runs/fast-check/details.ts';
import { familyDraftFrom } from '../../../runs/inputs/drafts/family-draft.ts';
import timerWritesOff from '../../../test/drafts/author/timer-writes-off.ts';

const { observe, send, start, tell } = outputs;
const TASK = 'examples/a2a/hotel.task.json';
const COMPOSITE = 'examples/invoice-strict.composite.json';
const violated = ({ result }: { result: { failures: readonly { property: string }[] } }) =>
  result.failures.map(({ property }) => property);
const BOTH_CLAIMS = expect.arrayContaining(['GATE-RELEASE', 'GATE-TIMEOUT']);

describe("a timer that takes the transition of a person's write-off", () => {
  const draft = timerWritesOff;
  test('fails in sim', async () =>
    expect(violated(await simulate(TASK, { draft, runs: 2_000, workers: 1 }))).toEqual(BOTH_CLAIMS));
  test('fails in verify', async () => expect(violated(await verify(TASK, { draft }))).toEqual(BOTH_CLAIMS));
  test('fails in prove', async () => expect(violated(await prove({ document: TASK, draft }))).toEqual(BOTH_CLAIMS));
  test('fails under fault plans', async () => {
    const { plans, run } = taskModel(TASK, { draft });
    const property = fc.property(plans, (plan) => run(plan).assertHolds('GATE-TIMEOUT'));
    expect(String((await checkWithoutThrowing(property, { numRuns: 500 })).errorInstance)).toContain(
      'GATE-TIMEOUT is violated',
    );
  });
});

describe('a delegator', () => {
  const violatedWith = async (machines: NonNullable<GateDraftDefinition['machines']>) =>
    violated(await verify(TASK, { draft: defineDraft({ extends: 'gate-reference', machines }), closure: false }));
  const whenUnconfirmed = (event: string, target: string, ...actions: ReturnType<typeof observe>[]) =>
    violatedWith({
      delegator: ({ redraw }) =>
        redraw(({ obligation }) => {
          obligation.states.open.states.compensation_unconfirmed.on[event] = {
            target: `#record.obligation.${target}`,
            actions,
          };
        }),
    });
  const evidence = observe({
    type: 'evidence.received',
    evidence: 'acknowledgement',
    says: 'reversed',
    accepted: true,
  });

  test('cannot write off on the timer of a retry', async () =>
    expect(await whenUnconfirmed('TIMER.retry', 'written_off')).toEqual(BOTH_CLAIMS));

  test('cannot make up evidence, or a reversal by the other side', async () =>
    expect(
      await whenUnconfirmed('TIMER.retry', 'discharged', observe({ type: 'effect.reversed', count: 9 }), evidence),
    ).toEqual(expect.arrayContaining(['GATE-RELEASE', 'GATE-TIMEOUT', 'GATE-LEAK'])));

  test('whose archive job writes off breaks the rule, and no timer is blamed', async () => {
    const found = await whenUnconfirmed('ARCHIVE', 'written_off', observe({ type: 'writeoff.decided' }));
    expect(found).toContain('GATE-RELEASE');
    expect(found).not.toContain('GATE-TIMEOUT');
  });

  test('need not report what a person has really decided', async () =>
    expect(await whenUnconfirmed('WRITE_OFF.unasked', 'written_off')).toEqual([]));

  test("cannot be sent a person's decision by the organization", () =>
    expect(
      violatedWith({
        organization: ({ redraw }) => redraw(({ canceled }) => void canceled.entry.push(send({ type: 'WRITE_OFF' }))),
      }),
    ).rejects.toThrow('it sends "WRITE_OFF", which stands for something that happens outside the machines'));
});

describe.each([
  ['specialised', {}],
  ['generic', { roles: { bystander: { machine: createMachine({}) } } }],
])('on the %s engine, a child that releases on its timer', (_, more) => {
  test.each([
    { type: 'log.answered', operation: 'read', outcome: 'value', value: 'ABORT' },
    { type: 'certificate.accepted', value: 'ABORT' },
    { type: 'moved', event: 'RELEASE', state: 'waiting', tags: [] as string[] },
    { type: 'stopped' },
  ] as const)('is not excused by its own $type', async (excuse) => {
    const draft = defineDraft({
      extends: 'reference',
      ...more,
      machines: {
        child: ({ redraw }) =>
          redraw(({ PREPARED }) => {
            PREPARED.states.waiting.on['TIMER.reservation'] = {
              target: '#child.RELEASE_DUE',
              actions: observe(excuse),
            };
          }),
      },
    });
    const found = await verify(COMPOSITE, { draft, children: 2, allow: 'none', runs: 0, closure: false });
    expect(violated(found)).toEqual(expect.arrayContaining(['NO-TIMEOUT-RELEASE', 'NoSplit']));
  });
});

describe('an orchestrator', () => {
  const plan = { ...EVERY_KIND_OF_STEP, steps: EVERY_KIND_OF_STEP.steps.slice(-1) };
  const draftWith = (machines: SagaDraftDefinition['machines']) =>
    familyDraftFrom(SAGA_FAMILY, 'mine.ts', [plan], { extends: 'saga-reference', machines });

  test("cannot accept an effect on a timer, in its owner's place", () => {
    const draft = draftWith({
      journal: ({ redraw }) =>
        redraw(({ irreversible }) => {
          irreversible.entry.push(start('grace'));
          irreversible.on['TIMER.grace'] = '#step.accepted';
        }),
    });
    const bounds = { ...NO_SAGA_FAULTS, cancellations: 1 };
    const { violations } = searchDraft(draft, { judgedBy: 'steps', plan, bounds }, { mostStates: 20_000 });
    expect(violations.map(({ property }) => property)).toContain('SAGA-LEAK');
  });

  test("cannot give the owner's order", () =>
    expect(() =>
      draftWith({
        orchestrator: ({ redraw }) => redraw(({ handed_over }) => void handed_over.entry.push(tell('ACCEPT'))),
      }),
    ).toThrow('it sends "ACCEPT"'));
});
