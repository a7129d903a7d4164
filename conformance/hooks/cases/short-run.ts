/**
 * The cases of the short run, which `cases: ['short']` selects for daily work. They were chosen by how many faults of `test/corpus/hooks`
 * each case catches, and by how long the case takes.
 *
 * The selection depends on where the money is. Hooks that send requests meet faults in those requests, and hooks with a store meet faults
 * in their statements. Hooks with both mostly have jobs, so their run leaves out the two cases that interrupt most jobs, and needs no lanes.
 */
import type { CaseRow, Omissions } from '../../harness/role.ts';
import type { Learnt } from '../record/learnt.ts';

/** What the selection depends on. The first case finds both out, since the hooks may call the test provider without any option. */
export type Backends = Pick<Learnt, 'hasStore' | 'sendsRequests'>;

const FOR_ALL_HOOKS = [
  'hooks-plain',
  'hooks-restart-between-tries',
  'hooks-overtaking',
  'hooks-reverse',
  'hooks-repeats',
];

/** The keys say whether the hooks send requests, have a store, do both, or do neither. */
const FURTHER_CASES = {
  neither: ['hooks-balance', 'hooks-last-funds', 'hooks-release-meets-reserve', 'hooks-time'],
  requests: [
    'hooks-reserve-meets-silence',
    'hooks-post-meets-silence',
    'hooks-release-meets-silence',
    'hooks-lookup-meets-silence',
    'hooks-reserve-meets-faults',
    'hooks-post-meets-faults',
    'hooks-declined',
    'hooks-time',
    'hooks-last-funds',
    /** These two apply to a service that the hooks reach by another protocol than HTTP/1.1, whose requests meet no other fault. */
    'hooks-reserve-statements',
    'hooks-post-statements',
  ],
  store: [
    'hooks-reserve-statements',
    'hooks-post-statements',
    'hooks-lookup-statements',
    'hooks-last-funds',
    'hooks-time',
  ],
  both: [
    'hooks-reserve-statements',
    'hooks-reserve-meets-silence',
    'hooks-post-meets-silence',
    'hooks-post-meets-faults',
  ],
} as const;

/** The cases that the short run has for some hooks. */
export const SHORT_RUN_IDS: ReadonlySet<string> = new Set([...FOR_ALL_HOOKS, ...Object.values(FURTHER_CASES).flat()]);

function furtherCasesFor({ hasStore, sendsRequests }: Backends): readonly string[] {
  if (hasStore) return sendsRequests ? FURTHER_CASES.both : FURTHER_CASES.store;
  return sendsRequests ? FURTHER_CASES.requests : FURTHER_CASES.neither;
}

/** Without `backends`, this says whether the short run has the case for any hooks. */
export function isInShortRun({ id }: Pick<CaseRow, 'id'>, backends?: Backends): boolean {
  if (backends === undefined) return SHORT_RUN_IDS.has(id);
  return FOR_ALL_HOOKS.includes(id) || furtherCasesFor(backends).includes(id);
}

/** The line under `Not tested` gives these examples of what is left out, unless the user has added the case. */
const EXAMPLES = {
  'hooks-time': 'skips of time',
  'hooks-slow-call': 'slow calls',
  'hooks-many-orders': 'many orders',
} as const;

/** Returns the one line under `Not tested` that stands for everything which the short run has left out. */
export function gapOfShortRun({ cases, hasNoSearch }: Omissions): string {
  const ofCases = Object.entries(EXAMPLES).flatMap(([id, example]) => (cases.includes(id) ? [example] : []));
  const examples = [...ofCases, ...(hasNoSearch ? ['generated schedules'] : [])];
  const suchAs = examples.length === 0 ? '' : ` (${[...examples, 'and more'].join(', ')})`;
  return `what the short run leaves out${suchAs}: run the whole suite`;
}
