/** `npm run generate -- caught-sinks` writes which case catches which model-written fault (`test/corpus/sink/caught-by.json`), and names those that none does. */
import { writeFileSync } from 'node:fs';
import { SINK } from '../../conformance/sink/role.ts';
import { inProcessTarget } from '../../harness/process/targets/in-process.ts';
import { runSuite } from '../../harness/runner/suite.ts';
import { BATCHES, faultsOf, faultySink, names } from '../../test/conformance/sink/model-written-sinks.ts';

const known = new Map();
const caught: Record<string, Record<string, string>> = {};
const missed: string[] = [];
for (const batch of BATCHES) {
  const ofBatch: Record<string, string> = {};
  caught[batch] = ofBatch;
  for (const fault of faultsOf(batch)) {
    let folders = 0;
    const { cases } = await runSuite(SINK, {
      target: inProcessTarget(fault.name, await faultySink(batch, fault.name)),
      version: 'test',
      known,
      patienceMs: 5_000,
      jobs: 16,
      level: 'MUST',
      dataDir: () => `memory-${++folders}`,
    });
    const failed = cases.filter(({ verdict }) => verdict.verdict === 'failed');
    const first = failed.find((each) => names(fault, each)) ?? failed[0];
    if (first === undefined) missed.push(`${batch}/${fault.name}`);
    else ofBatch[fault.name] = first.id;
  }
}
writeFileSync(
  new URL('../../test/corpus/sink/caught-by.json', import.meta.url),
  `${JSON.stringify(caught, null, 2)}\n`,
);
process.stdout.write(`missed: ${missed.join(', ') || 'none'}\n`);
process.exit(missed.length === 0 ? 0 : 1);
