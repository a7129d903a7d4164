/**
 * A *setting* describes one search of the model checker, apart from the draft: the transaction that is run, the faults
 * that may happen, and whether safety or liveness is checked. This file also finds the properties and the model that
 * belong to a setting, whatever its kind of transaction.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import type { FamilyDraft } from '../../../model/family/family.ts';
import type { Property } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { ModelWithinBounds } from '../../../sims/model-checker/assembly.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { STEP_PROPERTIES } from '../../../sims/systems/composite/model-checked/observer.ts';
import { searchableComposite } from '../../../sims/systems/composite/model-checked/searchable.ts';
import type { Delegation } from '../../../sims/systems/delegation/delegation.ts';
import type { DelegationBounds } from '../../../sims/systems/delegation/model-checked/bounds.ts';
import * as gate from '../../../sims/systems/delegation/model-checked/verification.ts';
import { allEngines, type KindSearch } from '../../kinds/engines.ts';

/** `steps` checks safety, step by step. `closure` checks liveness: every fair path must end. A7 is the assumption that some party eventually decides. */
type CheckedBy = 'steps' | 'closure' | 'closure without A7';

export type Setting = { readonly judgedBy: CheckedBy } & (
  | ({ readonly act: Act; readonly bounds: CompositeBounds } & Pick<ModelWithinBounds, 'onlyActingChild'>)
  | { readonly task: Delegation; readonly bounds: DelegationBounds }
  /** This is a saga. The core does not know its types, and reaches its model through `allEngines`. */
  | { readonly plan: object; readonly bounds: object }
);

/** A report cites a search by this name. */
export type NamedSetting = Setting & { readonly name: string };

export type CompositeSetting = Extract<NamedSetting, { readonly act: unknown }>;

/** Finds the further kind of model whose transaction the setting has, by the name of the field that holds it. */
function kindSearchOf(setting: Setting): KindSearch {
  const engine = allEngines().find(({ search }) => search !== undefined && search.member in setting);
  if (engine?.search === undefined) throw new RangeError('no engine searches this setting');
  return engine.search;
}

export function propertiesCheckedIn(setting: Setting): readonly Property[] {
  const isSafety = setting.judgedBy === 'steps';
  if ('act' in setting) return isSafety ? STEP_PROPERTIES : [property('T2')];
  if ('task' in setting) return isSafety ? gate.TASK_SAFETY_PROPERTIES : gate.TASK_LIVENESS_PROPERTIES;
  return kindSearchOf(setting)[isSafety ? 'safety' : 'liveness'];
}

/** Returns the model checker's input. The draft must be of the same kind as the transaction of the setting. */
export function modelCheckerInputOf(draft: Draft | FamilyDraft, setting: Setting): ModelWithinBounds {
  if ('act' in setting)
    return searchableComposite(draft as Draft, setting.act, setting.bounds, setting.onlyActingChild);
  if ('task' in setting) return gate.searchableTask(draft as DelegationDraft, setting.task, setting.bounds);
  const kind = kindSearchOf(setting);
  const transaction: unknown = Object(setting)[kind.member];
  return kind.searchable(draft, transaction, setting.bounds);
}
