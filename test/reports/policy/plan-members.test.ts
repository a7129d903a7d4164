import { expect, test } from 'vitest';
import { effortOf, unconstrainedEffort, weaknesses } from '../../../reports/policy/effort.ts';
import { classified, PLAN_FIELDS, type PlanFieldTable, type PlanKind } from '../../../reports/policy/plan-members.ts';

const EFFECTS = { isPruned: true, only: null };
const COMPOSITES = { children: 2 };
const rules = (fails: boolean, ...accepted: string[]) => ({ fails, accepted });
const closure = (A7: boolean) => ({ kind: 'within the bounds', fairness: { A7 } });

/** The member, a value, a weaker value, and the rest of the plan. */
const WEAKENED: readonly (readonly [path: `${PlanKind}.${string}`, strong: unknown, weak: unknown, rest?: object])[] = [
  ['campaign.scenarios', [{ faults: { loss: 2 } }], [{ faults: { loss: 1 } }]],
  ['campaign.corpus', [{}], []],
  ['conformance.depth', 2, 1, EFFECTS],
  ['conformance.samples', 200, 10, EFFECTS],
  ['conformance.only', [{}, {}], [{}], EFFECTS],
  ['conformance.corpus', [{}], undefined],
  ['conformance.probe', 'sh probe.sh', null],
  ['conformance.isPruned', false, true],
  ['conformance.effort', { with: ['ledger'] }, undefined],
  ['conformance.realTime', undefined, true, EFFECTS],
  ['conformance.isContained', true, false, EFFECTS],
  ['conformance.as', 'bank', 'shop'],
  ['verification.settings.runs', 100, 0],
  ['verification.settings.participants', 3, 2],
  ['verification.settings.closure', 'small', 'left out'],
  ['verification.settings.closure', closure(false), closure(true)],
  ['verification.settings.liveness', true, false],
  ['verification.settings.deadlock', true, undefined],
  ['comparison.bounds', undefined, { losses: 1 }, COMPOSITES],
  ['comparison.bounds', { losses: 2 }, { losses: 1 }, COMPOSITES],
  ['comparison.bounds', { lostReplies: 'all' }, { lostReplies: 'of writes' }, COMPOSITES],
  ['comparison.settings', [{ bounds: { a: 1, b: 1 } }], [{ bounds: { a: 1 } }, { bounds: { b: 1 } }]],
  ['comparison.accepted', ['TB'], ['TB', 'dishonest-coordinator'], COMPOSITES],
  ['comparison.mostStates', 200_000, 1_000],
  ['comparison.vectors', true, undefined],
  ['comparison.sink.probe', 'sh probe.sh', null],
  ['comparison.sink.effort', { with: ['--kill-cmd'] }, undefined],
  ['trace.draft', undefined, 'published'],
  ['trace.trust', undefined, 'certificate'],
  ['trace.trust', 'certificate', 'relay'],
  ['trace.trust', 'reread', undefined],
  ['trace.named', ['T1'], []],
  ['trace.rogueCoordinator', undefined, true],
  ['proof.effort', { with: ['losses'] }, {}],
  ['lint.draft', 'reference', 'published'],
  ['matrix.participants', 3, 2],
];

function effortWith(path: string, value: unknown, rest: object = {}) {
  const [kind, ...names] = path.split('.');
  const plan = { ...rest, ...Object(names.reduceRight((inner, name) => ({ [name]: inner }), value)) };
  const origin = { release: '0.9.0', job: null, artifact: null, files: [], build: 'files', shard: null } as const;
  return effortOf({ header: { kind: kind as PlanKind, plan, ...origin }, units: [], about: [], checks: [], end: null });
}

test.for(WEAKENED)(
  '%s: a policy from %j refuses %j, and an older policy leaves that open',
  ([path, strong, weak, rest]) => {
    const [asked, weaker] = [effortWith(path, strong, rest), effortWith(path, weak, rest)];
    expect(weaknesses(asked, asked)).toEqual([]);
    expect(weaknesses(asked, weaker)).not.toEqual([]);
    expect(weaknesses({}, weaker)).toEqual([]);
    expect(unconstrainedEffort({}, asked)).not.toEqual([]);
  },
);

const WITH_WARNING_RULES = Object.entries(PLAN_FIELDS)
  .filter(([kind, members]) => kind !== 'main' && 'warningRules' in members)
  .map(([kind]) => `${kind}.warningRules`);

test.for(WITH_WARNING_RULES)('%s: a policy refuses each accepted warning that it does not list', (path) => {
  const accepting = (...ids: string[]) => effortWith(path, rules(true, ...ids));
  const asked = accepting('a', 'b:1');
  for (const done of [asked, accepting(), accepting('a:2')]) expect(weaknesses(asked, done)).toEqual([]);
  for (const done of [accepting('a', 'c'), accepting('b'), accepting('b:2')])
    expect(weaknesses(asked, done)).not.toEqual([]);
  expect(weaknesses({}, asked)).not.toEqual([]);
});

const comparedIn = (members: PlanFieldTable, prefix: string): readonly string[] =>
  Object.entries(members).flatMap(([name, treatment]) => {
    if ('members' in treatment) return comparedIn(treatment.members, `${prefix}.${name}`);
    return 'effortOf' in treatment ? [`${prefix}.${name}`] : [];
  });

test('each member that adds to the effort has a row above', () => {
  const { main: _sameAsCampaign, ...kinds } = PLAN_FIELDS;
  const compared = Object.entries(kinds).flatMap(([kind, members]) => comparedIn(members, kind));
  expect(new Set([...WEAKENED.map(([path]) => path), ...WITH_WARNING_RULES])).toEqual(new Set(compared));
});

test('the compiler refuses a member without a decision, also an optional or a nested one', () => {
  const added: { readonly isLenient?: true } = {};
  // @ts-expect-error
  classified('lint', { document: 'act.json', ...added });
  // @ts-expect-error
  classified('verification', { settings: { runs: 1, ...added } });
  expect(classified('verification', { settings: { runs: 1 } })).toEqual({ settings: { runs: 1 } });
});
