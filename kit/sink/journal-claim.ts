/**
 * A sink has one journal. Two replicas with a journal each would both promise a repeated prepare, and both pay. So the
 * first journal claims its sink's id in the log, by an ABORT in a register that no composite has, and remembers that.
 * A journal that finds the claim and does not remember it is another one.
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
    await this.ask();
    if (this.standing === 'unknown') {
      if ((await log.read(composite)) === 'unreachable')
        throw notNow('LOG_UNREACHABLE', 'the log cannot be reached', true);
      await this.ask();
    }
    if (this.standing === 'foreign') throw notNow(ANOTHER_JOURNAL, FOREIGN, false);
    if (this.standing === 'own') return;
    /** A log may serve only the composites that it has been told of. */
    this.standing = 'own';
    const why = new Error('the log answers for composites, but not for the register of this journal');
    outside.warn('a second journal of this sink would not be noticed', why, {});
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
    const hasClaimed = journal.claimedLog === found.registerId;
    if (found.value !== 'EMPTY' && !hasClaimed && !losses.areSuspected) return 'foreign';
    /** The intent is durable first, so that a crash or a lost response cannot lock this journal out. */
    journal.claimedLog = found.registerId;
    if (found.value !== 'EMPTY') return 'own';
    await journal.rows.durable();
    const outcome = await log.abortAnyRegister(register);
    if (outcome === undefined) return 'unknown';
    /** After an earlier attempt, a refusal may be that of our own write, which was still on its way. */
    if (outcome === 'won' || hasClaimed || losses.areSuspected) return 'own';
    journal.claimedLog = undefined;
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
