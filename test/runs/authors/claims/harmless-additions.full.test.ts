/** An addition that changes no behaviour may move a draft to another engine. It must not hide a violation, or lose a proof in silence. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { outputs } from '../../../../index.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { MUTATIONS } from '../../../../model/composite/mutations.ts';
import { type ClaimAnswer, isKept } from '../../../../properties/results/result.ts';
import { answerClaims } from '../../../../runs/authors/claims/claims.ts';
import { compositePlan } from '../../../../runs/authors/comparison/composite-plan.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { MAX_STATES } from '../../../../runs/library/compare-options.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { type AnyStates, edited } from '../../../drafts/edited.ts';
import { IS_SEARCH, sampleOf } from '../../../search.ts';

/** Renames the state, and each target that names it. */
function rename(part: AnyStates, from: string, to: string): void {
  for (const [key, value] of Object.entries(part)) {
    if (typeof value === 'string') part[key] = value.replace(new RegExp(`(^|\\.)${from}$`), `$1${to}`);
    else if (typeof value === 'object' && value !== null) rename(value, from, to);
    if (key !== from) continue;
    part[to] = part[from];
    delete part[from];
  }
}

const ADDITIONS = {
  'a role': edited(
    { head: ({ EFFECTUATED }) => EFFECTUATED.entry.push(outputs.sendTo('auditor', { type: 'CLOSED' })) },
    { roles: { auditor: { machine: createMachine({ on: { CLOSED: {} } }) } }, network: { calls: ['auditor'] } },
  ),
  'a message between children': edited({
    child: ({ EFFECTUATED }) => {
      EFFECTUATED.entry.push(outputs.sendTo('child', { type: 'POSTED' }));
      EFFECTUATED.on.POSTED = {};
    },
  }),
  'a renamed state': edited({ child: (_states, chart) => rename(chart, 'casing', 'writing') }),
};
type Addition = keyof typeof ADDITIONS;

function claimsOf(name: string, definition?: object): Promise<readonly ClaimAnswer[]> {
  const options = {
    children: 2,
    mostStates: MAX_STATES,
    comparesProofs: false,
    lanes: 1,
    stop: () => false,
    progress: () => {},
  };
  return answerClaims(compositePlan(inThisThread(), [REFERENCE, draftFrom(name, definition)], options).claims, options);
}

const SAMPLE: readonly (readonly [string, Addition])[] = [
  ['M-17', 'a message between children'],
  ['M-30', 'a role'],
  ['M-19', 'a renamed state'],
];
const ALL = MUTATIONS.flatMap(({ id }) => Object.keys(ADDITIONS).map((name) => [id, name as Addition] as const));

test.each(IS_SEARCH ? sampleOf(ALL, 1) : SAMPLE)('%s with %s', { timeout: 3_600_000 }, async (id, addition) => {
  const mutant = `reference+${id}`;
  const before = await claimsOf(mutant);
  const after = await claimsOf('added.ts', { ...ADDITIONS[addition], extends: mutant });
  for (const { claim, verdict, required } of before) {
    const now = after.find((each) => each.claim === claim) ?? expect.unreachable();
    const where = `${claim} was ${verdict}, and is ${now.verdict}: ${now.lostProof ?? now.detail}`;
    if (verdict === 'broken') expect(isKept(now), where).toBe(false);
    if (verdict !== 'proved') continue;
    expect(now.verdict, where).not.toBe('broken');
    const isSaid = now.required && (now.lostProof !== undefined || now.verdict === 'undecided');
    if (required) expect(now.verdict === 'proved' || isSaid, where).toBe(true);
  }
});
