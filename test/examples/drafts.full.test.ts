/**
 * Protocol designs as an engineer brings them, right and wrong ones: each breaks exactly those of its claims that it cannot keep. The
 * claims in `breaks` were written down before the first run.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { CLAIM_NAMES, CLAIMS, type ClaimName } from '../../model/composite/claims.ts';
import { claimOf } from '../../properties/claims.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import { verificationOfComposite } from '../../runs/authors/verification/composite.ts';
import { draftFromFile } from '../../runs/inputs/drafts/draft-file.ts';
import type { Act } from '../../sims/composite/act.ts';
import { type CompositeBounds, FAULT_FREE } from '../../sims/systems/composite/model-checked/bounds.ts';
import { DRAFT_READER } from '../command.ts';
import { CHANGES, OWN_LOGS } from '../drafts/changes.ts';
import { UNINTERRUPTED } from '../runs/authors/control.ts';
import { sampleOf } from '../search.ts';
import { actOf } from '../sims/model-checker/acts.ts';

interface Design {
  readonly file: string;
  readonly breaks: readonly ClaimName[];
  /** What may go wrong, as little as shows the verdict. */
  readonly bounds: Partial<CompositeBounds>;
  readonly act?: Act;
}

/** The last child cannot prepare. */
const LAST_RESOURCE: Act = (() => {
  const act = actOf(2);
  return { ...act, children: act.children.map((each, index) => (index === 1 ? { ...each, noPrepare: true } : each)) };
})();

const DESIGNS: readonly Design[] = [
  { file: 'two-phase-commit', breaks: [], bounds: { coordinatorCrashes: 1, childCrashes: 1, refusals: true } },
  { file: 'two-phase-commit-heuristic-abort', breaks: ['atomicity'], bounds: {} },
  { file: 'two-phase-commit-heuristic-commit', breaks: ['atomicity'], bounds: { refusals: true } },
  { file: 'two-phase-commit-with-log', breaks: [], bounds: { coordinatorCrashes: 1, childCrashes: 1 } },
  { file: 'presumed-abort-without-reading', breaks: ['decision', 'receipts'], bounds: { coordinatorCrashes: 1 } },
  { file: 'presumed-commit', breaks: [], bounds: { childCrashes: 1 } },
  { file: 'presumed-commit-volatile', breaks: ['receipts'], bounds: { childCrashes: 1 } },
  { file: 'try-confirm-cancel-atomic', breaks: ['atomicity'], bounds: {} },
  { file: 'try-confirm-cancel', breaks: [], bounds: {} },
  { file: 'try-confirm-without-timer', breaks: [], bounds: { coordinatorCrashes: 1 } },
  { file: 'try-confirm-without-timer-closing', breaks: ['closure'], bounds: {} },
  { file: 'failover', breaks: [], bounds: { secondCoordinator: true } },
  { file: 'failover-commits-anyway', breaks: ['atomicity', 'decision'], bounds: {} },
  { file: 'last-resource-commit', breaks: [], bounds: { refusals: true }, act: LAST_RESOURCE },
  { file: 'last-resource-commit-atomic', breaks: ['atomicity'], bounds: { refusals: true }, act: LAST_RESOURCE },
  { file: 'commit-before-the-last-vote', breaks: ['atomicity'], bounds: { refusals: true } },
  { file: 'forgetful-participant', breaks: ['atomicity', 'promises'], bounds: { childCrashes: 1 } },
  { file: 'deaf-after-abort', breaks: ['closure'], bounds: {} },
];

const FOLDER = fileURLToPath(new URL('../../examples/drafts', import.meta.url));

async function verified({ file, bounds, act = actOf(2) }: Design): Promise<VerificationResult> {
  const draft = draftFromFile(join(FOLDER, `${file}.ts`), DRAFT_READER);
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  const options = {
    order: 'breadth first',
    symmetry: true,
    deadMessages: true,
    packed: true,
    mostStates: 1_000_000,
    mostBytes: 2 ** 30,
    mostGraphStates: 1,
    runs: 0,
    closure: { kind: 'small' },
  } as const;
  return (
    await verificationOfComposite(draft.value, { act, bounds: { ...FAULT_FREE, ...bounds }, options }, UNINTERRUPTED)
  ).result;
}

const WRONG = DESIGNS.filter(({ breaks }) => breaks.length > 0);
const RIGHT = DESIGNS.filter(({ breaks }) => breaks.length === 0);

describe('a protocol design breaks the claims that it cannot keep, and no other', () => {
  test.each([...WRONG, ...sampleOf(RIGHT, 3, 2)])('$file breaks $breaks', async (design) => {
    const { properties, bounded } = await verified(design);
    expect(bounded).toBeNull();
    const broken = properties.filter(({ required, verdict }) => required && verdict === 'violated');
    expect([...new Set(broken.map(({ property }) => claimOf(property)))].sort()).toEqual([...design.breaks].sort());
    expect(properties.some(({ required, verdict }) => required && verdict !== 'not exercised')).toBe(true);
  });

  test('each file of the folder is one of them', () => {
    const names = readdirSync(FOLDER).filter((name) => name.endsWith('.ts'));
    expect(names.toSorted()).toEqual([...DESIGNS, ...CHANGES, ...OWN_LOGS].map(({ file }) => `${file}.ts`).toSorted());
  });

  test('the page for authors has every claim with its sentence, and shows the first design as it is', () => {
    const page = readFileSync(join(FOLDER, '../../docs/guides/authors.md'), 'utf8');
    for (const name of CLAIM_NAMES) expect(page).toContain(`| \`${name}\` | ${CLAIMS[name]} |`);
    const design = readFileSync(join(FOLDER, 'two-phase-commit.ts'), 'utf8');
    const shown = design.slice(design.indexOf('export default defineDraft({')).trim();
    expect(shown).toContain('claims');
    expect(page).toContain(shown);
  });
});
