/** Every system that the engines can run, by the name under which plans and failure files know it. Workers load only this list. */

import type { Draft } from '../../model/composite/draft.ts';
import type { DelegationDraft } from '../../model/delegation/draft.ts';
import { type Parsed, refused } from '../../model/input.ts';
import type { Property } from '../../properties/property.ts';
import { GENERIC_KIND } from '../../sims/generic/system.ts';
import type { ModelWithinBounds } from '../../sims/model-checker/assembly.ts';
import { type ReadPlan, readPlan } from '../../sims/run/campaign/stored-plan.ts';
import { kindOfFailure, type ReadFailure, readFailure } from '../../sims/run/failures/failure-file.ts';
import { systemInThread } from '../../sims/run/systems/in-thread.ts';
import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { DraftForThread, System } from '../../sims/system.ts';
import { COMPOSITE, CompositeSystem } from '../../sims/systems/composite/system.ts';
import { DELEGATION, DelegationSystem } from '../../sims/systems/delegation/system.ts';
import { GENERIC_COMPOSITE } from '../../sims/systems/open-composite/system.ts';
import { addedByParts } from '../parts.ts';
import { familyOf } from './definitions.ts';

/** How the model checker searches a kind of act in a comparison. */
export interface KindSearch {
  /** The name of the field in which a setting has the transaction. */
  readonly member: string;
  readonly safety: readonly Property[];
  readonly liveness: readonly Property[];
  searchable(draft: object, act: unknown, bounds: object): ModelWithinBounds;
}

export interface Engine {
  readonly kind: Pick<SystemKind, 'name'>;
  /** Makes the system of a draft that has come from another thread. Absent if the system is made of functions. */
  readonly received?: (draft: object) => object;
  readonly search?: KindSearch;
}

export const allEngines = (): readonly Engine[] => [
  { kind: COMPOSITE, received: (draft) => new CompositeSystem(draft as Draft) },
  { kind: DELEGATION, received: (draft) => new DelegationSystem(draft as DelegationDraft) },
  ...addedByParts<Engine>('engines'),
  { kind: GENERIC_KIND },
  { kind: GENERIC_COMPOSITE },
];

const systemKinds = (): readonly SystemKind[] => allEngines().map(({ kind }) => kind as SystemKind);

/** Returns the system of a draft that was sent to a worker thread, as a name or as tables. */
export function systemOf(draft: DraftForThread): System {
  const kept = systemInThread(draft);
  if (kept !== undefined) return kept;
  if (typeof draft !== 'string') {
    const name = familyOf(draft.base)?.kind ?? ('protocol' in draft ? 'protocol' : 'composite');
    return allEngines()
      .find(({ kind }) => kind.name === name)
      ?.received?.(draft) as System;
  }
  const named = systemNamed(draft);
  if (!named.ok) throw new RangeError(`there is no draft ${draft}`);
  return named.value;
}

export function systemNamed(draft: string): Parsed<System> {
  const kind = systemKinds().find(({ name }) => name === familyOf(draft)?.kind) ?? COMPOSITE;
  return kind.named(draft) as Parsed<System>;
}

/** Finds a draft by its name; a caller that can read files finds those that are files too. */
type Named = (draft: string, kind: SystemKind['name'], act?: unknown) => Parsed<System>;

export function readAnyFailure(value: unknown, named: Named = systemNamed): Parsed<ReadFailure> {
  const kind = kindOfFailure(value, systemKinds());
  return kind.ok ? readFailure(value, kind.value, (draft) => named(draft, kind.value.name)) : kind;
}

/** Reads the stored plan of a campaign, whatever its kind of model. */
export function readAnyPlan(value: unknown, named: Named = systemNamed): Parsed<ReadPlan> {
  const name = typeof value === 'object' && value !== null && 'kind' in value ? value.kind : undefined;
  const kind = systemKinds().find((each) => each.name === name);
  if (kind !== undefined) return readPlan(value, kind, (draft, act) => named(draft, kind.name, act));
  return refused(
    '/plan/kind',
    `no plan is about ${JSON.stringify(name)}`,
    'give the events file of a campaign, as it was written',
  );
}
