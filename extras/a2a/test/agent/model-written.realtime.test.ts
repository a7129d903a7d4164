import { describeBatches } from '../../../../package/test/conformance/describe-batches.ts';

describeBatches('agent');
