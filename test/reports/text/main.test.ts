/** The screen of `npm start` tells a pass only if there is one. */
import { expect, test } from 'vitest';
import type { ProvedProperty } from '../../../properties/results/proof-result.ts';
import type { MainResult } from '../../../properties/results/result.ts';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { mainText } from '../../../reports/text/main.ts';
import { exitCode } from '../../../runs/exit-code.ts';
import { CLAIMS, draftWithBug, searchPlans } from '../../../runs/fast-check/claims.ts';
import { runOf } from '../../../runs/review/evidence.ts';
import { LOST_ABORT } from '../../../runs/review/issues.ts';
import { CAMPAIGN, MAIN, MUTANTS } from '../sample.ts';

const withProof = (verdict: ProvedProperty['verdict']): MainResult => ({
  lint: MAIN.lint.slice(0, 2),
  campaign: { ...CAMPAIGN, corpus: [], failures: [], properties: CAMPAIGN.properties.slice(0, 1) },
  mutants: MUTANTS.slice(0, 1),
  fastCheck: { claims: Object.values(CLAIMS), references: [], plantedBugs: [] },
  proofs: [
    {
      ...{ draft: 'gate-reference', subject: 'a task', assumptions: [], settings: [], invariant: [], failures: [] },
      properties: [{ property: 'GATE-RELEASE', rule: 'a rule', required: true, verdict, remark: null, view: null }],
    },
  ],
});

test('a claim has the verdict of its proof, and the runs have their seed', () => {
  const text = mainText(withProof('proved'), NO_COLOURS);
  expect(text).toMatch(/^ {2}proved +The delegation gate:/m);
  expect(text).not.toMatch(/proved +Closure/);
  expect(text).toContain(`simulated runs from seed ${CAMPAIGN.seed}`);
});

test.each([
  ['violated', 1, 'FAIL'],
  ['not proved', 2, 'NOT JUDGED'],
] as const)('a proof that ends as "%s" takes the place of the story, and exits with %i', (verdict, code, label) => {
  const result = withProof(verdict);
  const text = mainText(result, NO_COLOURS);
  expect(exitCode({ kind: 'main', result })).toBe(code);
  expect(text).toMatch(new RegExp(`^${label} .*GATE-RELEASE`));
  expect(text).not.toContain('planted bugs were caught');
});

test("the draft's defect is shown as it was found, and the job fails if it was not", async () => {
  const defect = await runOf(LOST_ABORT);
  expect(mainText({ ...withProof('proved'), defect }, NO_COLOURS)).toMatch(
    /book writes ABORT: lost, the log holds ABORT\n.*book POSTS/,
  );
  const missed = await runOf({ ...LOST_ABORT, options: { ...LOST_ABORT.options, ...LOST_ABORT.repair } });
  expect(exitCode({ kind: 'main', result: { ...withProof('proved'), defect: missed } })).toBe(1);
});

test('the job fails if fast-check breaks a reference, or does not break a planted bug', async () => {
  const claim = CLAIMS.budgetIsKept;
  const kept = await searchPlans([claim], claim.reference, 20, '1');
  const broken = await searchPlans([claim], draftWithBug(claim), 2_000, '1');
  const resultOf = (reference: typeof kept, plantedBug: typeof kept): MainResult => ({
    ...withProof('proved'),
    fastCheck: { claims: [claim], references: [reference], plantedBugs: [plantedBug] },
  });
  const results = [resultOf(kept, broken), resultOf(broken, broken), resultOf(kept, kept)];
  expect(results.map((result) => exitCode({ kind: 'main', result }))).toEqual([0, 1, 1]);
  expect(mainText(resultOf(kept, broken), NO_COLOURS)).toMatch(
    /passed, proved .*"fault":"cancel".*violates .*GATE-RELEASE/s,
  );
  expect(mainText(resultOf(broken, broken), NO_COLOURS)).toMatch(/^FAIL .*"fault":"cancel"/s);
});
