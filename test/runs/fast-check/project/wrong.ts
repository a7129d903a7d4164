/** Two properties that fail. scripts/try-package.sh copies this folder into an empty project with the packed package. */
import { compositeModel, runSchedule, sinkSchedules } from 'composite-finality/fast-check';
import fc from 'fast-check';

const INVOICE = 'node_modules/composite-finality/examples/invoice-strict.composite.json';
const { plans, run } = compositeModel(INVOICE, { draft: 'reference+M-17' });

export const model = fc.property(plans, (plan) => run(plan).assertHolds('T1'));

export const adapter = fc.asyncProperty(sinkSchedules(), async (schedule) => {
  await runSchedule('sink', 'builtin:reference+takesALostCasForCommit', schedule);
});
