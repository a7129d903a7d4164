/** Drafts of a first-time author on which `compare` once gave a wrong answer, a vacuous one, or none. */
import { describe, expect, test } from 'vitest';
import { always, outputs, sometimes } from '../../../../index.ts';
import type { DraftDefinition } from '../../../../model/composite/draft-definition.ts';
import type { ClaimAnswer } from '../../../../properties/results/result.ts';
import { proverInputUnderFaults } from '../../../../runs/authors/comparison/composite-options.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { attemptingProofs } from '../../../../sims/prover/attempt.ts';
import { everyFaultOf } from '../../../../sims/systems/composite/proved/faults.ts';
import { provableOwnProperties } from '../../../../sims/systems/open-composite/on-tables/proved.ts';
import { type AnyStates, edited, isIn } from '../../../drafts/edited.ts';
import { KNOWN } from '../../../known.ts';
import { comparedClaims, failsComparison } from './answers.ts';

const { observe, reply, send, sendTo, tell } = outputs;

async function answerOn(draft: DraftDefinition, isAsked: (answer: ClaimAnswer) => boolean) {
  return (await comparedClaims(draft, isAsked)).claims?.find(isAsked);
}

/** The operator plays a client that cancels, and is told "cancelled" on these responses of the log. */
const cancelling = (...responses: readonly string[]): DraftDefinition =>
  edited(
    {
      operator(states) {
        states.CANCELLED = {};
        for (const response of responses) states.WRITING.on[response] = 'CANCELLED';
      },
    },
    {
      properties: {
        cancelled: always<AnyStates>(
          ({ operator, child }) => !(isIn(operator, 'CANCELLED') && isIn(child, 'EFFECTUATED')),
        ),
        possible: sometimes<AnyStates>(({ operator }) => isIn(operator, 'CANCELLED')),
      },
    },
  );

describe('an own property is a claim', KNOWN, () => {
  const isCancelled = ({ property }: ClaimAnswer): boolean => property === 'cancelled';

  test('it is broken, with a run, if that needs an operator and a lost reply', async () => {
    const answer = await answerOn(cancelling('CAS.refused.ABORT', 'CAS.unknown'), isCancelled);
    expect(answer).toMatchObject({ verdict: 'broken', isOwn: true, required: true, inBaseline: false });
    expect(answer?.run?.schedule.map(({ text }) => text)).toContain('operator writes ABORT: no reply');
  });

  test('an always is proved under all faults, and a sometimes is reached', async () => {
    expect((await comparedClaims(cancelling('CAS.refused.ABORT'), isCancelled)).claims?.slice(0, 2)).toMatchObject([
      { property: 'possible', verdict: 'passed', detail: 'a run reaches it' },
      {
        property: 'cancelled',
        verdict: 'proved',
        detail: 'for any number of children, under all faults, with one coordinator',
      },
    ]);
  });

  test('a false one is broken, although it holds of two children', async () => {
    const few = always<AnyStates>(({ child }) => child.filter((it: AnyStates) => it.matches('EFFECTUATED')).length < 3);
    const answer = await answerOn(edited({}, { properties: { few } }), ({ isOwn }) => isOwn === true);
    expect(answer).toMatchObject({ property: 'few', verdict: 'broken' });
  });

  test.each([
    ['undecided', 'needs five children', ({ child }: AnyStates) => child.length === 5],
    ['broken', 'never holds', ({ child, log }: AnyStates) => isIn(log, 'ABORT') && isIn(child, 'EFFECTUATED')],
  ])('a sometimes is %s if it %s', async (verdict, _name, holds) => {
    const draft = edited({}, { properties: { possible: sometimes<AnyStates>(holds) } });
    expect(await answerOn(draft, ({ isOwn }) => isOwn === true)).toMatchObject({ verdict });
  });

  test('an always is not proved if it is false only while the operator waits for the log', async () => {
    const rare = always<AnyStates>(
      ({ operator, child, head }) =>
        !(
          isIn(operator, 'WRITING') &&
          isIn(child, 'PREPARED.HOLD') &&
          isIn(child, 'EFFECTUATED') &&
          isIn(head, 'DOWN')
        ),
    );
    const draft = draftFrom('rare.ts', edited({}, { properties: { rare } }));
    const { settings } = provableOwnProperties(draft, proverInputUnderFaults(draft, everyFaultOf(draft).slice(0, 1)));
    expect([...runToCompletion(attemptingProofs(settings, ['rare'], 1_000_000)).unproved.keys()]).toEqual(['rare']);
  });
});

test('the line on repairs has the fault that the change handles', KNOWN, async () => {
  const { repairs } = await comparedClaims(
    edited({ head: ({ COMMITTED }) => (COMMITTED.on['HANDLE.revoked'] = { actions: tell('DRIVE.ABORT') }) }),
  );
  expect(repairs).toMatchObject({ verdict: 'broken', needs: { repair: 'decision_trust=reread' } });
});

test('a replica that answers "empty" breaks no closure, since that fault ends too', KNOWN, async () => {
  const stale = edited({
    log({ COMMIT, ABORT }) {
      for (const state of [COMMIT, ABORT]) state.on['READ.replica'] = { actions: outputs.answer('READ.EMPTY') };
    },
  });
  expect(await answerOn(stale, ({ property }) => property === 'T2')).toMatchObject({ verdict: 'proved' });
});

test('a release on a message from the leg is no release on a timeout', KNOWN, async () => {
  const told = edited({
    leg: ({ VOTED }) => (VOTED.on.MAY_I = { actions: send({ type: 'GO' }) }),
    child({ PREPARED }) {
      PREPARED.states.waiting.on.REVOKED = { actions: send({ type: 'MAY_I' }) };
      PREPARED.on.GO = '#child.RELEASE_DUE';
    },
  });
  const answer = await answerOn(told, ({ property }) => property === 'NO-TIMEOUT-RELEASE');
  expect(answer).toMatchObject({ verdict: 'proved' });
});

test('a dishonest coordinator breaks Theorem 1 if a child believes a peer that has refused', KNOWN, async () => {
  const askingPeers = edited({
    child({ NEVER_PREPARED, PREPARED, REJECTED }) {
      const never = reply({ type: 'NEVER' });
      const refuse = observe({ type: 'rejected', code: 'ACT_REFUSED', handleUsable: false });
      PREPARED.states.HOLD.entry.push(sendTo('child', { type: 'HAVE_YOU_VOTED' }));
      PREPARED.states.HOLD.on.NEVER = '#child.RELEASE_DUE';
      NEVER_PREPARED.on.HAVE_YOU_VOTED = { target: 'REJECTED', actions: [refuse, never] };
      REJECTED.on.HAVE_YOU_VOTED = { actions: never };
    },
  });
  const answer = await answerOn(askingPeers, ({ coordinator }) => coordinator === 'dishonest');
  expect(answer && failsComparison(answer)).toBe(true);
});

test('a false receipt that the seeded runs have seen is the first answer', async () => {
  const { claims } = await comparedClaims(
    edited({ head: ({ ABORTING }) => ABORTING.entry.push(observe({ type: 'receipt', state: 'EFFECTUATED' })) }),
    () => true,
  );
  expect(claims?.[0]).toMatchObject({ property: 'RCPT', verdict: 'broken', required: true, isRunShown: true });
  expect(claims?.filter(({ property }) => property === 'RCPT')).toHaveLength(1);
});
