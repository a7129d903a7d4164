/** Every system that the engines can run, by the name under which plans and failure files know it. Workers load only this list. */

import { PROTOCOL, ProtocolSystem, type SentProtocol } from '../../extras/own-models/protocol/system.ts';
import type { SagaDraft } from '../../extras/sagas/model/draft.ts';
import { SAGA, SagaSystem } from '../../extras/sagas/system/system.ts';
import { SAGA_SEARCH } from '../../extras/sagas/system/verification.ts';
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
import { familyOf } from './definitions.ts';

/** How the model checker searches a kind of act in a comparison. */
export interface KindSearch {
  /** The name of the field in which a setting has the transaction. */
  readonly member: string;
  readonly safety: readonly Property[];
  readonly liveness: readonly Property[];
  searchable(draft: object, act: unknown, bounds: object): ModelWithinBounds;
}

interface Engine {
  readonly kind: object;
  /** Makes the system of a draft that has come from another thread. Absent if the system is made of functions. */
  readonly received?: (draft: object) => object;
  readonly search?: KindSearch;
}

export const ENGINES: Readonly<Partial<Record<SystemKind['name'], Engine>>> = {
  composite: { kind: COMPOSITE, received: (draft) => new CompositeSystem(draft as Draft) },
  'delegated task': { kind: DELEGATION, received: (draft) => new DelegationSystem(draft as DelegationDraft) },
  protocol: { kind: PROTOCOL, received: (draft) => new ProtocolSystem(draft as SentProtocol) },
  saga: { kind: SAGA, received: (draft) => new SagaSystem(draft as SagaDraft), search: SAGA_SEARCH },
  system: { kind: GENERIC_KIND },
  'open composite': { kind: GENERIC_COMPOSITE },
};

const KINDS = Object.values(ENGINES).map(({ kind }) => kind as SystemKind);

/** Returns the system of a draft that was sent to a worker thread, as a name or as tables. */
export function systemOf(draft: DraftForThread): System {
  const kept = systemInThread(draft);
  if (kept !== undefined) return kept;
  if (typeof draft !== 'string') {
    const name = familyOf(draft.base)?.kind ?? ('protocol' in draft ? 'protocol' : 'composite');
    return ENGINES[name]?.received?.(draft) as System;
  }
  const named = systemNamed(draft);
  if (!named.ok) throw new RangeError(`there is no draft ${draft}`);
  return named.value;
}

export function systemNamed(draft: string): Parsed<System> {
  const kind = KINDS.find(({ name }) => name === familyOf(draft)?.kind) ?? COMPOSITE;
  return kind.named(draft) as Parsed<System>;
}

/** Finds a draft by its name; a caller that can read files finds those that are files too. */
type Named = (draft: string, kind: SystemKind['name'], act?: unknown) => Parsed<System>;

export function readAnyFailure(value: unknown, named: Named = systemNamed): Parsed<ReadFailure> {
  const kind = kindOfFailure(value, KINDS);
  return kind.ok ? readFailure(value, kind.value, (draft) => named(draft, kind.value.name)) : kind;
}

/** Reads the stored plan of a campaign, whatever its kind of model. */
export function readAnyPlan(value: unknown, named: Named = systemNamed): Parsed<ReadPlan> {
  const name = typeof value === 'object' && value !== null && 'kind' in value ? value.kind : undefined;
  const kind = KINDS.find((each) => each.name === name);
  if (kind !== undefined) return readPlan(value, kind, (draft, act) => named(draft, kind.name, act));
  return refused(
    '/plan/kind',
    `no plan is about ${JSON.stringify(name)}`,
    'give the events file of a campaign, as it was written',
  );
}
