import { describeBatches } from '../../../../package/test/conformance/describe-batches.ts';
import { describePrograms } from '../../../../test/conformance/describe-programs.ts';

describeBatches('saga');
/** `search.full.test.ts` tries the right designs. */
for (const batch of ['saga/python-futures', 'saga/python-generators']) describePrograms(batch);
