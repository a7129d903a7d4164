/** The rows of `npm run bench -- effects` about a server and its database: the store of extras/effects/test, at depth 1. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { FAULT_NAMES } from '../../conformance/harness/search/faults.ts';
import { type EffectsOptions, testEffects } from '../../extras/effects/library/test-effects.ts';
import { NOTICES } from '../../runs/notices.ts';

const PROGRAMS = fileURLToPath(new URL('../../extras/effects/test/programs', import.meta.url));
const STORE = { ...JSON.parse(readFileSync(join(PROGRAMS, 'store.effects.json'), 'utf8')), cwd: PROGRAMS };

export const rounded = (value: number): number => Math.round(100 * value) / 100;

/** `lines`: what the program has written to the file that STARTS names. */
async function searched(file: object, env: object, options: EffectsOptions = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'effects-bench-'));
  const [path, STARTS] = [join(folder, 'effects.json'), join(folder, 'starts')];
  writeFileSync(path, JSON.stringify({ ...file, env: { ...env, STARTS } }));
  const began = performance.now();
  const seconds = () => rounded((performance.now() - began) / 1000);
  let firstFindingSeconds: number | undefined;
  const found = () => {
    firstFindingSeconds ??= seconds();
  };
  NOTICES.subscribe(found);
  const { result, exitCode } = await testEffects(path, { depth: 1, yesSandbox: true, ...options });
  NOTICES.unsubscribe(found);
  const lines = readFileSync(STARTS, 'utf8').trim().split('\n');
  rmSync(folder, { recursive: true });
  const { ran, possible } = result.search?.levels[1] ?? {};
  const figures = { exitCode, schedules: `${ran} of ${possible}`, starts: lines.length, firstFindingSeconds };
  return { lines, figures: { ...figures, seconds: seconds() } };
}

/** The right store, which sleeps 5 s before it listens. */
export async function slowStart() {
  const timed = async (fresh: boolean) =>
    (await searched({ ...STORE, serve: { ...STORE.serve, fresh } }, { START_MS: '5000' })).figures;
  const [reused, fresh] = [await timed(false), await timed(true)];
  return { reused, fresh, ratio: rounded(reused.seconds / fresh.seconds) };
}

/** A store that oversells, starts in 5 s, and sends 300 further statements with each payment. */
export const manyStatements = async () =>
  (await searched(STORE, { START_MS: '5000', STATEMENTS: '300', MUTANT: 'checksThenTakes' })).figures;

/** The median time of a statement that is a fault point, and of the same one on a connection that avoids the harness. */
export async function passedStatement() {
  const { format, version, cwd, database } = STORE;
  const script = {
    run: 'node statement-times.mjs',
    effects: { row: { list: { sql: 'select 1' } } },
    without: FAULT_NAMES,
  };
  /** Containment would hide the server's own socket. */
  const { lines } = await searched({ format, version, cwd, database, ...script }, {}, { contain: false });
  const { direct, passed } = JSON.parse(lines[0] ?? '');
  return { microseconds: { direct, passed, added: passed - direct }, ratio: rounded(passed / direct) };
}
