/**
 * What a case is, and when it applies. A case lists its *needs*, and is skipped with a reason if the hooks lack one. For example, a case
 * with the needs `['holds', 'kills']` is skipped for post-only hooks, and for hooks that run already at a URL.
 */
import type { CaseRow } from '../../harness/case-row.ts';
import { RULE_OF_HOOK } from '../record/violation.ts';
import type { CaseDemands, HooksTrial } from '../trial/trial.ts';
import { WHY_NO_STORE } from './store-faults.ts';

/** Returns why a case with this need does not apply, or null if the hooks meet the need. */
type Need = (trial: HooksTrial) => string | null;

/** These needs can be checked before the hooks start, which saves a start for each case that does not apply. */
const NEEDS_BEFORE_START = {
  /** The hooks send HTTP requests that pass the harness. */
  requests: ({ driver }) =>
    driver.sendsRequests ? null : 'only for hooks that call a `provider`, the test provider or a mock',
  /** The harness simulates the provider, so it can decline an order or let a day pass there. */
  'provider records': ({ driver }) =>
    driver.hasProviderRecords ? null : 'only for hooks that call the test provider or a mock',
  /** The hooks have a store. A service that they reach by another protocol than HTTP/1.1, such as gRPC, counts as one. */
  database({ setup, findings }) {
    const { stores, vendorService } = setup.backends;
    const mayWriteToService = vendorService !== undefined && !findings.speaksOnlyHttp;
    return stores.size > 0 || mayWriteToService ? null : WHY_NO_STORE;
  },
  /** The hooks have a real store or a real service. */
  server({ setup }) {
    const { stores, vendorService } = setup.backends;
    return stores.size > 0 || vendorService !== undefined ? null : 'only for hooks with a `provider` or a `database`';
  },
  reverse({ driver }) {
    if (!driver.canReverse) return 'only for hooks with reverse';
    return driver.records === 'mock' ? 'reverse is not tested at a mock' : null;
  },
  ledger: ({ setup }) => (setup.books.hasLedger ? null : 'only for hooks with a `ledger`'),
} as const satisfies Record<string, Need>;

const NEEDS = {
  ...NEEDS_BEFORE_START,
  holds: ({ canReserve }) => (canReserve ? null : 'only for hooks that can reserve'),
  /** The suite can read the fields of a payment, such as its amount, and so can compare them with the act. */
  acts: ({ driver, setup }) =>
    driver.records === 'answers' && !setup.books.hasLedger
      ? 'only for hooks that have a `ledger`, that call the test provider or a mock, or whose effects file has "list"'
      : null,
  /** The user has not left out the fault by which the provider declines a request. */
  refusals: ({ setup }) => (setup.limits.allowsFault('refused') ? null : 'the file leaves out "refused"'),
  /** A ledger or an invariant shows the balances, or `funds.ts` can measure one. */
  balance({ driver, seesBalances, canReserve, setup }) {
    const canMeasureFunds = canReserve && !driver.sendsRequests && setup.books.sampleAct === undefined;
    return seesBalances || canMeasureFunds
      ? null
      : 'only for hooks whose balances the test can read; a `ledger` shows them, as an option of a test or in an effects file';
  },
  kills: ({ options }) => options.target.cannotCrash,
} as const satisfies Record<string, Need>;

export interface HooksCase extends CaseRow, CaseDemands {
  readonly id: string;
  readonly needs: readonly (keyof typeof NEEDS)[];
  run(trial: HooksTrial): Promise<unknown>;
}

/** Returns the reason for the first of these needs that the hooks lack, or null if they meet all. */
export const whyNotApplicable = (needs: HooksCase['needs'], trial: HooksTrial): string | null =>
  needs.map((need) => NEEDS[need](trial)).find((why) => why !== null) ?? null;

/** The case gets the id `hooks-ID`. Its `clauses` are the rules that it checks, which are all rules, since every call is checked by all. */
export function defineCase(id: string, title: string, needs: HooksCase['needs'], run: HooksCase['run']): HooksCase {
  const needsBeforeStart = needs.filter((need) => need in NEEDS_BEFORE_START);
  return {
    id: `hooks-${id}`,
    title,
    clauses: Object.values(RULE_OF_HOOK).filter((rule) => rule !== RULE_OF_HOOK.reverse || needs.includes('reverse')),
    hint: 'see the duties in docs/hooks.md',
    needs,
    clockForJobs: 'on demand',
    whyNotStarted: (trial) => whyNotApplicable(needsBeforeStart, trial),
    run,
  };
}
