/** What a run cannot have shown, from the rows of the table that found no pause point. A short report shows only the first lines. */

import * as z from 'zod';
import { WITHOUT_POWER_LOSS } from '../harness/power/coverage.ts';
import { addressText } from '../io/address.ts';
import type { Contact } from '../io/socket-watch.ts';
import { WITHOUT_TIME } from './cases/time.ts';
import { ignoredFields } from './file/fields.ts';
import { REQUEST_FAULTS, STORE_FAULTS } from './interruptions/table.ts';
import { RECORDS, type Records } from './trial/history.ts';
import type { HooksTarget, HooksTrial, Learnt } from './trial/trial.ts';

const lines = z.array(z.string()).readonly().default([]);

/** Stored results of earlier releases have `sight` in the place of `records`. */
export const learntSchema: z.ZodType<Learnt> = z
  .strictObject({
    sight: z.enum(RECORDS).nullish(),
    records: z.enum(RECORDS).nullable().default(null),
    canReserve: z.boolean().default(false),
    hasLedger: z.boolean().default(false),
    hasFiles: z.boolean().default(false),
    relayed: lines,
    wayToRelay: z.string().nullable().default(null),
    bypasses: lines,
    ofFile: lines,
    unmovedClocks: lines,
    unseen: lines,
  })
  .transform(({ sight, records, ...learnt }) => ({ ...learnt, records: records ?? sight ?? null }));

const FAULTS = 'lost requests, lost replies and errors';

const ERRORS_OF_FILES =
  'an error when the hooks read from the data folder, so a lookup that answers absent after an error would pass. Writes there meet an error only in SQLite with a journal file, only in a module or a command, and never in reverse';

const ONE_INSTANCE =
  'several replicas of the hooks: concurrent calls went to one instance, so a lock within one process passes. A module or a command can have `replicas: 2`';

const BEYOND_RECORDS: Readonly<Record<Records, readonly string[]>> = {
  'test provider': [
    'what your real provider does with keys, expiry and late requests. The test provider took its place',
  ],
  mock: [
    'when the holds of your real provider expire, and without a preset whether it forgets keys. A mock took its place',
  ],
  list: [],
  answers: [
    'the books, and so a second effect: only return values were checked. A `ledger`, or "list" in a file, shows the books',
  ],
};

const NO_MONEY =
  'their own balances: none was checked, so a double debit would pass. The option `ledger` checks the money';

function wayToRelay({ isElsewhere, runsInHarness }: HooksTarget): string {
  if (isElsewhere === true) return 'Give the command of the hooks in an effects file, with their service or store';
  return runsInHarness === true
    ? 'Give the URL of an HTTP service as the option `provider`, or that of a store as `database`'
    : 'In an effects file, name an HTTP service by "upstream", or a store by "kind". A test has the options `provider` and `database`';
}

function bypassLine({ address, isHttp }: Contact): string {
  const remedy = isHttp
    ? 'If that service keeps money, give its URL as the option `provider`, and call `providerUrl`'
    : 'If that is their store, give its URL as the option `database`, and connect to `databaseUrl`';
  return `${addressText(address)}, which the hooks call directly: no request there has met a fault, such as a lost reply or an error of the ${isHttp ? 'service' : 'store'}. ${remedy}`;
}

function leftOutOfFile({ source: { file } }: HooksTarget): readonly string[] {
  const ignored = file === undefined ? [] : ignoredFields(file);
  const hasWebhooks = file?.spec.services.some(({ webhook }) => webhook !== undefined) === true;
  return [
    ...(ignored.length > 0
      ? [`what the file says at ${ignored.join(', ')}: only \`finality test effects\` obeys that`]
      : []),
    ...(hasWebhooks ? ['webhooks that come late, twice or out of order: `finality test effects` tries those'] : []),
  ];
}

export function learntIn(trial: HooksTrial): Partial<Learnt> {
  const { records, accounts, fixture, hasSentRequests } = trial.driver;
  const target = trial.options.target as HooksTarget;
  const isReplicated = (target.replicas ?? 1) > 1 || target.isElsewhere === true;
  const isOneOfPossiblyMany = !isReplicated && (fixture.stores.length > 0 || fixture.service !== undefined);
  return {
    records,
    canReserve: trial.canReserve,
    hasLedger: accounts !== undefined,
    hasFiles: fixture.hasFiles,
    relayed: [...(hasSentRequests ? ['request'] : []), ...fixture.stores.map(({ kind }) => kind)],
    wayToRelay: wayToRelay(target),
    bypasses: fixture.bypasses.map(bypassLine),
    ofFile: leftOutOfFile(target),
    unmovedClocks: [...trial.unmovedClocks],
    unseen: [...trial.unseen, ...(isOneOfPossiblyMany ? [ONE_INSTANCE] : [])],
  };
}

/** The line for hooks at which no row with a fault can run. A bypass that was seen says the same more exactly. */
function faultsLeftOut({ relayed, bypasses, wayToRelay, hasFiles }: Learnt): readonly string[] {
  const canRun = [...REQUEST_FAULTS, ...STORE_FAULTS].some(({ at }) => at.some((kind) => relayed.includes(kind)));
  if (canRun || bypasses.length > 0 || wayToRelay === null) return [];
  const where = hasFiles
    ? 'a service or a store outside the data folder, if the hooks have one'
    : 'a service or a store';
  return [`${FAULTS} on the way to ${where}: no request of the hooks has met a fault. ${wayToRelay}`];
}

/** The largest gap comes first. `judged` has the ids of the cases with a verdict. */
export function notTested(learnt: Learnt, judged: readonly string[]): readonly string[] {
  const { records, hasLedger, hasFiles, bypasses, unmovedClocks, unseen } = learnt;
  const faults = faultsLeftOut(learnt);
  const money = [
    ...(records === null || (records === 'answers' && hasLedger) ? [] : BEYOND_RECORDS[records]),
    ...(hasLedger || judged.includes('hooks-balance') ? [] : [NO_MONEY]),
  ];
  const clocks =
    unmovedClocks.length > 0 ? unmovedClocks : [`${WITHOUT_TIME}: no clock was moved. The case hooks-time does that`];
  /** Hooks with files in their data folder are likely to have nothing else. */
  const largest = hasFiles ? [...money, ...clocks, ...faults] : [...faults, ...money, ...clocks];
  return [
    ...bypasses.toSorted(),
    ...largest.toSpliced(1, 0, ...learnt.ofFile),
    ...(hasFiles ? [ERRORS_OF_FILES] : []),
    ...unseen.toSorted(),
    'the hooks without the sink kit or the sidecar, which runs the protocol for them',
    ...(judged.includes('hooks-reverse') ? [] : ['compensations by the hook reverse']),
    WITHOUT_POWER_LOSS,
  ];
}
