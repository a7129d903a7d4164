/** The parts of the kit that nearly every other part uses. A part names them as its needs: `class X extends KitPart<CommonParts>`. */
import type { Reminders } from './alerts.ts';
import type { KitClock } from './clock.ts';
import type { Handles } from './handles.ts';
import type { KitJournal } from './journal.ts';
import type { LogClient } from './log-client.ts';
import type { JournalLosses } from './losses.ts';
import type { KitDependencies } from './options.ts';
import type { Provider } from './provider.ts';
import type { UnsettledAlerts } from './unsettled.ts';

export interface CommonParts {
  readonly outside: KitDependencies;
  readonly clock: KitClock;
  readonly journal: KitJournal;
  readonly handles: Handles;
  readonly log: LogClient;
  readonly losses: JournalLosses;
  readonly provider: Provider;
  readonly reminders: Reminders;
  readonly unsettled: UnsettledAlerts;
}
