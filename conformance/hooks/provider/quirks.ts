/** A *quirk* is a fault that only some providers have, such as leaving a capture pending. An effects file lists them under `has`. */
import type { ProviderFault } from '../../harness/search/faults.ts';

/** The quirks that this suite injects. The other quirks concern refunds or agents. */
export const OBEYED_QUIRKS = [
  'pending',
  'pending-fails',
  'needs-action',
  'hold-expired',
  'error-stored',
  'key-busy',
  'key-forgotten',
  'search-lags',
] as const satisfies readonly ProviderFault[];
