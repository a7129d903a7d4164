import { describeBatches } from '../describe-batches.ts';

describeBatches('delegator');
