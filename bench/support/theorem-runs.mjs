// `node --expose-gc theorem-runs.mjs BUILD RUNS`: checks Theorem 1 with `fc.assert` on a built library, and prints what that has cost.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';

const WARM_UP = 2_000;
const [build, runs] = process.argv.slice(2);
const { compositeModel } = await import(pathToFileURL(join(build, 'runs/fast-check/index.js')).href);
const { plans, run } = compositeModel('examples/invoice-strict.composite.json');
const theorem1 = fc.property(plans, (plan) => run(plan).assertHolds('T1'));

await fc.assert(theorem1, { seed: 1, numRuns: WARM_UP });
const before = process.cpuUsage();
await fc.assert(theorem1, { seed: 2, numRuns: Number(runs) });
const { user, system } = process.cpuUsage(before);
globalThis.gc();
const { heapUsed, arrayBuffers } = process.memoryUsage();
// The model is used once more, so that the collection above could not free it.
run([]);
process.stdout.write(JSON.stringify({ seconds: (user + system) / 1e6, bytes: heapUsed + arrayBuffers }));
