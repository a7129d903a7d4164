/** The ports and the state that every phase of the sink works with. */
import type { TargetHost } from '../../../process/targets/in-process.ts';
import type { Clock } from './clock.ts';
import type { Handles } from './handles.ts';
import type { Journal } from './journal.ts';
import type { LogClient } from './log-client.ts';
import type { Provider } from './provider.ts';

export interface Ports {
  readonly host: TargetHost;
  readonly clock: Clock;
  readonly journal: Journal;
  readonly handles: Handles;
  readonly log: LogClient;
  readonly provider: Provider;
}
