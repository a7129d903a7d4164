/** What `finality sim` and `finality verify` find in a draft file, in this process and with less work. */

import { fileURLToPath } from 'node:url';
import type { ClaimName } from '../../model/composite/claims.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { claimOf } from '../../properties/claims.ts';
import type { PropertyId } from '../../properties/property.ts';
import { verificationOfComposite } from '../../runs/authors/verification/composite.ts';
import { draftFromFile } from '../../runs/inputs/drafts/draft-file.ts';
import { MAIN_SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { runToCompletion } from '../../sims/model-checker/slices.ts';
import { Campaign } from '../../sims/run/campaign/campaign.ts';
import { type CompositeBounds, FAULT_FREE } from '../../sims/systems/composite/model-checked/bounds.ts';
import { canComeUp } from '../../sims/systems/composite/required.ts';
import { systemOnTables } from '../../sims/systems/open-composite/on-tables/simulated.ts';
import { verifyingGenericDraft } from '../../sims/systems/open-composite/verification.ts';
import { DRAFT_READER } from '../command.ts';
import { UNINTERRUPTED } from '../runs/authors/control.ts';
import { actOf } from '../sims/model-checker/acts.ts';

export interface Verdicts {
  readonly violated: readonly PropertyId[];
  /** Required, and neither held nor violated. */
  readonly open: readonly PropertyId[];
}

/** `name`: of a file, from this folder and without its ending. */
export function draftOf(name: string, ending = 'ts'): Draft {
  const draft = draftFromFile(fileURLToPath(new URL(`${name}.${ending}`, import.meta.url)), DRAFT_READER);
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  return draft.value;
}

/** Seeded runs of three children, as `finality sim` does them. */
export function simulated(draft: Draft, runs = 6_000): Verdicts {
  const act = actOf(3);
  const system = systemOnTables(draft);
  const { violations, exercised } = new Campaign(system, { act, scenarios: MAIN_SCENARIOS, seed: '1' }).block(
    0,
    runs,
    false,
  );
  const required = system.properties
    .map((each, index) => ({ each, index }))
    .filter(({ each }) => system.isRequired(each));
  return {
    violated: required.flatMap(({ each, index }) => ((violations[index] ?? 0) > 0 ? [each.id] : [])),
    open: required.flatMap(({ each, index }) => (exercised[index] === 0 && canComeUp(each, act) ? [each.id] : [])),
  };
}

/** Every schedule of two children within these bounds, and what is judged beside them. */
export async function verified(
  draft: Draft,
  bounds: Partial<CompositeBounds> = { coordinatorCrashes: 1 },
): Promise<Verdicts> {
  const isOpenDraft = draft.written?.isOpen === true;
  const setting = {
    act: actOf(2),
    bounds: { ...FAULT_FREE, logOutages: 1, childCrashes: 1, lostReplies: 'of writes', ...bounds },
    options: {
      order: 'breadth first',
      symmetry: true,
      deadMessages: true,
      packed: true,
      mostStates: 5_000_000,
      mostBytes: 2 ** 30,
      mostGraphStates: 1,
      runs: 6_000,
      closure: { kind: 'small' },
      oneKindAtATime: isOpenDraft,
    },
  } as const;
  const specialised = isOpenDraft ? undefined : await verificationOfComposite(draft, setting, UNINTERRUPTED);
  const { result } =
    draft.open === undefined && specialised !== undefined
      ? specialised
      : runToCompletion(verifyingGenericDraft(draft, setting.act, setting.bounds, setting.options, specialised));
  const required = result.properties.filter((each) => each.required);
  const isOpen = (verdict: string) => verdict !== 'held' && verdict !== 'violated';
  return {
    violated: required.flatMap(({ property, verdict }) => (verdict === 'violated' ? [property] : [])),
    open: required.flatMap(({ property, verdict }) => (isOpen(verdict) ? [property] : [])),
  };
}

/** Whether something falls that judges one of these claims. */
export const breaks = ({ violated }: Verdicts, claims: readonly string[]): boolean =>
  violated.some((id) => claims.includes(claimOf(id) as ClaimName));
