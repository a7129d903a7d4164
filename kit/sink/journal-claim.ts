/**
 * A sink has one journal. Two replicas with a journal each would both promise a repeated prepare, and both pay. So the
 * first journal claims its sink's id in the log, by an ABORT in a register that no composite has, and remembers that.
 * A journal that finds the claim and does not remember it is another one. It remembers each log in which it has claimed,
 * since a sink may be given a wrong log for a while.
 */
import { actDigest } from '../../model/composite/digest.ts';
import type { Register } from '../contract/decision-log.ts';
import type { Reminders } from './alerts.ts';
import { notNow } from './answers.ts';
import type { Clock } from './clock.ts';
import type { Journal } from './journal.ts';
import type { LogClient } from './log-client.ts';
import type { Losses } from './losses.ts';
import type { Outside } from './options.ts';
import { Part } from './part.ts';

type Standing = 'own' | 'foreign' | 'unknown';

const ANOTHER_JOURNAL = 'ANOTHER_JOURNAL';
const FOREIGN =
  'the log knows this sink by another journal, so it promises nothing: stop it, and bring that journal back or give --restored';

/** The register in which a sink's journal is claimed. Its id and digest have the forms of a composite's. */
export function claimRegisterOf(sinkId: string): Register {
  const compositeDigest = actDigest({ sinkId });
  return { compositeId: `finality.journal.${compositeDigest.slice(-16)}`, compositeDigest };
}

export class JournalClaim extends Part<{
  readonly outside: Outside;
  readonly journal: Journal;
  readonly log: LogClient;
  readonly losses: Losses;
  readonly clock: Clock;
  readonly reminders: Reminders;
}> {
  /** A sink under test claims nothing, since the harness's log knows only the composites of its case. */
  private standing: Standing = 'own';
  private asking: Promise<void> | undefined;
  /** How many prepares were let through although the log has not answered for the claim. */
  private unchecked = 0;
  /** At this count, the log is asked again. */
  private nextCheck = 2;

  get isOwn(): boolean {
    return this.standing === 'own';
  }

  /** Begins the check at a start. It never rejects: a journal that fails stops the sink by itself. */
  begin(): Promise<void> {
    this.standing = 'unknown';
    return this.ask().catch(() => {});
  }

  /** Throws the response to the prepare of this composite, unless the sink may promise. */
  async require(composite: Register): Promise<void> {
    const { log, outside } = this.sink;
    if (this.standing === 'unknown' && this.unchecked > 0) return this.letThrough();
    await this.ask();
    if (this.standing === 'unknown') {
      if ((await log.read(composite)) === 'unreachable')
        throw notNow('LOG_UNREACHABLE', 'the log cannot be reached', true);
      await this.ask();
    }
    if (this.standing === 'foreign') throw notNow(ANOTHER_JOURNAL, FOREIGN, false);
    if (this.standing === 'own') return;
    /** A log may serve only the composites that it has been told of. */
    this.unchecked++;
    const why = new Error('the log answers for composites, but not for the register of this journal');
    outside.warn('a second journal of this sink would not be noticed', why, {});
  }

  /** The log may only have been flaky, so the check is repeated beside the prepares, each time after twice as many. */
  private letThrough(): void {
    if (++this.unchecked < this.nextCheck) return;
    this.nextCheck *= 2;
    void this.ask().catch(() => {});
  }

  /** All who ask during one check share it. */
  private ask(): Promise<void> {
    if (this.standing !== 'unknown') return Promise.resolve();
    this.asking ??= this.sink.journal.rows
      .using([], () => this.check())
      .then((standing) => this.learn(standing))
      .finally(() => {
        this.asking = undefined;
      });
    return this.asking;
  }

  private async check(): Promise<Standing> {
    const { journal, log, losses, outside } = this.sink;
    const register = claimRegisterOf(outside.sinkId);
    const found = await log.readAnyRegister(register);
    /** No sink writes COMMIT, so such a log does not keep this register. */
    if (found === undefined || found.value === 'COMMIT') return 'unknown';
    /** A log in this process may have had no name at first. */
    const isThisLog = (name: string): boolean =>
      name === found.registerId || (name === '' && outside.isLogAnObject === true);
    const hasClaimed = journal.claimedLogs.some(isThisLog);
    const otherLogs = journal.claimedLogs.filter((name) => !isThisLog(name));
    if (found.value !== 'EMPTY' && !hasClaimed && !losses.areSuspected) return 'foreign';
    /** The intent is durable first, so that a crash or a lost response cannot lock this journal out. */
    journal.claimedLogs = [...otherLogs, found.registerId];
    if (found.value !== 'EMPTY') return 'own';
    await journal.rows.durable();
    const outcome = await log.abortAnyRegister(register);
    if (outcome === undefined) return 'unknown';
    /** After an earlier attempt, a refusal may be that of our own write, which was still on its way. */
    if (outcome === 'won' || hasClaimed || losses.areSuspected) return 'own';
    journal.claimedLogs = otherLogs;
    return 'foreign';
  }

  private learn(standing: Standing): void {
    const { reminders, clock } = this.sink;
    if (this.standing === 'unknown') this.standing = standing;
    if (this.standing !== 'foreign') return;
    reminders.set('another journal', clock.now(), () => ({
      compositeId: '',
      reasonCode: ANOTHER_JOURNAL,
      message: FOREIGN,
    }));
  }
}
