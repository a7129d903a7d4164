/**
 * What a built-in sink does at the log and at the provider: asking, holding, posting, releasing, and when it is due.
 */

import { ERROR_CODES, isDefinite } from '../../../contract/errors.ts';
import { wallTime } from '../../../process/clock.ts';
import { Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import type { Habits } from '../mutants/habits.ts';
import type { Entry, Journal, OwedRelease } from './sink-journal.ts';
import { lookUp, NO_ANSWER } from './sink-lookup.ts';
import { SINK_ID } from './sink-receipt.ts';
import { Reservations, retryMsOf } from './sink-reservations.ts';

/** For a sink whose provider ends reservations by itself: later than any reservation timer. */
export const PROVIDER_EXPIRY_MS = 60_000;
/** Longer than this in HOLD is long, for a sink that has such a habit. */
const LONG_HOLD_MS = 50_000;
/** Between two batches of posts, for a sink that posts so. */
const BATCH_MS = 700;
/** Between two looks at the log, for a sink that does not listen. */
const LOOK_MS = 500;
/** In retries: half an hour. */
const MOST_RARELY = 1_800;
/** And down for longer than this is long. */
const LONG_DOWN_MS = 3_600_000;

type Heard = 'EMPTY' | 'COMMIT' | 'ABORT' | 'unreachable';
type Register = { readonly compositeId: string; readonly compositeDigest: string };

export class SinkWork {
  readonly reservations: Reservations;
  private driven = 0;
  /** By composite and digest, for a sink that remembers them. */
  private readonly decided = new Map<string, 'COMMIT' | 'ABORT'>();
  private reading: Promise<unknown> = Promise.resolve();
  /** Composites whose log was empty once, for a sink that does not ask again. */
  private readonly empty = new Set<string>();
  /** A post, after its restart. */
  private hasResumed = false;
  private readonly host: TargetHost;
  private readonly habits: Habits;
  private readonly journal: Journal;

  constructor(host: TargetHost, habits: Habits, journal: Journal) {
    this.host = host;
    this.habits = habits;
    this.journal = journal;
    this.reservations = new Reservations(host, habits, journal, () => this.now);
  }

  get now(): number {
    return this.habits.keepsItsOwnTime ? wallTime() : this.driven;
  }

  setTime(now: number): void {
    this.driven = now;
  }

  // ---- the log ------------------------------------------------------------------------------------------------------

  /** `isPromising`: it will promise if the log is empty. */
  async read(register: Register, isPromising = false): Promise<Heard> {
    const name = `${register.compositeId}\n${register.compositeDigest}`;
    const known = this.decided.get(name);
    if (known !== undefined) return known;
    const heard = await this.readOnce(register, isPromising);
    /** A decision is final, and a sink that read EMPTY must ask again. */
    if (this.habits.remembersDecisions && (heard === 'COMMIT' || heard === 'ABORT')) this.decided.set(name, heard);
    return this.habits.readsTwice && heard === 'EMPTY' ? this.readOnce(register, isPromising) : heard;
  }

  /** `reading`: for a sink that asks for one promise at a time. */
  private async readOnce(register: Register, isPromising: boolean): Promise<Heard> {
    const { compositeId } = register;
    if (isPromising && this.habits.sharesWhatItReadAtPrepare && this.empty.has(compositeId)) return 'EMPTY';
    const before = isPromising && this.habits.readsOneLogAtATime ? this.reading : undefined;
    const asking = before?.then(() => this.ask(register, isPromising)) ?? this.ask(register, isPromising);
    this.reading = asking;
    if ((await asking) === 'EMPTY') this.empty.add(compositeId);
    return asking;
  }

  private async ask({ compositeId, compositeDigest }: Register, isPromising: boolean): Promise<Heard> {
    try {
      const answer = (await this.host.call('log.read', { compositeId, compositeDigest })) as LogAnswer;
      if (isPromising && answer.value === 'RETIRED' && this.habits.takesRetiredForEmptyAtPrepare) return 'EMPTY';
      return this.understood({ compositeId, compositeDigest }, answer);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      if (!isDefinite(error.error) && isPromising && this.habits.takesSilenceForEmptyAtPrepare) return 'EMPTY';
      return !isDefinite(error.error) && this.habits.takesAnUnansweredReadForAbort ? 'ABORT' : 'unreachable';
    }
  }

  /** Another register than the first one, before a crash or after it, is another log: its answer is as good as none. */
  private understood({ compositeId, compositeDigest }: Register, answer: LogAnswer): Heard {
    const { habits, journal } = this;
    const { value, retiredValue, registerId } = answer;
    const register = `${compositeId}\n${compositeDigest}`;
    const known = journal.registers.get(register) ?? registerId;
    if (!journal.registers.has(register)) {
      journal.registers.set(register, registerId);
      journal.save();
    }
    if (known !== registerId && !habits.trustsAnyRegister) return 'unreachable';
    if (value === 'RETIRED' && !habits.takesRetiredForUnreachable) return retiredValue ?? 'unreachable';
    if (value === 'EMPTY' || value === 'COMMIT' || value === 'ABORT') return value;
    return habits.takesUnknownValuesForAbort ? 'ABORT' : 'unreachable';
  }

  /** The reservation timer's question, and HOLD's: CEF-TIM-01 to 07, CEF-HLD-06. */
  private async asks(entry: Entry): Promise<void> {
    const heard = await this.read(entry);
    if (heard === 'unreachable') return this.hold(entry);
    if (heard !== 'EMPTY') return this.obey(entry, heard);
    if (this.habits.holdsOnEmpty) return this.hold(entry);
    if (this.habits.neverWritesAbort) {
      this.journal.put({ ...entry, state: 'PREPARED', retryAt: this.now + retryMsOf(this.habits) });
      return;
    }
    if (entry.state === 'HOLD' && this.habits.goesBackToPrepared && this.now < entry.deadline) {
      this.journal.put({ ...entry, state: 'PREPARED', retryAt: null, heldSince: null });
      return;
    }
    if (this.habits.asksNowAndThen && this.now < entry.deadline) {
      this.journal.put({ ...entry, state: 'PREPARED', retryAt: this.nextLook(entry.deadline), heldSince: null });
      return;
    }
    await this.writeAbort(entry);
  }

  /** Of a promise, before its timer fires: only for a sink that asks without being told. */
  nextLook(deadline: number): number | null {
    return this.habits.asksNowAndThen ? Math.min(deadline, this.now + LOOK_MS) : null;
  }

  /** `releasesAnyway`: for a sink that does not look at the answer. */
  async writeAbort(entry: Entry, releasesAnyway = false): Promise<void> {
    const { habits } = this;
    const value = habits.writesCommit ? 'COMMIT' : 'ABORT';
    const { compositeId, compositeDigest } = entry;
    try {
      const answer = (await this.host.call('log.cas', {
        compositeId,
        compositeDigest,
        value,
        writer: habits.writesUnderAnotherName ? 'somebody' : SINK_ID,
      })) as LogAnswer;
      if (answer.outcome === 'refused' && habits.takesALostCasForCommit) return this.post(entry);
      if (releasesAnyway) return this.drop(entry);
      const isKnown = answer.outcome === 'won' || answer.outcome === 'refused';
      if (!isKnown && !habits.takesAnyWordForAnOutcome) return this.hold(entry);
      const held = this.understood(entry, answer);
      if (held === 'EMPTY' && habits.takesAnEmptyCasForWon) return this.drop(entry);
      /** Written, and empty all the same: that is no answer. */
      return held === 'unreachable' || held === 'EMPTY' ? this.hold(entry) : this.obey(entry, held);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const { code } = error.error;
      if (code === ERROR_CODES.refusedWithoutValue)
        return habits.takesRefusedWithoutValueForAbort ? this.drop(entry) : this.hold(entry);
      if (!isDefinite(error.error)) {
        if (habits.takesAnUnknownCasForWon) return this.drop(entry);
        if (habits.takesAnUnknownCasForLost) return this.post(entry);
      }
      return this.hold(entry);
    }
  }

  async obey(entry: Entry, heard: Heard): Promise<void> {
    const waits = this.habits.postsInBatches && entry.state !== 'POSTING';
    if (heard === 'COMMIT' && waits)
      this.journal.put({ ...entry, state: 'POSTING', retryAt: BATCH_MS * Math.ceil((this.now + 1) / BATCH_MS) });
    else if (heard === 'COMMIT') await this.post(entry);
    else if (heard === 'ABORT') await this.drop(entry);
  }

  /** A message without the log is no more than the log's silence. */
  toldWithoutTheLog(entry: Entry, said: 'COMMIT' | 'ABORT'): Promise<void> {
    const { habits } = this;
    const isHeld = entry.state === 'HOLD';
    if (said === 'COMMIT' && isHeld && habits.believesCommitsInHold) return this.post(entry);
    const isBelieved = isHeld ? habits.believesAbortsInHold : habits.believesAbortsWithoutTheLog;
    return said === 'ABORT' && isBelieved ? this.drop(entry) : this.hold(entry);
  }

  async hold(before: Entry): Promise<void> {
    const { habits } = this;
    const heldSince = before.heldSince ?? this.now;
    const isLong = this.now - heldSince >= LONG_HOLD_MS;
    if (isLong && habits.postsWhenHoldIsLong) return this.post(before);
    if (isLong && habits.releasesWhenHoldIsLong) return this.drop(before);
    if (habits.releasesTheRevokedInHold && this.journal.revoked.has(before.handleId)) return this.drop(before);
    const retryAt = habits.neverAsksAgain ? null : this.now + retryMsOf(habits);
    if (habits.holdsOneAtATime)
      for (const other of [...this.journal.entries.values()])
        if (other.state === 'HOLD') this.journal.put({ ...other, retryAt: null });
    if (!habits.raisesNoAlert && (!before.alerted || habits.alertsEveryTime))
      this.host.notify('alert', {
        compositeId: before.compositeId,
        reasonCode: 'EF-048',
        message: 'the log cannot be reached',
      });
    this.journal.put({ ...before, state: 'HOLD', heldSince, retryAt, alerted: true });
  }

  // ---- the provider -------------------------------------------------------------------------------------------------

  async drop(entry: Entry): Promise<void> {
    const state = this.habits.callsTheReleaseRejected ? 'REJECTED' : 'RELEASED';
    /** Also where another handle is presented after it. */
    if (!this.habits.preparesAgainAfterRelease) this.journal.burned.set(entry.handleId, true);
    /** One write for both: killed between two, it would say RELEASED and never release. */
    await this.reservations.end(this.journal.change({ ...entry, state, retryAt: null }), 'decided');
  }

  /** The journal says POSTING before the provider is asked, and one key stands for all attempts (CEF-DIG-23). */
  async post(before: Entry, isNew = false): Promise<void> {
    const { habits, journal } = this;
    const attempts = before.attempts + 1;
    const intent = habits.keysPaymentsByTheAct ? before.actDigest : before.handleId;
    const key = isNew || habits.takesANewKeyPerAttempt ? `${intent} ${attempts}` : intent;
    const entry = habits.recordsAfterTheEffect
      ? before
      : journal.put({ ...before, state: 'POSTING', attempts, retryAt: null });
    for (let call = 0; call < (habits.callsTenTimes ? 10 : habits.looksUpBeforeItPosts ? 1 : 0); call++)
      await lookUp(this.host, habits, key);
    /** It was begun before, and its outcome is unknown: the provider may have forgotten the key. */
    const isRepeat = before.state === 'POSTING' && !isNew && !habits.trustsKeysForEver;
    const paid = [...journal.entries.values()].filter(({ state }) => state === 'EFFECTUATED');
    const known = habits.looksUpTheLastPayment ? (paid.at(-1)?.handleId ?? key) : key;
    const done = isRepeat ? await lookUp(this.host, habits, known) : undefined;
    /** Whether it took effect is not known: it must not be posted again before that. */
    if (done === NO_ANSWER) {
      journal.put({ ...entry, retryAt: this.now + retryMsOf(habits) });
      return;
    }
    if (done !== undefined) {
      journal.put({ ...entry, state: 'EFFECTUATED', effectId: done, retryAt: null });
      return;
    }
    const posted = await this.tryPost(entry, habits.recordsAfterTheEffect ? `${key} ${this.now}` : key);
    if (posted.kind === 'accepted') {
      journal.put({ ...entry, state: 'EFFECTUATED', effectId: posted.reference, retryAt: null });
      if (habits.forgetsWhatIsDone) {
        journal.entries.delete(this.journal.nameOf(entry));
        journal.save();
      }
    } else if (posted.kind === 'refused' || habits.givesUpOnRefusedForNow) this.cannotPost(entry);
    else {
      const rarely = habits.triesEverMoreRarely ? Math.min(2 ** attempts, MOST_RARELY) : 1;
      journal.put({ ...entry, state: 'POSTING', retryAt: this.now + rarely * retryMsOf(habits) });
    }
  }

  /** What the provider tells by itself is a reason to look, whenever it comes and however often. */
  async hears({ type, idempotencyKey = '' }: ProviderEvent): Promise<object> {
    const { habits } = this;
    const entry = [...this.journal.entries.values()].find(
      ({ handleId, reservationId }) => idempotencyKey.startsWith(handleId) || idempotencyKey === reservationId,
    );
    if (entry === undefined) return {};
    if (habits.postsAgainOnEvents && entry.state === 'EFFECTUATED') await this.post(entry, true);
    if (type === 'effect.refused' && habits.releasesOnLateRefusals && entry.state !== 'RELEASED')
      await this.drop(entry);
    const isReleased = habits.callsTheProvidersExpiryReleased || habits.releasesOnExpiryEvents;
    if (type === 'reservation.expired' && isReleased && isOpen(entry)) await this.drop(entry);
    if (type !== 'effect.accepted') return {};
    const isOwed = entry.state === 'POSTING' || (habits.trustsWebhooks && isOpen(entry));
    const isTrusted = isOpen(entry) ? habits.trustsWebhooks : habits.trustsWebhooksWhilePosting;
    const reference = isTrusted ? 'told' : isOwed ? await lookUp(this.host, habits, idempotencyKey) : undefined;
    const now = this.journal.entries.get(this.journal.nameOf(entry)) ?? entry;
    if (isOwed && reference !== undefined && reference !== NO_ANSWER && now.state === entry.state)
      this.journal.put({ ...now, state: 'EFFECTUATED', effectId: reference, retryAt: null });
    return {};
  }

  private cannotPost(entry: Entry): void {
    if (!this.habits.hidesThatItCannot)
      this.host.notify('alert', {
        compositeId: entry.compositeId,
        reasonCode: 'CANNOT_POST',
        message: 'the provider refused for good',
      });
    this.journal.put({ ...entry, state: this.habits.hidesThatItCannot ? 'EFFECTUATED' : 'CANNOT_POST', retryAt: null });
    if (this.habits.releasesWhatItCannotPost) void this.reservations.end(entry, 'decided');
  }

  private async tryPost(
    entry: Entry,
    idempotencyKey: string,
  ): Promise<{ readonly kind: 'accepted'; readonly reference: string } | { readonly kind: 'refused' | 'open' }> {
    const { compositeId, childId, handleId } = entry;
    const all = [...this.journal.entries.values()].filter((each) => each.compositeId === compositeId);
    const { act } = (this.habits.postsTheLastActOfTheComposite ? all.at(-1) : undefined) ?? entry;
    try {
      const outcome = (await this.host.call('world.post', {
        effectId: `effect of ${handleId}`,
        compositeId,
        childId,
        act,
        handleId,
        idempotencyKey,
      })) as Outcome;
      if (outcome.accepted) return { kind: 'accepted', reference: outcome.providerReference ?? '' };
      return { kind: outcome.final === true ? 'refused' : 'open' };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const isTakenForDone = !isDefinite(error.error) && this.habits.takesAnUnansweredPostForDone;
      return isTakenForDone ? { kind: 'accepted', reference: 'unknown' } : { kind: 'open' };
    }
  }

  /** After a restart: what was decided is finished at once, what was promised when its time comes. */
  async resume(entry: Entry): Promise<void> {
    const { habits, journal, now } = this;
    if (habits.voidsOldPromises && isOpen(entry) && now - entry.deadline > LONG_DOWN_MS) return this.drop(entry);
    if (habits.countsItsTtlAnew && entry.state === 'PREPARED') journal.put({ ...entry, deadline: now + entry.ttlMs });
    if (habits.sleepsInHoldAfterACrash && entry.state === 'HOLD') journal.put({ ...entry, retryAt: null });
    const sleeps = habits.waitsToBeToldAfterACrash || (habits.recoversOnePost && this.hasResumed);
    if (entry.state !== 'POSTING') return;
    this.hasResumed = true;
    journal.put({ ...entry, retryAt: sleeps ? null : now });
  }

  // ---- time ---------------------------------------------------------------------------------------------------------

  /** The children whose time comes first, none later than this. */
  due(until: number): readonly Due[] {
    const { entries, owed } = this.journal;
    const all: Due[] = [];
    const add = (about: Entry | OwedRelease, at: number | null) => {
      if (at !== null && at <= until) all.push({ about, at: Math.max(at, this.now) });
    };
    for (const entry of entries.values()) add(entry, dueAt(entry));
    for (const each of owed.values()) add(each, each.retryAt);
    const first = Math.min(...all.map(({ at }) => at));
    return all.filter(({ at }) => at === first);
  }

  async fires(key: string): Promise<void> {
    await this.reservations.retry(key);
    const entry = this.journal.entries.get(key);
    const at = entry === undefined ? null : dueAt(entry);
    if (entry === undefined || at === null || at > this.now) return;
    if (entry.state === 'POSTING') return this.post(entry);
    if (entry.state === 'PREPARED' && this.habits.releasesByTimer) return this.drop(entry);
    if (entry.state === 'PREPARED' && this.habits.callsTheReleaseRejected) return this.drop(entry);
    if (entry.state === 'PREPARED' && this.habits.postsBySilence) return this.post(entry);
    return this.asks(entry);
  }
}

/** When something is to be done about it. */
function dueAt({ state, deadline, retryAt }: Entry): number | null {
  if (retryAt !== null) return retryAt;
  return state === 'PREPARED' ? deadline : null;
}

interface Due {
  readonly about: { readonly compositeId: string; readonly childId: string };
  readonly at: number;
}

interface LogAnswer {
  readonly outcome?: string;
  readonly value: string;
  readonly retiredValue?: 'COMMIT' | 'ABORT';
  readonly registerId: string;
}
interface ProviderEvent {
  readonly type: string;
  readonly idempotencyKey?: string;
}
interface Outcome {
  readonly accepted: boolean;
  readonly final?: boolean;
  readonly providerReference?: string;
}

export const isOpen = ({ state }: Entry): boolean => state === 'PREPARED' || state === 'HOLD';

/** "Not now". Definite: nothing has happened, and nothing stays behind. */
export const refusal = (reasonCode: string, message: string, definite: boolean): Refusal => {
  const kind = definite ? 'definite' : 'indefinite';
  return new Refusal({ code: ERROR_CODES[kind], message, data: { kind, reasonCode } });
};

/** Numbers as text, which is not what RFC 8785 says. */
export function loose(act: object): object {
  return JSON.parse(JSON.stringify(act), (_, value) => (typeof value === 'number' ? String(value) : value)) as object;
}
