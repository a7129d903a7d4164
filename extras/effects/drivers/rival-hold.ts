/**
 * Pauses a call of the program while a rival's request runs, and warns if the rival could not even begin, since the two have then not really raced.
 * `action-race.ts` and `step-rivals.ts` use one instance for each run.
 */

import { CLIENT, callsIn } from '../../../conformance/harness/events/events.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { isCallByProgram } from '../history/calls.ts';
import type { RunContext } from './run-context.ts';
import { holdForRival } from './short-waits.ts';

const IDLE_RIVAL =
  'a rival could not begin, as if the program had one worker, one connection or a lock in memory, so races between two of its processes are not seen';

export class RivalHold {
  private wasRivalIdle = false;

  get warnings(): readonly Remark[] {
    return this.wasRivalIdle ? [remark('request-not-sent', IDLE_RIVAL)] : [];
  }

  /**
   * Returns true once the rival has `ended`, and false if it seems to wait for the paused call. `name` is the rival's action or resource, whose
   * usual duration sets the timeout. `heldLabel` names the paused call in the report.
   */
  async pauseUntilRivalEnds(
    context: RunContext,
    ended: Promise<unknown>,
    name: string,
    heldLabel: string,
  ): Promise<boolean> {
    const firstEvent = context.events.length;
    if (await holdForRival(context, ended, name)) return true;
    /** With a database, a rival that neither ends nor sends a statement was kept waiting inside the program. */
    const hasCalled = callsIn(context.events.slice(firstEvent)).some(isCallByProgram);
    this.wasRivalIdle = !hasCalled && context.deployment.databases.length > 0;
    context.log.note(CLIENT, `lets ${heldLabel} go on, since the second request waits`);
    return false;
  }
}
