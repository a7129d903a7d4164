/**
 * The library function behind `finality test effects`. It reads an effects file, makes the plan and the record of the run, and starts the search over the
 * faults at the program's calls. A `Spec` is the file with its defaults filled in, and `written` is the file as the user
 * wrote it.
 */

import { dirname, resolve } from 'node:path';
import { EFFECTS_FILE } from '../../../conformance/harness/effects-file/reader/read.ts';
import { flowPartsOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { FAULT_NAMES, SYNC_FAULT_NAMES } from '../../../conformance/harness/search/faults.ts';
import { readerFromSchema } from '../../../model/files/document.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import type { TestForm } from '../../../properties/results/test-form.ts';
import { EXIT } from '../../../runs/exit.ts';
import { digestedFiles, digestOfAll, filesOfOptions } from '../../../runs/fingerprints/asked-files.ts';
import { normalFormOfScripts } from '../../../runs/fingerprints/script-form.ts';
import { filesOfCommand, isFolder, pathForRecord, type TargetFiles } from '../../../runs/fingerprints/target-files.ts';
import { normalFormOfFile, shortDigest } from '../../../runs/fingerprints/test-form.ts';
import { InputError, orThrow, usageError } from '../../../runs/input-error.ts';
import { readDocumentOrThrow } from '../../../runs/inputs/document-file.ts';
import { type Count, documentsInCorpus, integerFrom } from '../../../runs/inputs/documents.ts';
import { isBeingTerminated } from '../../../runs/interrupt.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { pathOf } from '../../../runs/library/given.ts';
import { removeOldOutputsAndCheckOptions } from '../../../runs/library/option-names.ts';
import type { Outcome, RunOptions } from '../../../runs/library/outcome.ts';
import { errorWithoutSecrets } from '../../../runs/library/target.ts';
import {
  finishTest,
  openRecordOfTest,
  parseTestLimits,
  runUntilSignalOrTimeout,
} from '../../../runs/library/test-run.ts';
import type { WarningOptions } from '../../../runs/library/warning-rules.ts';
import { notice } from '../../../runs/notices.ts';
import { secretHiderForRun } from '../../../runs/run-secrets.ts';
import type { SecretHider } from '../../../runs/secrets.ts';
import { refuseOverwriting } from '../../../runs/store/results.ts';
import { headerOfTest } from '../../../runs/store/run-header.ts';
import { withClientPlayed } from '../learn/client.ts';
import { whyNotContained } from '../sandbox/network.ts';
import { needForOwnHosts } from '../sandbox/topology.ts';
import { type EffectsPlan, ROLE, type SavedFailure, SUITE, savedFailureSchema } from '../search/plan.ts';
import type { EffectsResult } from '../search/result.ts';
import { scopeOf } from '../search/scope.ts';
import { searchEffects } from '../search/search.ts';

type Shared =
  | 'jobs'
  | 'timeout'
  | 'timeBudget'
  | 'seed'
  | 'shard'
  | 'sources'
  | 'corpus'
  | 'powerLoss'
  | 'failFast'
  | 'maxFailures';

export interface EffectsOptions extends RunOptions, WarningOptions, Pick<ConformanceOptions, Shared>, Containment {
  /** A saved failure, or a folder of them, to replay in place of the search. */
  readonly schedule?: string;
  /** The most faults in one schedule: 1, 2 (the default) or 3. */
  readonly depth?: Count;
  /** Tries only these faults. One text may have several, with commas between. */
  readonly only?: string | readonly string[];
  /** Runs every pair of faults, without pruning. */
  readonly all?: boolean;
  /** Leaves the program's clock alone, so that every wait takes real time. */
  readonly realTime?: boolean;
  /** How many schedules of three faults are sampled. */
  readonly runs?: Count;
}

export interface Containment {
  /** Run the program in a network namespace of its own. This is the default where the machine allows it. */
  readonly contain?: boolean;
  /** Says that nothing which the program can reach is a production system. */
  readonly yesSandbox?: boolean;
}

export interface EffectsTested extends Outcome<ConformanceResult> {
  /** The failures, each as the content of a file for `schedule` or `corpus`. */
  readonly schedules: EffectsResult['schedules'];
}

const DEPTH = 2;
const SAMPLES = 200;

export async function testEffects(file: string | URL, options: EffectsOptions = {}): Promise<EffectsTested> {
  removeOldOutputsAndCheckOptions('testEffects', options);
  const path = pathOf(file);
  refuseOverwriting(path, options);
  const { budgetMs, seconds, jobs, shard } = parseTestLimits(options);
  const maxFailures =
    options.failFast === true
      ? 1
      : options.maxFailures
        ? integerFrom('--max-failures', options.maxFailures, 1, 100)
        : undefined;
  const leftOut = faultsBeside(options);
  const whole = await specFrom(path, options, seconds);
  const spec = {
    ...whole,
    isSelected: leftOut.length > 0,
    unselected: leftOut.filter((fault) => !whole.without?.includes(fault)),
    without: [...new Set([...(whole.without ?? []), ...leftOut])],
  };
  const here = resolve(dirname(path));
  const { files, program } = namedFiles(path, spec, options.sources ?? []);
  const plan = planOf(pathForRecord(path), digestOfAll(digestedFiles(files)), spec, options);
  const header = headerOfTest({ files: [...files, ...filesOfOptions(options)], program }, plan, shard);
  /** The test's fingerprint uses the file as it is written, because what a client sends may differ from run to run. */
  const { written = {} } = spec.client === undefined ? spec : readDocumentOrThrow(path, EFFECTS_FILE);
  const run = openRecordOfTest(
    {
      ...header,
      test: {
        ...normalFormOfFile(ROLE, spec.source.file),
        ...normalFormOfScripts(written, path),
        ...formOfOrder(spec),
      },
    },
    options,
    'the program is still the same',
    written,
  );
  const conceal = concealingOf(spec);
  try {
    const found = await runUntilSignalOrTimeout(options, seconds, ({ signal }) =>
      searchEffects(plan, {
        spec,
        here,
        jobs,
        signal,
        isUrgent: isBeingTerminated,
        budgetMs,
        maxFailures,
        part: shard ?? undefined,
        journal: {
          recalled: (key) => run.recalled(key),
          keep: (key, value) => run.keep(key, concealRun(value, conceal)),
        },
        progress: (text) => options.onProgress?.(text),
        found: (text) => plan.only === null && notice(conceal(`found: ${text}`)),
      }),
    );
    const { schedules } = found;
    /** A replay must be told again that the upstream is a sandbox. */
    const again =
      remoteIn(spec) === undefined || !plan.isContained
        ? {}
        : { options: `--yes-sandbox ${found.result.options ?? ''}`.trim() };
    return { ...finishTest(run, { result: conceal({ ...found.result, ...again }), schedules }, options), schedules };
  } catch (error) {
    throw errorWithoutSecrets(error, conceal);
  } finally {
    run.close();
  }
}

/** Returns the faults that `--only` leaves out. They are added to the file's `without`, so that the CI gate sees that they were not tried. */
function faultsBeside({ only, powerLoss }: EffectsOptions): typeof FAULT_NAMES {
  if (only === undefined) return [];
  const faults = [...FAULT_NAMES, ...(powerLoss === true ? SYNC_FAULT_NAMES : [])];
  const names = String(only)
    .split(',')
    .map((name) => name.trim());
  const unknown = names.find((name) => !faults.some((fault) => fault === name));
  if (unknown !== undefined)
    throw usageError(
      `--only: "${unknown}" is no fault (${nearestNameAdvice(unknown, faults)})`,
      `The faults are ${faults.join(', ')}.`,
    );
  return faults.filter((fault) => !names.includes(fault));
}

/** Reads an effects file. If it has a `client`, that client is run once, and its requests complete the spec. */
export async function specFrom(path: string, options: RunOptions & Containment, seconds?: number): Promise<Spec> {
  const spec = readDocumentOrThrow(path, EFFECTS_FILE);
  if (spec.client === undefined) return spec;
  const place = { here: resolve(dirname(path)), isContained: decideContainment(options, spec) };
  return runUntilSignalOrTimeout(options, seconds, async ({ signal }) => {
    const played = await withClientPlayed(spec, { ...place, signal });
    if (signal.aborted)
      throw new InputError(
        path,
        [{ pointer: '/client', reason: `${signal.reason}`, remedy: '' }],
        options.signal?.aborted ? EXIT.interrupted : EXIT.inconclusive,
      );
    return orThrow(path, concealingOf(spec)(played.ok ? undefined : played) ?? played, EXIT.targetUnusable);
  });
}

/** Hides the secrets in a run that is stored for `--resume`. The names of calls and rules stay, since the search needs them unchanged. */
function concealRun(run: unknown, conceal: <Value>(value: Value) => Value): unknown {
  const { points, broken, alsoBroken, ending: end } = Object(run);
  return { ...conceal(Object(run)), points, broken, alsoBroken, ending: end };
}

const routesOf = (spec: Spec) => [...spec.effects, ...flowPartsOf(spec)].flatMap(({ routes }) => routes);

/** Returns the commands of the file that do not start one of the user's services. */
function otherCommandsOf(spec: Spec): readonly string[] {
  const { client, setup, recover, installed, services } = spec;
  const commands = [
    client,
    setup,
    recover,
    ...installed.map((each) => each.setup),
    ...services.map(({ sandbox }) => sandbox),
    ...routesOf(spec).map(({ run }) => run),
  ];
  return commands.filter((command) => command !== undefined);
}

const concealingOf = ({ written }: Spec): SecretHider => secretHiderForRun({ described: written });

/** Returns the effects file and the files that its commands name. They count as the program only if every service's command names a program file. */
function namedFiles(path: string, spec: Spec, sources: readonly string[]): TargetFiles {
  const here = dirname(path);
  const services = spec.ownServices.map(({ run = '', cwd = spec.cwd }) => filesOfCommand(run, here, cwd));
  const others = otherCommandsOf(spec).map((run) => filesOfCommand(run, here, spec.cwd));
  const files = [...services, ...others].flatMap((each) => each.files);
  const programs = services.map(({ program }) => program);
  const isNamed = programs.every((program) => program.length > 0);
  return { files: [path, ...files, ...sources], program: [...(isNamed ? programs.flat() : []), ...sources] };
}

/** The order of a file's fields means nothing, except that the first service gets the requests or is the script, unless a migration has put it first. */
const formOfOrder = ({ source, ownServices: [first] }: Spec): TestForm =>
  `/services/${first.name}` in source.origins ? {} : { 'the first service': shortDigest(first.name) };

interface Reach extends Partial<Pick<Spec, 'server'>> {
  readonly services: readonly Pick<Spec['services'][number], 'name' | 'upstream'>[];
}

const LOOPBACK = /^https?:\/\/(127\.0\.0\.1|localhost|\[::1\])(:\d+)?(\/|$)/;

const remoteIn = ({ services }: Reach) =>
  services.find(({ upstream }) => upstream !== undefined && !LOOPBACK.test(upstream));

/**
 * Returns whether the program will be contained in a network namespace. It throws if a real system could be reached, unless the user has given
 * `--yes-sandbox`. `needForOwnHosts` says why the services need separate hosts, which only containment can give them.
 */
export function decideContainment(
  { contain, yesSandbox }: Containment,
  spec: Reach,
  needForOwnHosts?: string,
): boolean {
  const running = spec.server?.url;
  const remote = remoteIn(spec);
  const why =
    running === undefined
      ? contain === false
        ? '--no-contain was given'
        : whyNotContained()
      : 'the server is running already';
  if (contain === true && why !== null) throw usageError(`--contain: ${why}`);
  if (why !== null && contain !== false && needForOwnHosts !== undefined)
    throw usageError(
      `each service needs a host of its own, and the harness cannot make one: ${why}.`,
      `Or let the services share one host, with --yes-sandbox. But ${needForOwnHosts}.`,
    );
  if (yesSandbox === true) return why === null;
  if (remote !== undefined)
    throw usageError(
      `every schedule has real effects at the upstream of ${remote.name}`,
      'Say --yes-sandbox if that is what it is for.',
    );
  if (why === null) return true;
  throw usageError(
    `the program cannot be contained: ${why}. Without containment, a client that ignores the base URL and the proxy variables reaches the real provider, with any key that it finds in a file.`,
    'Say --yes-sandbox if nothing that it can reach is a production system.',
  );
}

const failureFrom = (path: string): SavedFailure =>
  readDocumentOrThrow(path, { name: 'saved failure of effects', read: readerFromSchema(savedFailureSchema) });

function planOf(target: string, digest: string | null, spec: Spec, options: EffectsOptions): EffectsPlan {
  const { schedule, corpus, runs } = options;
  const depth = integerFrom('--depth', options.depth ?? (runs === undefined ? DEPTH : 3), 1, 3);
  if (runs !== undefined && depth < 3)
    throw usageError('--runs is the number of schedules with three faults: it needs --depth 3');
  const only =
    schedule === undefined ? null : (isFolder(schedule) ? documentsInCorpus(schedule) : [schedule]).map(failureFrom);
  const saved = only !== null || corpus === undefined ? [] : documentsInCorpus(corpus).map(failureFrom);
  const samples = depth < 3 ? 0 : integerFrom('--runs', runs ?? SAMPLES, 1, 1_000_000);
  const isContained = decideContainment(options, spec, needForOwnHosts(spec));
  const powerLoss = options.powerLoss === true || only?.some((each) => each.options !== undefined) === true;
  return {
    role: ROLE,
    target,
    digest,
    suite: SUITE,
    ...scopeOf(spec, isContained, powerLoss),
    ...(powerLoss && { powerLoss }),
    ...(options.realTime === true && { realTime: true }),
    isContained,
    depth,
    isPruned: options.all !== true,
    samples,
    seed: String(options.seed ?? '1'),
    only,
    ...(saved.length > 0 && { corpus: saved }),
  };
}
