/**
 * Detects a log that was restored from a backup, and so has kept its identity but lost decisions. The journal keeps the latest decisions that this
 * sink has obeyed. At each start the sink reads their registers again, and raises the alert LOG_LOSS if one has changed. `log.readAnyRegister` and
 * `log.abortAnyRegister` read and write without checking the identity of the log, and return undefined if the response is unusable.
 */
import type { Decision } from '../../../model/names.ts';
import { alertAbout } from './alerts.ts';
import type { CommonParts } from './common-parts.ts';
import { type ChildEntry, childKey, type ObeyedDecision } from './journal.ts';
import { KitPart } from './part.ts';

/** A backup lacks the end of the log, so the latest decisions show its loss. */
const KEPT_DECISIONS = 1_000;
const READS_AT_ONCE = 16;

export class RecentDecisions extends KitPart<CommonParts> {
  /** The number of the next decision. It is undefined until `begin`, which only a sink in production calls. */
  private next: number | undefined;
  private cancelRetry: (() => void) | undefined;
  private isStopped = false;

  /** Call this before the sink obeys any decision. */
  async begin(): Promise<void> {
    const kept = [...this.sink.journal.decisions.values()].sort((a, b) => b.number - a.number);
    this.next = (kept[0]?.number ?? -1) + 1;
    await this.check(kept);
  }

  stop(): void {
    this.isStopped = true;
    this.cancelRetry?.();
  }

  /** Stores a decision in a ring of `KEPT_DECISIONS` rows. The row becomes durable together with the child's new state. */
  note(entry: ChildEntry, decision: Decision): void {
    if (this.next === undefined) return;
    const { compositeDigest, compositeId, childId, handleId, reservationId, reservationReference } = entry;
    const child = { compositeDigest, compositeId, childId, handleId, reservationId, reservationReference };
    const [number, registerId] = [this.next++, this.sink.log.identityOf(entry) ?? ''];
    this.sink.journal.decisions.set(String(number % KEPT_DECISIONS), { ...child, number, decision, registerId });
  }

  /** Compares the decisions with the log, in batches. If the log does not respond, the rest is compared after the next retry interval. */
  private async check(decisions: readonly ObeyedDecision[]): Promise<void> {
    const { clock } = this.sink;
    for (let from = 0; from < decisions.length && !this.isStopped; from += READS_AT_ONCE) {
      const wereRead = await Promise.all(decisions.slice(from, from + READS_AT_ONCE).map((each) => this.compare(each)));
      if (wereRead.includes(false) && !this.isStopped) {
        this.cancelRetry = clock.source?.at(clock.nextRetry(), () => void this.check(decisions.slice(from)));
        return;
      }
    }
  }

  /** Returns false if the log has not answered. A log with another identity misleads no sink, since each promise names its log. */
  private async compare(obeyed: ObeyedDecision): Promise<boolean> {
    const { compositeId, compositeDigest, decision } = obeyed;
    const register = { compositeId, compositeDigest };
    const found = await this.sink.log.readAnyRegister(register);
    if (found === undefined || this.isStopped) return false;
    if (found.registerId !== obeyed.registerId || found.value === decision) return true;
    await this.tellOperator(obeyed, found.value);
    // The lost ABORT is written again, or the coordinator could still commit. A lost COMMIT is not, since a child never writes COMMIT.
    if (decision === 'ABORT' && found.value === 'EMPTY') await this.sink.log.abortAnyRegister(register);
    return true;
  }

  /** The alert stays until an operator settles it, so the decision is deleted, and not read again. If the journal fails, the sink stops by itself. */
  private tellOperator(obeyed: ObeyedDecision, value: string): Promise<void> {
    const { journal, unsettled } = this.sink;
    const message = `this sink has obeyed ${obeyed.decision}, and the log now says ${value}, as after a restore from a backup`;
    const keep = (): void => {
      const earlier = journal.unsettled.get(childKey(obeyed));
      const notice = alertAbout(obeyed, 'LOG_LOSS', earlier ? `${message}. Before that, ${earlier.message}` : message);
      unsettled.settle(obeyed);
      unsettled.keep(notice, false);
      const key = String(obeyed.number % KEPT_DECISIONS);
      if (journal.decisions.get(key)?.number === obeyed.number) journal.decisions.delete(key);
    };
    return journal.rows.using([], keep).catch(() => {});
  }
}
