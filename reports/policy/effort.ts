/** How hard a run has tried, and in what that falls short of a policy. `plan-members.ts` classifies the options. */

import { type Effort, SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import { LEDGER, LEDGER_WITHOUT_FREE } from '../../properties/results/ledger-effort.ts';
import { ITS_SCRIPT } from '../../properties/results/test-form.ts';
import { misspeltName } from '../../properties/results/unknown-name.ts';
import type { RunRecord } from '../run/index.ts';
import { SHARE } from './member-efforts.ts';
import { type Members, PLAN_MEMBERS } from './plan-members.ts';

export function effortOf(record: RunRecord): Effort {
  const { kind, plan, test } = record.header;
  const ofPlan = effortsOfMembers(PLAN_MEMBERS[kind], plan, record).reduce(combined, {});
  return tidy({ ...ofPlan, ...(test && { tests: [test] }) });
}

function effortsOfMembers(members: Members, plan: unknown, record: RunRecord): readonly Effort[] {
  return Object.entries(members).flatMap(([name, treatment]) => {
    const value: unknown = Object(plan)[name];
    if ('members' in treatment) return effortsOfMembers(treatment.members, value, record);
    return 'effortOf' in treatment ? [treatment.effortOf(value, record)] : [];
  });
}

const combined = (a: Effort, b: Effort): Effort => ({
  atLeast: { ...a.atLeast, ...b.atLeast },
  atMost: { ...a.atMost, ...b.atMost },
  with: [...(a.with ?? []), ...(b.with ?? [])],
  without: a.without === undefined ? b.without : [...a.without, ...(b.without ?? [])],
});

/** An empty `without` stays, because it says that no fault may be left out. */
const tidy = ({ atLeast = {}, atMost = {}, with: means = [], without, tests }: Effort): Effort => ({
  ...(Object.keys(atLeast).length === 0 ? {} : { atLeast }),
  ...(Object.keys(atMost).length === 0 ? {} : { atMost }),
  ...(means.length === 0 ? {} : { with: means }),
  ...(without === undefined ? {} : { without }),
  ...(tests === undefined ? {} : { tests }),
});

const hasMeans = ({ with: means = [] }: Effort, name: string): boolean =>
  means.includes(name) || (name === LEDGER_WITHOUT_FREE && means.includes(LEDGER));

/** The most that both efforts reach. */
export function commonEffort(a: Effort, b: Effort): Effort {
  const shared = (side: 'atLeast' | 'atMost', pick: (x: number, y: number) => number) =>
    Object.fromEntries(
      Object.entries(a[side] ?? {}).flatMap(([name, value]) => {
        const other = amountIn(b[side], name);
        return other === undefined ? [] : [[name, pick(value, other)]];
      }),
    );
  return tidy({
    atLeast: shared('atLeast', Math.min),
    atMost: shared('atMost', Math.max),
    with: [...new Set([...(a.with ?? []), ...(b.with ?? [])])].filter((name) => hasMeans(a, name) && hasMeans(b, name)),
    without: a.without && b.without && [...new Set([...a.without, ...b.without])],
    tests: a.tests &&
      b.tests && [...new Map([...a.tests, ...b.tests].map((each) => [JSON.stringify(each), each])).values()],
  });
}

const amountIn = (amounts: Effort['atLeast'], name: string): number | undefined =>
  amounts !== undefined && Object.hasOwn(amounts, name) ? amounts[name] : undefined;

const amountText = (value: number): string => (value === Number.MAX_SAFE_INTEGER ? 'unlimited' : String(value));

/** One sentence for each respect in which the run has tried less than the policy asks for. */
export function weaknesses(asked: Effort, done: Effort): readonly string[] {
  const known = { ...done.atLeast, ...done.atMost };
  const isShallower = (known.depth ?? 0) < (asked.atLeast?.depth ?? 0);
  const beyond = (side: 'atLeast' | 'atMost', words: string, isWeaker: (is: number, bound: number) => boolean) =>
    Object.entries(asked[side] ?? {}).flatMap(([name, bound]) => {
      const value = amountIn(known, name);
      const demand = `must be ${words} ${amountText(bound)}`;
      if (value !== undefined) return isWeaker(value, bound) ? [`${name} is ${amountText(value)}, and ${demand}`] : [];
      /** The sentence about the depth says why the deeper levels are missing. */
      if (isShallower && (name.startsWith(SHARE) || name.startsWith('samples'))) return [];
      const meant = misspeltName(name, Object.keys(known));
      return [`${name} ${demand}, and this run has none${meant ? ` (the nearest known name is "${meant}")` : ''}`];
    });
  const lacking = (asked.with ?? [])
    .filter((name) => !hasMeans(done, name))
    .map((name) => (name === LEDGER && hasMeans(done, LEDGER_WITHOUT_FREE) ? '`free` in its ledger' : name));
  const mayBeLeftOut = (fault: string): boolean =>
    asked.without === undefined || asked.without.some((each) => fault === each || fault.endsWith(`: ${each}`));
  const leftOut = (done.without ?? []).filter((fault) => !mayBeLeftOut(fault));
  return [
    ...beyond('atLeast', 'at least', (is, bound) => is < bound),
    ...beyond('atMost', 'at most', (is, bound) => is > bound),
    ...(lacking.length === 0 ? [] : [`it ran without ${lacking.join(', ')}`]),
    ...(leftOut.length === 0 ? [] : [`it leaves out faults that the policy asks for: ${leftOut.join(', ')}`]),
  ];
}

/** What a later run could lower without a no. */
export function leftOpen(asked: Effort, done: Effort): readonly string[] {
  const bounded = { ...asked.atLeast, ...asked.atMost };
  const amounts = Object.keys({ ...done.atLeast, ...done.atMost }).filter((name) => !Object.hasOwn(bounded, name));
  const summed = amounts.map((name) => {
    if (name.startsWith(SHARE)) return 'the share of planned schedules played';
    if (name.startsWith('faults.')) return 'the faults left out';
    return name.startsWith('limits.') || SCENARIO_LIMITS.includes(name) ? 'the limits' : name;
  });
  const faults = done.without !== undefined && asked.without === undefined ? ['the faults left out'] : [];
  const means = (done.with ?? []).filter((name) => asked.with?.includes(name) !== true);
  const test =
    done.tests !== undefined && !asked.tests?.length ? ['edits of the test itself'] : scriptsLeftOpen(asked, done);
  return [...new Set([...summed, ...faults, ...means, ...test])];
}

function scriptsLeftOpen(asked: Effort, done: Effort): readonly string[] {
  const scriptsOf = ({ tests = [] }: Effort): readonly string[] =>
    tests.flatMap(Object.keys).filter((path) => path.endsWith(ITS_SCRIPT));
  const held = scriptsOf(asked);
  return scriptsOf(done)
    .filter((script) => !held.includes(script))
    .map((script) => `edits of ${script}`);
}
