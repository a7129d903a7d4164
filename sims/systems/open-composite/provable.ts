/**
 * Prepares a draft with added roles, or with messages between children, for the prover. The proof uses tables, which allow more behaviour than the
 * draft does, so a failed proof is no counterexample. Counterexamples come from the generic engine alone, which runs the charts themselves.
 *
 * In the result, `beyond` says why no proof is attempted, `own` lists the draft's own properties, which are left to `verify`, and `refuting` searches
 * for counterexamples. The mode `ends` searches for violations of liveness, and `search` for those of safety.
 */

import { ProofRefused } from '../../../model/composite/called-roles.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import type { GenericPart } from '../../../model/composite/generic-part.ts';
import { tablesForProof } from '../../../model/composite/tables-for-proof.ts';
import { MachineRefused } from '../../../model/machine/machine-refused.ts';
import type { Property } from '../../../properties/property.ts';
import type { Act } from '../../composite/act.ts';
import { verifyingGeneric } from '../../generic/verification.ts';
import type { ReportedFailure } from '../../model-checker/counterexamples/failure.ts';
import type { InterruptibleWork } from '../../model-checker/slices.ts';
import { crossCheckOf } from '../../prover/cross-check.ts';
import type { ProverInput } from '../../prover/provable.ts';
import { REFUTATION_STATES } from '../../prover/refutation.ts';
import type { CompositeBounds } from '../composite/model-checked/bounds.ts';
import { plainAct } from '../composite/model-checked/searchable.ts';
import { actWithEveryKindOfChild } from '../composite/proved/problems.ts';
import { provableComposite } from '../composite/proved/provable.ts';
import { scenariosWithin } from '../composite/proved/scenarios.ts';
import { type CompositeSearch, searchesFor } from '../composite/proved/searches.ts';
import { systemOnTables } from './on-tables/simulated.ts';
import { RoleTable } from './role-table.ts';
import { systemOfSearch, withOwnProperties } from './searches.ts';

const CHILDREN_IN_RUNS = 3;

function roleTableOf(genericPart: GenericPart): RoleTable | MachineRefused {
  try {
    return new RoleTable(genericPart);
  } catch (error) {
    if (error instanceof MachineRefused) return error;
    throw error;
  }
}

/** Returns the draft as tables, or the reason why the prover does not take it. */
export function draftForProof(draft: Draft): (Draft & { readonly calledRoles: RoleTable }) | MachineRefused {
  const genericPart = draft.open as GenericPart;
  const calledRoles = roleTableOf(genericPart);
  if (calledRoles instanceof MachineRefused) return calledRoles;
  const tables = tablesForProof(draft);
  return tables instanceof MachineRefused ? tables : { ...tables.draft, calledRoles };
}

/** Limits the proof if closure (T2) cannot be proved: that proof assumes that every party comes back, and that no sender ever waits for room. */
function refusalOfClosure({ network }: GenericPart, { mayStop }: RoleTable): ProverInput['beyond'] {
  if (network?.capacity === undefined && !mayStop) return undefined;
  const { message } = new ProofRefused(`closure under ${mayStop ? 'faults.stop' : 'network.capacity'}`);
  return { why: message, view: null, only: ['T2'] };
}

/** Searches for counterexamples. Each search ends at its first violation, so it is repeated for the remaining properties until it finds no more. */
function* refuting(
  draft: Draft,
  properties: readonly Property[],
  searches: readonly CompositeSearch[],
): InterruptibleWork<ReadonlyMap<string, ReportedFailure>> {
  const found = new Map<string, ReportedFailure>();
  for (const { act, bounds, fairness } of searches)
    for (const kind of fairness === undefined ? (['safety'] as const) : (['safety', 'liveness'] as const))
      for (let foundBefore = -1; foundBefore < found.size;) {
        foundBefore = found.size;
        const remaining = properties.filter((each) => each.kind === kind && !found.has(each.id));
        if (remaining.length === 0) break;
        const liveness = kind === 'liveness';
        const system = systemOfSearch(
          draft,
          { act, bounds, mode: liveness ? 'ends' : 'search', onlyOwn: false },
          remaining,
        );
        const limits = { mostStates: REFUTATION_STATES[kind], mostBytes: Infinity, symmetry: true, ample: 0, liveness };
        const { result, traces, files, interrupted } = yield* verifyingGeneric(system, limits);
        for (const [index, summary] of result.failures.entries())
          found.set(summary.property, { summary, trace: traces[index], file: files[index] } as ReportedFailure);
        if (interrupted) return found;
      }
  return found;
}

/** The arguments are those of `provableComposite`: `like` is a sample act with the join rule, and `faults` has the bounds of each setting to prove. */
export function provableWithRoles(
  draft: Draft,
  like: Act,
  faults: readonly CompositeBounds[],
  focus: readonly string[] = [],
): ProverInput {
  const tabled = draftForProof(draft);
  const isRefused = tabled instanceof MachineRefused;
  const provable = provableComposite(isRefused ? draft : tabled, like, faults, focus);
  const beyond = isRefused
    ? { why: tabled.message, view: null }
    : (provable.beyond ?? refusalOfClosure(draft.open as GenericPart, tabled.calledRoles));
  const searched = withOwnProperties(draft, []);
  const searches = searchesFor(draft, actWithEveryKindOfChild(like), faults, focus)
    .flat()
    .filter(({ bounds }) => bounds.composites === 1);
  const act = { ...plainAct(CHILDREN_IN_RUNS), joinRule: like.joinRule };
  const plans = faults.map((bounds) => ({ act, scenarios: scenariosWithin(bounds) }));
  return {
    ...provable,
    ...(beyond && { beyond }),
    own: Object.keys(draft.open?.properties ?? {}),
    searches: [],
    refuting: (properties) => refuting(searched, properties, searches),
    crossCheck: (runs) => crossCheckOf(systemOnTables(searched), plans, draft)(runs),
  };
}
