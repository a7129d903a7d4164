import { describeBatches } from '../describe-batches.ts';
import { describePrograms } from '../describe-programs.ts';

describeBatches('saga', 8);
/** `search.full.test.ts` tries the right designs. */
for (const batch of ['saga/fourth', 'saga/fifth']) describePrograms(batch, { step: 13 });
