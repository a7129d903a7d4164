import { describeBatches } from '../describe-batches.ts';

describeBatches('agent');
