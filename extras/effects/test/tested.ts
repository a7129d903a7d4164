/** Effects files for tests: one of `programs/` with some members changed, in a folder that is removed afterwards. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll } from 'vitest';
import { migrated } from '../../../conformance/harness/effects-file/migration/migrated.ts';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import { FAULT_NAMES, type FaultName } from '../../../conformance/harness/search/faults.ts';
import { adviseByCode } from '../../../extras/effects/advice/reasons.ts';
import { type EffectsOptions, type EffectsTested, testEffects } from '../../../extras/effects/library/test-effects.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { whyNotContained } from '../sandbox/network.ts';

export const PROGRAMS = fileURLToPath(new URL('programs', import.meta.url));

/** Some machines, such as containers, allow no namespaces. There the programs run on loopback without one. */
export const CAN_CONTAIN = whyNotContained() === null;

export const HEAD = { format: 'composite-finality/effects', version: 1 } as const;

export const fileOf = (name: string, folder = PROGRAMS): OlderFile => ({
  ...JSON.parse(readFileSync(join(folder, `${name}.effects.json`), 'utf8')),
  cwd: folder,
});

/** The file in today's version, without the fence. The fence would ignore what a program notes for the test outside its own folder. */
export const unfenced = (file: object): object => ({
  ...Object(orThrow('the file', migrated(file)).file),
  longSkips: true,
});

/** The `without` that leaves only these faults. */
export const only = (...faults: readonly FaultName[]): Pick<OlderFile, 'without'> => ({
  without: FAULT_NAMES.filter((name) => !faults.includes(name)),
});

export const failedIn = ({ cases }: ConformanceResult): string[] =>
  cases.filter(({ verdict }) => verdict.verdict === 'failed').map(({ id }) => id);

export interface Tester {
  readonly folder: string;
  /** The path of a new file. */
  written(file: object | string, name?: string): string;
  /** At depth 1, and with the exit code of its failures alone, unless the options say otherwise. */
  tested(file: object, options?: EffectsOptions): Promise<EffectsTested>;
}

/** Each job starts a database server, which costs more than most of these searches. A test that needs several asks for them. */
const jobsFor = (file: object): EffectsOptions => ('database' in file ? { jobs: 1 } : {});

export function tester(): Tester {
  const folder = mkdtempSync(join(tmpdir(), 'effects-test-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  let files = 0;
  const written = (file: object | string, name = `${++files}.effects.json`) => {
    writeFileSync(join(folder, name), typeof file === 'string' ? file : JSON.stringify(file, null, 1));
    return join(folder, name);
  };
  return {
    folder,
    written,
    tested: (file, options) =>
      testEffects(written(file), { depth: 1, failOnWarnings: false, yesSandbox: true, ...jobsFor(file), ...options }),
  };
}

/** The text of a report as one line, since its lines are wrapped. */
export const flat = (text: string): string => text.replace(/\s+/g, ' ');

/**
 * The text as one line, in which the code and the facts of each reason replace the words of its cause, as in
 * `Cause [twice/no-key when: POST /mail was sent again]`. A cause that is just one fact has no words of the table, and stays.
 */
export const withCodes = ({ result, text }: Pick<EffectsTested, 'result' | 'text'>): string =>
  result.cases
    .flatMap(({ reasons = [] }) => reasons)
    .reduce((line, { code, facts }) => {
      const { cause } = adviseByCode(code, facts);
      const named = Object.entries(facts).map(([name, value]) => `${name}: ${value}`);
      const coded = flat(`[${code} ${named.toSorted().join('; ')}]`);
      return Object.values(facts).includes(cause) ? line : line.replaceAll(flat(cause), () => coded);
    }, flat(text));

export const reasonIn = ({ cases }: ConformanceResult, id: string): string | undefined =>
  cases.find((each) => each.id === id)?.reasons?.[0]?.code;

export const CHARGE = 'curl -sf -H "Idempotency-Key: k" -d order={order} $BANK_URL/charges';

/** A shell script that does `before`, and then charges once. */
export const script = (before: string, changes: Partial<OlderFile> = {}): OlderFile => ({
  ...HEAD,
  run: `${before}\n${CHARGE} || exit 75`,
  services: { bank: { env: 'BANK_URL', host: 'bank.test', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', same: 'order', do: 'POST /charges' } },
  ...only('reply-lost'),
  ...changes,
});
