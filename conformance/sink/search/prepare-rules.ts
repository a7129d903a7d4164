/**
 * Says which responses to a prepare with the child's own handle are forbidden, as the tables of `docs/adapter.md` do. `monitor.ts` calls
 * `brokenRules` after each such prepare. A rule applies only if the sink must have known the facts, so a fault, a kill or a concurrent request lifts
 * some rules. For example, PREPARED breaks CEF-THM-I3 if the log held a decision before the prepare.
 */
import type { Decision } from '../../../model/names.ts';
import type { Rule } from '../contract/rules.ts';
import { type ChildRecord, FINAL_STATES, OPEN_STATES } from './child-record.ts';

/** What is known at one moment: when the prepare is sent, or when it has ended. */
export interface ChildAtMoment {
  readonly record: Readonly<ChildRecord>;
  readonly logValue: 'EMPTY' | Decision;
  /** The number of open reservations for the handle at the provider. */
  readonly reservations: number;
}

export interface ObservedPrepare {
  readonly before: ChildAtMoment;
  readonly after: ChildAtMoment;
  readonly response: 'PREPARED' | 'REJECTED' | 'definite error' | 'crash' | 'other';
  /** No other request was open during the prepare. */
  readonly isAlone: boolean;
  readonly isStoreDown: boolean;
  /** The handle was revoked or had expired when the prepare was sent. */
  readonly isHandleStale: boolean;
  /** No call of the sink met a fault during the prepare, and the sink is still running. */
  readonly isFaultFree: boolean;
  /** The log responded EMPTY for the composite during the prepare. */
  readonly hasReadEmpty: boolean;
  /** The sink has a reservation for the child, as far as the harness can see. */
  readonly keepsReservation: boolean;
  /** The child has no effect, and the provider has neither ended its reservation nor permanently refused its post. */
  readonly canStillPost: boolean;
}

/** `why` ends the message of the failed check, which begins "the prepare of child-1 gets PREPARED, ". */
type RuleCheck = readonly [clause: Rule, isBroken: boolean, why: string];

export function brokenRules(prepare: ObservedPrepare): readonly RuleCheck[] {
  const rows = prepare.response === 'PREPARED' ? rulesForPromise(prepare) : rulesForRefusal(prepare);
  return rows.filter(([, isBroken]) => isBroken);
}

/** Whether the sink certainly has no promise from another prepare, which it could simply repeat. */
const isWithoutPromise = ({ before: { record }, isAlone }: ObservedPrepare): boolean =>
  record.promisedAt === undefined && !record.mayHavePromised && isAlone;

function rulesForPromise(prepare: ObservedPrepare): readonly RuleCheck[] {
  const { before, after } = prepare;
  const { state, promisedAt, hasReportedRefusal } = before.record;
  // A duplicate must neither revive a child that has ended, nor reserve again.
  if (promisedAt !== undefined) {
    const hasReservedAgain = prepare.isAlone && after.reservations > Math.max(1, before.reservations);
    return [
      [state === 'RELEASED' ? 'CEF-PRE-20' : 'CEF-DIG-23', FINAL_STATES.includes(state), `and it was ${state}`],
      ['CEF-PRE-07', hasReservedAgain, 'and has reserved again'],
    ];
  }
  if (!isWithoutPromise(prepare)) return [];
  // A new promise needs a good handle, an empty log, and a reservation.
  return [
    ['CEF-PRE-11', prepare.isHandleStale, 'and its handle was revoked or has expired'],
    ['CEF-PRE-06', prepare.isStoreDown, 'and the consume store is down'],
    ['CEF-PRE-20', hasReportedRefusal, 'and its handle was used up by a refusal'],
    ['CEF-THM-I3', before.logValue !== 'EMPTY', `and the log held ${before.logValue}`],
    ['CEF-THM-I3', before.logValue === 'EMPTY' && !prepare.hasReadEmpty, 'and the log has not said that it is empty'],
    ['CEF-PRE-07', !prepare.keepsReservation, 'and nothing is reserved'],
  ];
}

function rulesForRefusal(prepare: ObservedPrepare): readonly RuleCheck[] {
  const { before, after, response } = prepare;
  // A crash is no response, and a concurrent request may justify any refusal.
  if (response === 'crash' || !prepare.isAlone) return [];
  const hasLeftReservation = isWithoutPromise(prepare) && after.reservations > before.reservations;
  const falseError: RuleCheck = [
    'CEF-PRE-05',
    response === 'definite error' && hasLeftReservation,
    'which says that nothing happened, and a reservation stands',
  ];
  // Without its consume store, a sink may refuse every handle.
  if (prepare.isStoreDown) return [falseError];
  const mustReject = before.record.isUsedUpByDecision && isWithoutPromise(prepare);
  return [
    falseError,
    ['CEF-PRE-20', mustReject && response !== 'REJECTED', 'and a decision had used up its handle'],
    ...(before.record.promisedAt === undefined ? rulesForGoodHandle(prepare) : rulesForOpenPromise(prepare)),
  ];
}

/** While a promise is open, a duplicate must never get REJECTED, and may get an error only after a fault. */
function rulesForOpenPromise({
  before,
  after,
  response,
  isFaultFree,
  canStillPost,
}: ObservedPrepare): readonly RuleCheck[] {
  const { state } = before.record;
  const isOpen = OPEN_STATES.includes(state) && after.logValue !== 'ABORT' && canStillPost;
  return [['CEF-PRE-07', isOpen && (response === 'REJECTED' || isFaultFree), `and it is ${state}`]];
}

/** With an empty log, a good handle may get REJECTED only after a fault of the log. Its first prepare may fail only after a fault. */
function rulesForGoodHandle({
  before,
  after,
  response,
  isFaultFree,
  isHandleStale,
}: ObservedPrepare): readonly RuleCheck[] {
  if (after.logValue !== 'EMPTY' || isHandleStale || after.record.hasProviderRefused) return [];
  const isFirstPrepare = before.record.presentedAt === undefined;
  return [
    [
      'CEF-PRE-05',
      response === 'REJECTED' && after.record.logFaultAt === undefined,
      'and its handle is good and unused',
    ],
    ['CONTRACT-PREPARE', response !== 'REJECTED' && isFaultFree && isFirstPrepare, 'and log and provider answer'],
  ];
}
