/** The gaps of one run, each with a remedy that its vendor can follow. The limits that every run has are in the manual. */

import { FREE_NOT_TESTED } from '../../properties/results/ledger-effort.ts';
import { WITHOUT_POWER_LOSS } from '../harness/power/coverage.ts';
import { addressText, remoteHostOf } from '../io/address.ts';
import type { Contact } from '../io/socket-watch.ts';
import { CHECK_SLOW_CALLS_YOURSELF, WITHOUT_SLOW_CALL } from './cases/slow-call.ts';
import { WITHOUT_TIME } from './cases/time.ts';
import { ignoredFields } from './file/fields.ts';
import { REQUEST_FAULTS, STORE_FAULTS } from './interruptions/table.ts';
import type { Learnt } from './learnt.ts';
import { gapOfService, insideGap, mayEnterService, ONE_PROCESS_OF_SERVICE } from './provider/inside-service.ts';
import { addressOf } from './provider/vendor-service.ts';
import type { HooksTarget } from './target.ts';
import type { Records } from './trial/history.ts';
import type { HooksTrial } from './trial/trial.ts';

const FAULTS = 'lost requests, lost replies and errors';

const ERRORS_OF_FILES =
  'an error when the hooks read from the data folder, so a lookup that answers absent after an error would pass. Check yourself that lookup throws then';

const GENERAL_LIMITS = 'what no run covers: see docs/limits.md';

const ONE_INSTANCE =
  'several replicas of the hooks: concurrent calls went to one instance, so a lock within one process passes. A module or a command can have `replicas: 2`';

const ONE_CONNECTION =
  'a concurrent call that overtakes the held call, if both share one connection, as in gRPC. A module or a command with `replicas: 2` has two';

const BEYOND_RECORDS: Readonly<Record<Records, readonly string[]>> = {
  'test provider': [
    'what your real provider does with keys, expiry and late requests. The test provider took its place. Give the URL of a sandbox as `provider`',
  ],
  mock: [
    'when the holds of your real provider expire, and without a preset whether it forgets keys. A mock took its place. Give the URL of a sandbox as "upstream"',
  ],
  list: [],
  answers: [
    'the books, and so a second effect: only return values were checked. A `ledger`, or "list" in a file, shows the books',
  ],
};

const OWN_LINKS =
  'requests that follow a link: a response of the service links to its own address, which leads past the relay. If the hooks follow such links, let them take only the path, and send it to `providerUrl`';

const WITHOUT_REVERSE = 'compensations by the hook reverse. The case hooks-reverse tests them, or says why it cannot';

const NO_MONEY =
  'their own balances: none was checked, so a double debit would pass. The option `ledger` checks the money';

const withoutFree = (canReverse: boolean): string =>
  `${FREE_NOT_TESTED}, and so ${canReverse ? 'what reverse pays back, and ' : ''}two orders that compete for the last funds. If your accounts have a limit, let \`ledger.balance\` return \`free\` too`;

function wayToRelay({ isElsewhere, runsInHarness, vendorService }: HooksTarget): string {
  if (vendorService !== undefined) return 'Let the hooks call `providerUrl`';
  if (isElsewhere === true) return 'Give the command of the hooks in an effects file, with their service or store';
  return runsInHarness === true
    ? 'Give the URL of an HTTP service as the option `provider`, or that of a store as `database`'
    : 'In an effects file, name an HTTP service by "upstream", or a store by "kind". A test has the options `provider` and `database`';
}

function isAddressOf(url: string, { address }: Contact): boolean {
  const own = addressOf(new URL(url));
  return 'port' in address && address.port === own.port && remoteHostOf(address) === remoteHostOf(own);
}

/** An option that is set leads to one server already, so it is never the remedy for another address. */
function remedyForBypass(contact: Contact, { driver: { fixture, hooked } }: HooksTrial): string {
  const { service, stores } = fixture;
  if (service !== undefined && isAddressOf(service.directUrl, contact))
    return 'That is their service: let the hooks send every request to `providerUrl`';
  if (stores.some(({ directUrl }) => URL.canParse(directUrl) && isAddressOf(directUrl, contact)))
    return 'That is their store: let the hooks connect only to `databaseUrl`';
  if (contact.isHttp)
    return service === undefined
      ? 'If that service keeps money, give its URL as the option `provider`, and call `providerUrl`'
      : 'If that second service keeps money too, run the suite once more with the relay before that service';
  return hooked.stores?.size
    ? 'If that is a further store, give all stores by name, as in `database: { books: …, cache: URL }`, and connect to `databaseUrls.cache`'
    : 'If that is their store, give its URL as the option `database`, and connect to `databaseUrl`';
}

function bypassLine(contact: Contact, trial: HooksTrial): string {
  const server = contact.isHttp ? 'service' : 'store';
  return `${addressText(contact.address)}, which the hooks call directly: no request there has met a fault, such as a lost reply or an error of the ${server}. ${remedyForBypass(contact, trial)}`;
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
  const { records, accounts, fixture, hasSentRequests, canReverse } = trial.driver;
  const target = trial.options.target as HooksTarget;
  const isReplicated = (target.replicas ?? 1) > 1 || target.isElsewhere === true;
  const hasServer = fixture.stores.length > 0 || fixture.service !== undefined;
  const isOneOfPossiblyMany = !isReplicated && hasServer;
  const mayShareConnection = !isReplicated && fixture.relay?.asStore !== undefined;
  return {
    records,
    canReserve: trial.canReserve,
    canReverse,
    needsOwnHost: target.vendorService?.host.needsOwnHost === true,
    hasLedger: accounts !== undefined,
    lacksFree: accounts?.hasFree === false,
    holdsService: fixture.storesOfService.length > 0,
    whyServiceIsDirect: trial.whyServiceIsDirect,
    gapOfService: gapOfService(target),
    callsOtherMachine: fixture.hasRemoteBypass,
    hasFiles: fixture.hasFiles,
    relayed: [...(hasSentRequests ? ['request'] : []), ...fixture.stores.map(({ kind }) => kind)],
    wayToRelay: wayToRelay(target),
    ownLinks: fixture.relay?.http.ownLinks.wasSeen ? [OWN_LINKS] : [],
    bypasses: fixture.bypasses.map((contact) => bypassLine(contact, trial)),
    ofFile: leftOutOfFile(target),
    unmovedClocks: [...trial.unmovedClocks],
    unseen: [
      ...trial.unseen,
      ...(isOneOfPossiblyMany ? [ONE_INSTANCE] : []),
      ...(mayEnterService(target) ? [ONE_PROCESS_OF_SERVICE] : []),
      ...(mayShareConnection ? [ONE_CONNECTION] : []),
    ],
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

function insideLeftOut({ holdsService, whyServiceIsDirect, gapOfService }: Learnt): readonly string[] {
  if (whyServiceIsDirect !== null) return [insideGap(whyServiceIsDirect)];
  return holdsService || gapOfService === null ? [] : [gapOfService];
}

function slowCallLeftOut({ relayed, records, hasLedger }: Learnt, judged: readonly string[]): readonly string[] {
  const isProviderOurs = records === 'test provider' || records === 'mock';
  const hasServer = relayed.some((kind) => kind !== 'request' || !isProviderOurs);
  if (!hasServer || judged.includes('hooks-slow-call')) return [];
  const remedy = hasLedger ? CHECK_SLOW_CALLS_YOURSELF : 'With a `ledger`, the case hooks-slow-call tries that';
  return [`${WITHOUT_SLOW_CALL}. ${remedy}`];
}

/** The largest gap comes first. `judged` has the ids of the cases with a verdict. */
export function notTested(learnt: Learnt, judged: readonly string[]): readonly string[] {
  const { records, hasLedger, hasFiles, canReverse, ownLinks, bypasses, unmovedClocks, unseen } = learnt;
  const faults = faultsLeftOut(learnt);
  const money = [
    ...(records === null || (records === 'answers' && hasLedger) ? [] : BEYOND_RECORDS[records]),
    ...(hasLedger || records === null || judged.includes('hooks-balance') ? [] : [NO_MONEY]),
  ];
  const hasTriedToSkip = unmovedClocks.length > 0 || judged.includes('hooks-time');
  const clocks = hasTriedToSkip
    ? unmovedClocks
    : [`${WITHOUT_TIME}: no clock was moved. The case hooks-time does that`];
  /** Hooks with files in their data folder are likely to have nothing else. */
  const largest = hasFiles ? [...money, ...clocks, ...faults] : [...faults, ...money, ...clocks];
  return [
    ...ownLinks,
    ...bypasses.toSorted(),
    ...largest.toSpliced(1, 0, ...learnt.ofFile),
    ...insideLeftOut(learnt),
    ...(learnt.lacksFree ? [withoutFree(canReverse)] : []),
    ...(hasFiles ? [ERRORS_OF_FILES] : []),
    ...[...unseen, ...slowCallLeftOut(learnt, judged)].toSorted(),
    ...(canReverse && !judged.includes('hooks-reverse') ? [WITHOUT_REVERSE] : []),
    ...(hasFiles ? [WITHOUT_POWER_LOSS] : []),
    GENERAL_LIMITS,
  ];
}
