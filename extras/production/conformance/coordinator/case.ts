/** What a named case is, and the short forms in which its schedules are written. */
import type { CaseRow } from '../../../../conformance/harness/role.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import type { Fault } from './faults.ts';
import type { ChildSpec, CompositeSpec, Scenario } from './scenario.ts';
import type { CoordinatorTrial } from './trial.ts';

export type Faults = Readonly<Record<string, Fault>>;

export interface CoordinatorCase extends CaseRow {
  readonly needs?: 'mitigation' | 'compensation';
  readonly kills?: true;
  readonly schedules: readonly (readonly [Scenario, () => Injector<string>])[];
  readonly afterwards?: (trial: CoordinatorTrial) => void | Promise<void>;
}

export const one = (children: ChildSpec[] = [{}, {}], more: Partial<CompositeSpec> = {}): Scenario => ({
  composites: [{ n: 1, children, ...more }],
});
export const schedule = (scenario: Scenario, faults: Faults = {}) => {
  const numbered = (at: string) => `${/^(c\d|after|wait)/.test(at) ? '' : 'c1 '}${at}${at.includes('#') ? '' : '#1'}`;
  const list = Object.entries(faults).map(([at, fault]) => ({ at: numbered(at), fault }));
  return [scenario, () => new Injector<string>(list)] as const;
};
export const cef = (ids: string): string[] =>
  ids.split(' ').map((id) => (id.startsWith('CONTRACT') ? id : `CEF-${id}`));
export const SPLIT: ChildSpec[] = [{}, { cannotPost: true }, {}];
export const MITIGATED: ChildSpec[] = [{ kind: 'last' }, {}, { kind: 'optional' }, {}];
export const many = (count: number, each: Omit<CompositeSpec, 'n'> = { children: [{}, {}] }): Scenario => ({
  composites: Array.from({ length: count }, (_, index) => ({ n: index + 1, ...each })),
});
/** The same fault at these calls of the first `count` composites. */
export const inEach = (count: number, calls: readonly string[], fault: Fault): Faults =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => calls.map((call) => [`c${index + 1} ${call}`, fault])).flat(),
  );
