import { describeBatches } from '../../../conformance/describe-batches.ts';

describeBatches('delegator');
