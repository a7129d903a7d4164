/** Agents that a model wrote from the extension's page. */

import { describePrograms } from '../../../../test/conformance/describe-programs.ts';
import { PROGRAMS } from '../../../../test/conformance/programs.ts';
import { sampleOf } from '../../../../test/search.ts';

const CASES = ['card', 'asked-at-once', 'killed-at-work', 'killed-in-the-reversal'];

for (const batch of ['agent/erp', 'agent/task-ledgers']) {
  const designs = PROGRAMS.filter((each) => each.batch === batch && each.right).map(({ name }) => name);
  /** In `.ci/full` each right design meets one of the cases. */
  const forRight = (name: string) => ({ cases: sampleOf(CASES, CASES.length, designs.indexOf(name) % CASES.length) });
  describePrograms(batch, { forRight });
}
