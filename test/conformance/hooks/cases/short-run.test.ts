/** The share of the corpus that the short run catches, counted from the records in `caught-by.json`, and its line under `Not tested`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LEAST_CASES_FOR_LANES } from '../../../../conformance/harness/runner/suite.ts';
import { HOOKS_CASES } from '../../../../conformance/hooks/cases/cases.ts';
import { type Backends, isInShortRun, SHORT_RUN_IDS } from '../../../../conformance/hooks/cases/short-run.ts';
import { notTested } from '../../../../conformance/hooks/not-tested.ts';
import { learntSchema } from '../../../../conformance/hooks/record/learnt.ts';
import { inCorpus } from '../../../corpus.ts';
import { CASE_IDS } from '../shares.ts';
import { NEED_STORY } from '../without-stories.ts';

const OWN_FILES: Backends = { hasStore: false, sendsRequests: false };
const REQUESTS: Backends = { hasStore: false, sendsRequests: true };
const STORE: Backends = { hasStore: true, sendsRequests: false };
const BOTH: Backends = { hasStore: true, sendsRequests: true };

/** As `adapters/stacks.mjs` and each `packages/STACK/suite.js` set the options `provider` and `database`. */
const BACKENDS_OF_STACK: Readonly<Record<string, Backends>> = {
  http: REQUESTS,
  table: BOTH,
  python: OWN_FILES,
  redis: STORE,
  wallet: BOTH,
  cards: REQUESTS,
  seats: REQUESTS,
  stock: STORE,
};

interface Fault {
  readonly batch: string;
  readonly name: string;
  readonly backends: Backends;
}

const read = <Content>(batch: string, file: string): Content =>
  JSON.parse(readFileSync(inCorpus(`hooks/${batch}/${file}`), 'utf8'));

/** These hooks run without options. They call the test provider, unless their label says that they keep their own books. */
const faultsWithLabels = (batch: string): readonly Fault[] =>
  read<readonly { name: string; right: boolean; store?: string }[]>(batch, 'expected.json')
    .filter(({ right }) => !right)
    .map(({ name, store }) => ({ batch, name, backends: store === 'own' ? OWN_FILES : REQUESTS }));

const faultsOnStacks = (batch: string, names: readonly string[]): readonly Fault[] =>
  names.map((name) => {
    const [stack = ''] = name.split('/');
    return { batch, name, backends: BACKENDS_OF_STACK[stack] ?? expect.unreachable(`${name} has an unknown stack`) };
  });

const bugsOfAdapters = read<{ bugs: object }>('adapters', 'plan.json').bugs;
const bugsOfPackages = read<{ bugs: readonly { stack: string; variant: string }[] }>('packages', 'plan.json').bugs;
const planOfQueues = read<Record<string, { isRight: boolean }>>('queues', 'plan.json');
const bugsOfQueues = Object.keys(planOfQueues).filter((name) => !planOfQueues[name]?.isRight);

/** These include the few faults that the whole suite does not catch either. */
const FAULTS = [
  ...['blind', 'reported', 'reported-barriers', 'reported-captures'].flatMap(faultsWithLabels),
  ...faultsOnStacks('adapters', Object.keys(bugsOfAdapters)),
  ...faultsOnStacks(
    'packages',
    bugsOfPackages.map(({ stack, variant }) => `${stack}/${variant}`),
  ),
  ...bugsOfQueues.map((name) => ({ batch: 'queues', name, backends: BOTH })),
];

const recordedCaseOf = ({ batch, name }: Fault) => read<Record<string, string>>(batch, 'caught-by.json')[name];

function isCaught(fault: Fault): boolean {
  const id = recordedCaseOf(fault);
  return id !== undefined && isInShortRun({ id }, fault.backends);
}

const page = (path: string): string =>
  readFileSync(new URL(`../../../../docs/${path}`, import.meta.url), 'utf8').replace(/\s+/g, ' ');

test('the short run catches at least 70% of the faults of the corpus', () => {
  expect(FAULTS.filter(isCaught).length / FAULTS.length).toBeGreaterThanOrEqual(0.7);
});

test('the figures state the share that the records give', () => {
  const caught = FAULTS.filter(isCaught).length;
  const caughtByWhole = FAULTS.filter(recordedCaseOf).length;
  expect(page('explanation/figures.md')).toContain(
    `at least ${caught} of ${FAULTS.length}, and the whole suite ${caughtByWhole}`,
  );
  expect(page('explanation/figures.md')).toContain(`catch ${caughtByWhole - NEED_STORY.length} without`);
});

test('the selection names only cases that exist', () => {
  expect(CASE_IDS).toEqual(expect.arrayContaining([...SHORT_RUN_IDS]));
});

const idsFor = (backends: Backends) => HOOKS_CASES.filter((each) => isInShortRun(each, backends)).map(({ id }) => id);

test.each([OWN_FILES, REQUESTS, STORE, BOTH])(
  'with %o, it begins with the case from which the others learn',
  (backends) => {
    expect(idsFor(backends)[0]).toBe('hooks-plain');
  },
);

test('requests meet faults if the hooks send any, and so do statements if the hooks have a store', () => {
  for (const backends of [REQUESTS, BOTH]) expect(idsFor(backends)).toContain('hooks-post-meets-silence');
  for (const backends of [STORE, BOTH]) expect(idsFor(backends)).toContain('hooks-reserve-statements');
});

test('hooks with both have one long case, and too few others to start lanes for them', () => {
  const [, ...others] = HOOKS_CASES.filter((each) => isInShortRun(each, BOTH));
  expect(others.filter(({ isLong }) => isLong)).toHaveLength(1);
  expect(others.length).toBeLessThan(LEAST_CASES_FOR_LANES);
});

test('one line under Not tested stands for the cases that are left out', () => {
  const learnt = learntSchema.parse({
    ...STORE,
    records: 'answers',
    hasLedger: true,
    hasReceived: true,
    relayed: ['statement'],
  });
  const judged = idsFor(STORE);
  const cases = CASE_IDS.filter((id) => !judged.includes(id));
  expect(notTested(learnt, judged)).toEqual([expect.stringContaining('minutes that pass during a call')]);
  expect(notTested(learnt, judged, { cases, hasNoSearch: true })).toEqual([
    'what the short run leaves out (slow calls, many orders, generated schedules, and more): run the whole suite',
  ]);
});

test('that line names nothing that the user has added to the short run', () => {
  const [line] = notTested(learntSchema.parse({}), [], { cases: ['hooks-many-orders'], hasNoSearch: false });
  expect(line).toBe('what the short run leaves out (many orders, and more): run the whole suite');
});

test('a gap that the whole suite has too keeps its line', () => {
  const learnt = learntSchema.parse({ ...STORE, records: 'answers', relayed: ['statement'] });
  const judged = idsFor(STORE);
  const lines = notTested(learnt, judged, { cases: CASE_IDS.filter((id) => !judged.includes(id)), hasNoSearch: true });
  expect(lines).toContain('the balances, so a double debit would pass: give a `ledger`');
});
