/**
 * `npm run bench -- search [PATTERN] [--every N] [--jobs N]`: the default search without the named cases, on the sink's mutants
 * and on the model-written faults whose `ROLE/BATCH/NAME` matches. Prints the first schedule that fails, and the share
 * of each batch that is caught. The mutants of the other roles are searched in `.ci/full`.
 */
import '../package/parts.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { type CreateTarget, inProcessTarget } from '../conformance/harness/process/targets/in-process.ts';
import { runSuite, type SuiteOptions } from '../conformance/harness/runner/suite.ts';
import { mapInWorkerPool } from '../conformance/harness/search/pooled.ts';
import { referenceSink } from '../conformance/sink/builtin.ts';
import { BATCHES, variantOf } from '../package/test/conformance/model-written-programs.ts';
import { roleFrom, withTarget } from '../runs/library/target.ts';
import { programsMatching } from '../scripts/matching.ts';
import { isLeftOut } from '../test/conformance/left-out.ts';
import { PROGRAMS, targetOf } from '../test/conformance/programs.ts';
import { EXPECTED } from '../test/conformance/sink/expected.ts';
import { faultsOf, faultySink, BATCHES as SINKS } from '../test/conformance/sink/model-written-sinks.ts';

interface Fault {
  readonly batch: string;
  readonly name: string;
  /** Gives the number of the first schedule that fails, with its clause. */
  search(folder: string): Promise<string | undefined>;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { every: { type: 'string', default: '1' }, jobs: { type: 'string', default: '1' } },
});

async function firstFailure(role: string, opened: Pick<SuiteOptions, 'target' | 'probe'>, folder: string) {
  const stop = new AbortController();
  let folders = 0;
  const { random } = await runSuite(roleFrom(role), {
    ...opened,
    version: 'bench',
    responseTimeoutMs: 30_000,
    level: 'MUST',
    jobs: opened.target.needsFolder ? 2 : 1,
    dataDir: () => (opened.target.needsFolder ? mkdtempSync(join(folder, 'data-')) : `memory-${++folders}`),
    only: [],
    search: { mostFailures: 1 },
    signal: stop.signal,
    onSearchProgress: (_played, _of, failures) => void (failures > 0 && stop.abort('a failure is found')),
  });
  const found = random?.found[0];
  return found && `${found.label} in schedule ${found.run}`;
}

const inProcess = (batch: string, name: string, create: () => Promise<CreateTarget>): Fault => ({
  batch: `sink/${batch}`,
  name,
  search: async (folder) => firstFailure('sink', { target: inProcessTarget(name, await create()) }, folder),
});

const FAULTS: readonly Fault[] = [
  ...EXPECTED.map(({ mutant }) => inProcess('mutants', mutant, async () => referenceSink(mutant))),
  ...SINKS.flatMap((batch) =>
    faultsOf(batch)
      .filter(({ name }) => !isLeftOut(`sink/${batch}`, name))
      .map(({ name }) => inProcess(batch, name, () => faultySink(batch, name))),
  ),
  ...BATCHES.flatMap((batch) =>
    batch.faulty.map(({ variant }) => ({
      batch: batch.name,
      name: variant,
      async search(folder: string) {
        const opened = await variantOf(batch, variant, join(folder, 'world'));
        return firstFailure(batch.role.name, opened, folder).finally(() => opened.target.end?.());
      },
    })),
  ),
  ...PROGRAMS.filter(({ right }) => !right).map((program) => ({
    ...program,
    async search(folder: string) {
      const [name, options] = await targetOf(program, join(folder, 'world'));
      const probe = options.probe === undefined ? {} : { probe: options.probe };
      return withTarget(roleFrom(program.role), name, options, (target) =>
        firstFailure(program.role, { target, ...probe }, folder),
      );
    },
  })),
];

const wanted = programsMatching(FAULTS, positionals[0] ?? '').filter((_, index) => index % Number(values.every) === 0);
const caught = await mapInWorkerPool(wanted, Number(values.jobs), async ({ batch, name, search }) => {
  const folder = mkdtempSync(join(tmpdir(), 'finality-bench-'));
  const found = await search(folder).finally(() => rmSync(folder, { recursive: true, force: true }));
  process.stdout.write(`${batch}/${name}: ${found ?? 'missed'}\n`);
  return { batch, isCaught: found !== undefined };
});
for (const batch of new Set(caught.map((each) => each.batch))) {
  const all = caught.filter((each) => each.batch === batch);
  process.stdout.write(`${batch}: ${all.filter(({ isCaught }) => isCaught).length} of ${all.length}\n`);
}
