/**
 * Defines a named case of a coordinator, and the short forms in which cases.ts and limit-cases.ts write their schedules. For example, `schedule(oneComposite(),
 * { cas: 'reply-lost' })` is one composite with two ordinary children, whose first CAS loses its reply.
 */
import type { CaseRow } from '../../../../conformance/harness/role.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import type { CoordinatorFaultName } from './faults.ts';
import type { ChildSpec, CompositeSpec, CoordinatorScenario } from './scenario.ts';
import type { CoordinatorTrial } from './trial.ts';

export type FaultsByPoint = Readonly<Record<string, CoordinatorFaultName>>;

export interface CoordinatorCase extends CaseRow {
  readonly needs?: 'mitigation' | 'compensation';
  readonly kills?: true;
  readonly schedules: readonly (readonly [CoordinatorScenario, () => Injector<string>])[];
  readonly afterwards?: (trial: CoordinatorTrial) => void | Promise<void>;
}

/** A scenario with one composite. `{}` is a child that prepares and posts. */
export const oneComposite = (
  children: ChildSpec[] = [{}, {}],
  more: Partial<CompositeSpec> = {},
): CoordinatorScenario => ({
  composites: [{ n: 1, children, ...more }],
});
/** Pairs a scenario with its faults. A fault point defaults to the first composite and the first try: `cas` means `c1 cas#1`. */
export const schedule = (scenario: CoordinatorScenario, faults: FaultsByPoint = {}) => {
  const numbered = (at: string) => `${/^(c\d|after|wait)/.test(at) ? '' : 'c1 '}${at}${at.includes('#') ? '' : '#1'}`;
  const list = Object.entries(faults).map(([at, fault]) => ({ at: numbered(at), fault }));
  return [scenario, () => new Injector<string>(list)] as const;
};
/** Expands a list of clauses: `COO-02` becomes `CEF-COO-02`. */
export const clauseIds = (ids: string): string[] =>
  ids.split(' ').map((id) => (id.startsWith('CONTRACT') ? id : `CEF-${id}`));
export const SPLIT_CHILDREN: ChildSpec[] = [{}, { cannotPost: true }, {}];
/** Children of the mitigation profile. One of the kind `last` is required, but post-only. */
export const MITIGATION_CHILDREN: ChildSpec[] = [{ kind: 'last' }, {}, { kind: 'optional' }, {}];
export const manyComposites = (
  count: number,
  each: Omit<CompositeSpec, 'n'> = { children: [{}, {}] },
): CoordinatorScenario => ({
  composites: Array.from({ length: count }, (_, index) => ({ n: index + 1, ...each })),
});
/** Puts the same fault at these calls of the first `count` composites. */
export const faultInEachComposite = (
  count: number,
  calls: readonly string[],
  fault: CoordinatorFaultName,
): FaultsByPoint =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => calls.map((call) => [`c${index + 1} ${call}`, fault])).flat(),
  );
