/**
 * Makes sure that a sink has only one journal. Two replicas with a journal each would both promise a repeated prepare, and both pay. So the first
 * journal claims its sink's id in the log (`claim-protocol.ts`), and any other promises nothing. Production calls `begin` at a start, and
 * `prepare.ts` calls `require` until the claim is won.
 *
 * A journal remembers each log in which it has claimed, since a sink may be given a wrong log for a while. If a log refuses the registers of the
 * claim, the sink raises JOURNAL_UNCLAIMED, goes on, and asks again at growing intervals. `log.readAnyRegister` and `log.abortAnyRegister` read and write
 * without checking the identity of the log, and return undefined if the outcome is unknown.
 */
import type { Register } from '../contract/decision-log.ts';
import type { Reminders } from './alerts.ts';
import { retryableError } from './answers.ts';
import { type ClaimPorts, claimRegisterOf, claimWithoutContest, winsClaim } from './claim-protocol.ts';
import type { KitClock } from './clock.ts';
import type { KitJournal } from './journal.ts';
import type { LogClient } from './log-client.ts';
import type { JournalLosses } from './losses.ts';
import type { KitDependencies } from './options.ts';
import { KitPart } from './part.ts';

/**
 * Says which journal has the claim:
 * - `not needed`: `begin` was never called, as under test, where the log knows only the composites of its case.
 * - `unknown`: `begin` has set this, and the log has not answered yet. See also `isRefusedByLog`.
 * - `own`, `foreign`: the log has answered. That is final.
 */
type ClaimStatus = 'not needed' | 'unknown' | 'own' | 'foreign';

const ANOTHER_JOURNAL = 'ANOTHER_JOURNAL';
const FOREIGN =
  'the log knows this sink by another journal, so it promises nothing: stop it, and bring that journal back or give --restored';
const NO_REGISTER = 'the log answers for composites, but not for the register of this journal';
const NO_LOG = 'the log has not answered for the register of this journal';
const UNCHECKED = 'a second journal of this sink would not be noticed';

/** The log has given no answer that the claim could use. */
class NoAnswer extends Error {}

export class JournalClaim extends KitPart<{
  readonly outside: KitDependencies;
  readonly journal: KitJournal;
  readonly log: LogClient;
  readonly losses: JournalLosses;
  readonly clock: KitClock;
  readonly reminders: Reminders;
}> {
  private status: ClaimStatus = 'not needed';
  /** The check that is under way. */
  private checking: Promise<void> | undefined;
  /** How many prepares were let through although the log has not answered for the claim. */
  private unchecked = 0;
  /** When `unchecked` reaches this count, the log is asked again. */
  private nextCheck = 2;

  get isOwn(): boolean {
    return this.status === 'own' || this.status === 'not needed';
  }

  /** Whether the log serves composites, but not the claim. `require` finds that out, and a later check may end it. */
  private get isRefusedByLog(): boolean {
    return this.status === 'unknown' && this.unchecked > 0;
  }

  /** Begins the check at a start. It never rejects: a journal that fails stops the sink by itself. */
  begin(): Promise<void> {
    this.status = 'unknown';
    return this.updateStatus().catch(() => {});
  }

  /**
   * Throws the response to the prepare of this composite, unless the sink may promise. If the log gives no answer about
   * the claim, a read of the composite's own register tells an outage from a log that refuses only the claim's
   * registers. In an outage the prepare fails. Otherwise the claim is tried once more, and then the prepare goes on
   * without it.
   */
  async require(composite: Register): Promise<void> {
    const { log, outside } = this.sink;
    if (this.isRefusedByLog) return this.letThrough();
    await this.updateStatus();
    if (this.status === 'unknown') {
      if ((await log.read(composite)) === 'unreachable')
        throw retryableError('LOG_UNREACHABLE', 'the log cannot be reached', { isDefinite: true });
      await this.updateStatus();
    }
    if (this.status === 'foreign') throw retryableError(ANOTHER_JOURNAL, FOREIGN, { isDefinite: false });
    if (this.isOwn) return;
    /** A log may serve only the composites that it has been told of. */
    this.unchecked++;
    outside.warn(UNCHECKED, new Error(NO_REGISTER), {});
  }

  /**
   * Throws the response to a new commit at a post-only sink, if another journal has the claim. Such a sink needs no log for its
   * work, so it goes on in an outage. A journal that has had a claim before does not even wait for the log.
   */
  async requireForPost(): Promise<void> {
    const isFirstContact = this.status === 'unknown' && !this.sink.journal.hasHadClaim;
    if (isFirstContact && !this.isRefusedByLog) await this.updateStatus();
    if (this.status === 'foreign') throw retryableError(ANOTHER_JOURNAL, FOREIGN, { isDefinite: false });
    if (!isFirstContact || this.isOwn) return;
    this.letThrough();
    this.notePromise(NO_LOG);
  }

  /** Is called at each promise. Without the claim, another replica may have promised too, so an operator is alerted at the first such promise. */
  notePromise(why = NO_REGISTER): void {
    if (this.isOwn) return;
    const { reminders, clock } = this.sink;
    reminders.set('unclaimed journal', clock.now(), () => ({
      compositeId: '',
      reasonCode: 'JOURNAL_UNCLAIMED',
      message: `${why}, so ${UNCHECKED}`,
    }));
  }

  /** Lets a request pass without the claim. The log may only have been flaky, so the check is repeated in the background, each time after twice as many. */
  private letThrough(): void {
    if (++this.unchecked < this.nextCheck) return;
    this.nextCheck *= 2;
    void this.updateStatus().catch(() => {});
  }

  /**
   * Checks the claim, and updates `status`. All callers during one check share it. `using` pins no row here: it makes a shutdown wait for the check,
   * and the result wait until the journal is durable.
   */
  private updateStatus(): Promise<void> {
    if (this.status !== 'unknown') return Promise.resolve();
    this.checking ??= this.sink.journal.rows
      .using([], () => this.check())
      .then((status) => this.applyResult(status))
      .finally(() => {
        this.checking = undefined;
      });
    return this.checking;
  }

  private async check(): Promise<ClaimStatus> {
    const { journal, log, losses, outside } = this.sink;
    // The claim is kept in a series of registers, the *tickets* of `claim-protocol.ts`. The first also tells the log's identity.
    const firstTicket = await log.readAnyRegister(claimRegisterOf(outside.sinkId));
    /** No sink writes COMMIT, so such a log does not keep this register. */
    if (firstTicket === undefined || firstTicket.value === 'COMMIT') return 'unknown';
    const { registerId: identity, value } = firstTicket;
    this.adoptClaimOfUnnamedLog(identity);
    const ports = this.portsFor(identity);
    try {
      if (!losses.areSuspected)
        return (await winsClaim(ports, journal.claimIn(identity), value === 'EMPTY')) ? 'own' : 'foreign';
      // The journal is suspect: it may have lost records, as after a restore from a backup. Its record of the claim may be among
      // them, and it would then be shut out for ever.
      await claimWithoutContest(ports);
      return 'own';
    } catch (error) {
      if (error instanceof NoAnswer) return 'unknown';
      throw error;
    }
  }

  /**
   * The user may pass the log as an object in code, in place of a URL. Such a log may give an empty `registerId` at first,
   * and a real one later. The claim that the journal keeps under the empty identity then moves to the real one.
   */
  private adoptClaimOfUnnamedLog(identity: string): void {
    const { journal, outside } = this.sink;
    const unnamed = journal.claimIn('');
    if (!outside.isLogAnObject || unnamed.phase === 'new' || journal.claimIn(identity).phase !== 'new') return;
    journal.setClaimIn('', { phase: 'new' });
    journal.setClaimIn(identity, unnamed);
  }

  private portsFor(identity: string): ClaimPorts {
    const { journal, log, outside } = this.sink;
    return {
      async isTaken(register) {
        const found = await log.readAnyRegister(claimRegisterOf(outside.sinkId, register));
        if (found?.registerId !== identity) throw new NoAnswer();
        return found.value !== 'EMPTY';
      },
      async take(register) {
        const outcome = await log.abortAnyRegister(claimRegisterOf(outside.sinkId, register));
        if (outcome === undefined) throw new NoAnswer();
        return outcome;
      },
      async save(claim) {
        journal.setClaimIn(identity, claim);
        await journal.rows.durable();
      },
    };
  }

  /** Stores the result of a check, and alerts an operator if another journal has the claim. */
  private applyResult(status: ClaimStatus): void {
    const { reminders, clock } = this.sink;
    if (this.status === 'unknown') this.status = status;
    if (this.status !== 'foreign') return;
    reminders.set('another journal', clock.now(), () => ({
      compositeId: '',
      reasonCode: ANOTHER_JOURNAL,
      message: FOREIGN,
    }));
  }
}
