/**
 * `npm run generate -- caught-sinks [PATTERN]` records in `test/corpus/sink/caught-by.json` which case catches each faulty sink, so that a test needs to run
 * only that case. PATTERN selects by `BATCH/NAME`, where a batch is a folder of the corpus. A case counts if it fails on a clause that the sink's bug is
 * labelled with (`names`). A recorded case stays while it counts, and otherwise all cases are run.
 */
import { writeFileSync } from 'node:fs';
import { SINK } from '../../conformance/sink/role.ts';
import type { CaseResult } from '../../properties/results/result.ts';
import { isLeftOut } from '../../test/conformance/left-out.ts';
import {
  BATCHES,
  caughtBy,
  faultsOf,
  faultySink,
  type LabelledFault,
  names,
} from '../../test/conformance/sink/model-written-sinks.ts';
import { replayCase, suiteOf } from '../../test/conformance/sink/suite.ts';
import { programsMatching } from '../matching.ts';

const RECORD = new URL('../../test/corpus/sink/caught-by.json', import.meta.url);

interface BatchFault extends LabelledFault {
  readonly batch: string;
}

async function caseThatCatches(fault: BatchFault): Promise<string | undefined> {
  const { batch, name } = fault;
  const catches = (result: CaseResult | undefined): boolean =>
    result?.verdict.verdict === 'failed' && names(fault, result);
  const recordedId = caughtBy()[batch]?.[name];
  const recorded = SINK.cases.find(({ id }) => id === recordedId);
  if (recorded !== undefined && catches(await replayCase(await faultySink(batch, name), recorded.id)))
    return recorded.id;
  const { cases } = await suiteOf(await faultySink(batch, name));
  return cases.find(catches)?.id;
}

function record({ batch, name }: BatchFault, id: string): void {
  const before = caughtBy();
  const after = { ...before, [batch]: { ...before[batch], [name]: id } };
  writeFileSync(RECORD, `${JSON.stringify(after, null, 2)}\n`);
}

const [pattern = ''] = process.argv.slice(2);
const faults = BATCHES.flatMap((batch) => faultsOf(batch).map((fault) => ({ ...fault, batch })));
const replayed = faults.filter(({ batch, name }) => !isLeftOut(`sink/${batch}`, name));
for (const fault of programsMatching(replayed, pattern)) {
  const id = await caseThatCatches(fault);
  if (id === undefined) process.exitCode = 1;
  else record(fault, id);
  process.stdout.write(`${fault.batch}/${fault.name}: ${id ?? 'no case catches it on a labelled clause'}\n`);
}
/** A faulty sink may leave a timer running, which would keep this process alive. */
process.exit();
