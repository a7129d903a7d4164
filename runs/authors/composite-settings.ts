/** The settings in which two drafts of composites are compared. */

import type { Draft } from '../../model/composite/draft.ts';
import { fairnessOf } from '../../sims/systems/composite/fairness.ts';
import { FAULT_FREE } from '../../sims/systems/composite/model-checked/bounds.ts';
import { boundsOfSetting, plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import { settingsFor } from '../../sims/systems/composite/model-checked/settings.ts';
import { CUT_OFF, countKindsOfChildren } from '../../sims/systems/composite/model-checked/small-closure.ts';
import type { CompositeSetting } from './claims/larger-searches.ts';
import type { ComparisonOptions, Pair } from './compared-scenes.ts';

const withoutAnswers = (drafts: Pair<Draft>): CompositeSetting => ({
  name: 'Theorem 2, with a child that cannot reach the log',
  judgedBy: 'closure',
  act: plainAct(countKindsOfChildren(drafts)),
  bounds: { ...FAULT_FREE, ...CUT_OFF.bounds },
});

/** Beside a draft that needs it, the other one runs there too. */
export const needsGenericEngine = (drafts: Pair<Draft>): boolean =>
  drafts.some(({ written }) => written?.isOpen === true);

export function compositeSettings(
  drafts: Pair<Draft>,
  { children, allowed }: ComparisonOptions,
): readonly CompositeSetting[] {
  return [
    ...settingsFor(drafts, allowed).map((setting) => ({
      name: setting.name,
      judgedBy: 'steps' as const,
      act: plainAct(Math.max(children, setting.children ?? 1)),
      bounds: boundsOfSetting(setting),
    })),
    {
      name: 'Theorem 2, at two children',
      judgedBy: 'closure',
      act: plainAct(2),
      /** A stop breaks assumption A4. */
      bounds: allowed === undefined ? { ...FAULT_FREE, coordinatorCrashes: 1 } : { ...allowed, stops: 0 },
    },
    ...(allowed === undefined && drafts.some((draft) => fairnessOf(draft).owesNoAnswer)
      ? [withoutAnswers(drafts)]
      : []),
  ];
}
