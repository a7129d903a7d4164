/** The ports and the state that every phase of the sink works with. */
import type { TargetHost } from '../../../process/targets/in-process.ts';
import type { Clock } from './clock.ts';
import type { Handles } from './handles.ts';
import type { Journal } from './journal.ts';
import type { LogClient } from './log-client.ts';
import type { Provider } from './provider.ts';

export interface Parts {
  readonly host: TargetHost;
  readonly clock: Clock;
  readonly journal: Journal;
  readonly handles: Handles;
  readonly log: LogClient;
  readonly provider: Provider;
}

/** One phase of a child's life. `Others` are the phases that it calls. */
export class Phase<Others = unknown> {
  protected readonly sink: Parts & Others;

  constructor(sink: Parts & Others) {
    this.sink = sink;
  }
}
