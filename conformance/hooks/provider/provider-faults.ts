/** Lists the faults that only some providers have, such as leaving a capture pending. An effects file names those of its provider under `has`. */
import type { ProviderFault } from '../../harness/search/faults.ts';

/** The suite for hooks injects these, each as a row of `../interruptions/table.ts`. The harness's other provider faults concern refunds or agents. */
export const SUPPORTED_PROVIDER_FAULTS = [
  'pending',
  'pending-fails',
  'needs-action',
  'hold-expired',
  'error-stored',
  'key-busy',
  'key-forgotten',
  'search-lags',
] as const satisfies readonly ProviderFault[];
