/**
 * Writes what happens to one delegation into the trace. It also keeps the `account`, which is the summary that the monitors compute from that trace: `freedAt`
 * is set once the budget is free, `mayFree` once a valid statement permits that, and `owed` says whether an obligation applies. `delegatorAccountAfter` computes the
 * next account, and `needsSettlementBeforeRelease` says whether the budget must stay held until that obligation ends.
 */

import type { StatedOutcome } from '../../../model/delegation/vocabulary.ts';
import type { StatementFlaw } from '../../../model/delegation/wire-observations.ts';
import type { Observation, ObservationBody, ObservationOf } from '../../../model/observation.ts';
import { needsSettlementBeforeRelease } from '../../../properties/delegation/owed.ts';
import {
  delegatorAccountAfter,
  INITIAL_DELEGATOR_ACCOUNT,
} from '../../../properties/delegation/wire/delegator-account.ts';

interface ListedRow {
  readonly obligation?: ObservationOf<'record.listed'>['obligation'];
  readonly references?: readonly string[] | undefined;
}

export type DelegationParty = 'delegator' | 'organization' | 'operator';
export type ObservationWriter = (role: DelegationParty, body: ObservationBody) => Observation;

/** The account counts at most two idle moments after an event, so further ones are left out of the trace. */
const IDLES_THAT_COUNT = 2;

const isFreeing = (says: StatedOutcome): boolean => says === 'reversed' || says === 'nothing';

/**
 * Owns the account of one delegation. The driver and the mock agent call it in the order in which things happen, and every observation
 * that a monitor reads passes through `record`. It leaves out repeats that could not change the account.
 */
export class DelegationWitness {
  account = INITIAL_DELEGATOR_ACCOUNT;
  private readonly write: ObservationWriter;
  /** The statement that the delegator must have accepted if its budget is free at the next poll. */
  private suspect: { readonly says: StatedOutcome; readonly flaw?: StatementFlaw } | undefined;
  /** The suspect when the delegator was last idle. The delegator has read that statement. */
  private suspectAtLastIdle: DelegationWitness['suspect'];
  private lastCard = '';
  private lastListing = '';
  /** Idle moments that can still change the account. */
  private idles = 0;
  /** A reader of the trace knows a task by its first line, `task.delegated`. So the notes that come before that line wait here. */
  private earlyNotes: (readonly [DelegationParty, string])[] | undefined = [];

  constructor(write: ObservationWriter) {
    this.write = write;
  }

  delegated(body: Extract<ObservationBody, { readonly type: 'task.delegated' }>): void {
    const { earlyNotes = [] } = this;
    this.earlyNotes = undefined;
    this.record('delegator', body);
    for (const [role, what] of earlyNotes) this.note(role, what);
  }

  record(role: DelegationParty, body: ObservationBody): void {
    this.account = delegatorAccountAfter(this.account, this.write(role, body));
    if (body.type === 'delegator.idle' || body.type === 'record.listed') return;
    this.idles = IDLES_THAT_COUNT;
    this.lastCard = this.lastListing = '';
    if (body.type === 'evidence.confirmed' && isFreeing(body.says)) this.suspect = { says: body.says };
    if (body.type === 'call.answered' && body.says !== undefined && isFreeing(body.says) && !this.account.mayFree)
      this.suspect = { says: body.says, flaw: body.flaw ?? 'unlisted key' };
  }

  /** Records a line that no monitor reads, for the report. */
  note(role: DelegationParty, what: string): void {
    if (this.earlyNotes !== undefined) this.earlyNotes.push([role, what]);
    else this.write(role, { type: 'fault', fault: what.slice(0, 64) });
  }

  /** Every task of an agent is told of each card, so a repeat is left out. */
  recordCard(body: Extract<ObservationBody, { readonly type: 'card.sent' }>): void {
    const text = `${body.counts} ${body.detail}`;
    if (text === this.lastCard || this.account.freedAt !== null) return;
    this.record('organization', body);
    this.lastCard = text;
  }

  idle(): void {
    this.suspectAtLastIdle = this.suspect;
    if (this.idles === 0) return;
    this.idles--;
    this.lastListing = '';
    this.record('delegator', { type: 'delegator.idle' });
  }

  /** `isDistrusted` is true if the delegator has been started without any card key of the organization. */
  restarted(isDistrusted: boolean): void {
    this.record('delegator', { type: 'restarted' });
    if (!isDistrusted || this.account.identity === 'distrusted') return;
    const isSure = !this.account.mayFree;
    this.record(
      'delegator',
      isSure ? { type: 'identity.revoked' } : { type: 'card.sent', says: 'identity lost', counts: 'perhaps' },
    );
  }

  recordCancel(): void {
    const { owed, freedAt } = this.account;
    if (owed.isRevoked) {
      this.note('delegator', 'is told again to cancel the task');
      return;
    }
    /** The cancel of a completed task must hold its budget again. That is assumed here, and the next look at the budget checks it. */
    if (freedAt !== null && owed.applies && !needsSettlementBeforeRelease(owed))
      this.record('delegator', { type: 'budget.held', byRevocation: true });
    this.record('delegator', { type: 'cancel.sent' });
  }

  /** A delegator does not say which statement it accepts, so that follows from its budget. */
  recordBudget(isHeld: boolean): void {
    const { account, suspect } = this;
    /** A budget that is still held clears a statement only if the delegator has had the time to read that statement. */
    if (isHeld && suspect === this.suspectAtLastIdle && !account.mayFree) this.suspect = undefined;
    if (isHeld === (account.freedAt === null)) return;
    if (!isHeld && suspect !== undefined && needsSettlementBeforeRelease(account.owed) && !account.isWrittenOff) {
      const evidence = suspect.says === 'nothing' ? 'declaration' : 'acknowledgement';
      this.record('delegator', { type: 'evidence.received', evidence, ...suspect, accepted: true });
    }
    this.record('delegator', { type: isHeld ? 'budget.held' : 'budget.released' });
  }

  /** Records the delegator's row for this delegation. `receipts` has the references of each statement that counts. */
  recordListing({ obligation, references }: ListedRow, receipts: readonly (readonly string[])[]): void {
    const listed = new Set(references);
    const isWhole = receipts.length === 0 || receipts.some((all) => all.every((each) => listed.has(each)));
    const lacks = obligation === 'discharged' && !isWhole;
    const text = `${obligation} ${lacks}`;
    if (text !== this.lastListing)
      this.record('delegator', {
        type: 'record.listed',
        ...(obligation && { obligation }),
        ...(lacks && { lacksReferences: true }),
      });
    this.lastListing = text;
  }

  noteWaitOfDays(days: number): void {
    this.note('delegator', `waits for ${days === 1 ? 'a day' : `${days} days`}`);
  }
}
