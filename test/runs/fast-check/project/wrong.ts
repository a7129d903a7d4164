/** Properties that fail. scripts/try-package.sh copies this folder into an empty project with the packed package. */
import { compositeModel, compositeSchedules, runSchedule, sinkSchedules } from 'composite-finality/fast-check';
import * as fc from 'fast-check';

const INVOICE = 'node_modules/composite-finality/examples/invoice-strict.composite.json';
const { plans, run } = compositeModel(INVOICE, { draft: 'reference+M-17' });

const schedules = compositeSchedules(INVOICE, { draft: 'reference+M-17' });

export const properties = {
  model: fc.asyncProperty(plans, async (plan) => run(plan).assertHolds('T1')),
  tapes: fc.asyncProperty(schedules, async (schedule) => schedule.play().assertHolds('T1')),
  adapter: fc.asyncProperty(sinkSchedules(), (schedule) =>
    runSchedule('sink', 'builtin:reference+takesALostCasForCommit', schedule),
  ),
};

/** What fast-check reports, with the error of the property. It is empty if the property holds. */
export async function failureOf<Drawn>(
  property: ReturnType<typeof fc.asyncProperty<[Drawn]>>,
  parameters: fc.Parameters<[Drawn]>,
): Promise<string> {
  try {
    await fc.assert(property, parameters);
    return '';
  } catch (error) {
    return `${(error as Error).message}\n${(error as Error).cause}`;
  }
}
