/** Every system that can be run: a new one is its own folder, its name in `sims/run/kind.ts`, and its line here. */

import { OPEN_COMPOSITE } from '../../extras/own-models/drafts-with-roles/system.ts';
import { OPEN } from '../../extras/own-models/engine/system.ts';
import { PROTOCOL, ProtocolSystem, type SentProtocol } from '../../extras/own-models/protocol/system.ts';
import { SAGA_FAMILY, type SagaDraft } from '../../extras/sagas/model/draft.ts';
import { SAGA, SagaSystem } from '../../extras/sagas/system/system.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { type DelegationDraft, GATE_FAMILY } from '../../model/delegation/draft.ts';
import { type Parsed, refused } from '../../model/input.ts';
import { kindOfFailure, type ReadFailure, readFailure } from '../../sims/run/failure-file.ts';
import { systemInThread } from '../../sims/run/in-thread.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import { type ReadPlan, readPlan } from '../../sims/run/plan.ts';
import type { SentDraft, System } from '../../sims/system.ts';
import { COMPOSITE, CompositeSystem } from '../../sims/systems/composite/system.ts';
import { DELEGATION, DelegationSystem } from '../../sims/systems/delegation/system.ts';
import { familyOf } from './families.ts';

const KINDS = [COMPOSITE, DELEGATION, PROTOCOL, SAGA, OPEN, OPEN_COMPOSITE] as unknown as readonly SystemKind[];

/** The system of a draft as a thread was sent it. */
export function systemOf(draft: SentDraft): System {
  const kept = systemInThread(draft);
  if (kept !== undefined) return kept;
  const base = typeof draft === 'string' ? '' : (draft.base ?? '');
  if (familyOf(base) === GATE_FAMILY) return new DelegationSystem(draft as DelegationDraft) as System;
  if (familyOf(base) === SAGA_FAMILY) return new SagaSystem(draft as SagaDraft) as System;
  if (typeof draft !== 'string')
    return ('protocol' in draft
      ? new ProtocolSystem(draft as SentProtocol)
      : new CompositeSystem(draft as Draft)) as unknown as System;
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

/** The same of the plan of a campaign. */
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
