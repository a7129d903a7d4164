import { describeBatches } from '../../../conformance/describe-batches.ts';
import { describePrograms } from '../../../conformance/describe-programs.ts';

describeBatches('saga');
/** `search.full.test.ts` tries the right designs. */
for (const batch of ['saga/python-futures', 'saga/python-generators']) describePrograms(batch);
