/**
 * Posts after COMMIT, so that there is exactly one effect, however often the sink crashes or the provider fails (CEF-TIM-02, CEF-DIG-23). The journal
 * says POSTING before each attempt, all attempts use one key, and a retry looks the effect up first. The result of an attempt is `accepted`,
 * `refused` (permanently), or `open`, after which `timers.ts` calls `post` again.
 */
import { alertAbout, sendAlert } from './alerts.ts';
import type { CommonParts } from './common-parts.ts';
import type { ChildEntry } from './journal.ts';
import { KitPart } from './part.ts';
import type { PostAttemptResult } from './provider.ts';
import type { Retries } from './retries.ts';
import type { UnconfirmedPostAlerts } from './unposted.ts';

export interface ProviderEvent {
  readonly type: string;
  readonly idempotencyKey?: string;
}

export class EffectPoster extends KitPart<
  CommonParts & { readonly unposted: UnconfirmedPostAlerts; readonly retries: Retries }
> {
  /**
   * Makes one attempt. A retry needs one of the slots of `retries.ts`, and keeps it for both its look-up and its post. If the retry waited between
   * the two, the look-up's `absent` might be out of date.
   */
  async post(before: ChildEntry): Promise<void> {
    const { journal, unposted, retries, losses } = this.sink;
    const entry = this.recordIntent(before);
    // `unposted` alerts an operator if the post stays open for too long.
    unposted.watch(entry);
    if (before.state !== 'POSTING') return this.attempt(entry, losses.areSuspected);
    const isStillPosting = () => journal.get(entry)?.state === 'POSTING';
    await retries.run(() => this.attempt(entry, true), isStillPosting);
  }

  /** A repeated attempt looks for the effect first, because the provider may have forgotten the key by now. */
  private async attempt(entry: ChildEntry, mayBeDuplicate: boolean): Promise<void> {
    const earlier = mayBeDuplicate ? await this.findEarlier(entry) : undefined;
    if (earlier !== undefined) return this.record(entry, earlier);
    this.sink.losses.noteNoEffect(entry);
    await this.send(entry);
  }

  /** Records POSTING in the journal, which must happen before the provider is asked. */
  recordIntent(entry: ChildEntry): ChildEntry {
    const { journal, clock } = this.sink;
    const postingSince = Math.min(entry.postingSince ?? Infinity, clock.now());
    return journal.put({ ...entry, state: 'POSTING', postingSince, attempts: entry.attempts + 1, retryAt: null });
  }

  /** Returns the key of the post, which is the same in all attempts. */
  idempotencyKey(entry: ChildEntry): string {
    return entry.handleId;
  }

  /** Looks the effect up. Returns undefined only if the provider says that there is none. */
  findEarlier(entry: ChildEntry): Promise<PostAttemptResult | undefined> {
    return this.sink.provider.lookUp(entry, this.idempotencyKey(entry));
  }

  async send(entry: ChildEntry): Promise<void> {
    await this.record(entry, await this.sink.provider.post(entry, this.idempotencyKey(entry)));
  }

  /** Records the result of a post or a look-up, unless a webhook has led to EFFECTUATED meanwhile. */
  async record(entry: ChildEntry, posted: PostAttemptResult): Promise<void> {
    const { journal, clock } = this.sink;
    if (journal.get(entry)?.state === 'EFFECTUATED') return;
    const { postingSince: _, ...finished } = entry;
    if (posted.kind === 'accepted')
      journal.put({ ...finished, state: 'EFFECTUATED', effectId: posted.reference, retryAt: null });
    else if (posted.kind === 'refused') await this.cannotPost(entry);
    else
      journal.put({
        ...entry,
        state: 'POSTING',
        retryAt: clock.nextRetry(),
        acceptedAs: posted.acceptedAs ?? entry.acceptedAs,
      });
    if (journal.get(entry)?.state !== 'POSTING') this.sink.unposted.forget(entry);
  }

  /** The composite is committed and this effect will never exist, so an operator must know (CEF-THM-A4). If the alert fails, the post stays open. */
  async cannotPost(entry: ChildEntry): Promise<void> {
    const { outside, journal, unsettled } = this.sink;
    const alert = alertAbout(entry, 'CANNOT_POST', 'the provider refused for good');
    if (!(await sendAlert(outside, alert))) return this.record(entry, { kind: 'open' });
    journal.put({ ...entry, state: 'CANNOT_POST', retryAt: null });
    unsettled.keep(alert, true);
  }

  /** A webhook may come early, late or twice, so it is only a reason to look the effect up. */
  async onEvent(entry: ChildEntry, { type }: ProviderEvent): Promise<void> {
    if (type !== 'effect.accepted' || entry.state !== 'POSTING') return;
    const found = await this.sink.provider.lookUp(entry, this.idempotencyKey(entry));
    const current = this.sink.journal.get(entry) ?? entry;
    if (found?.kind === 'accepted' && current.state === 'POSTING') await this.record(current, found);
  }
}
