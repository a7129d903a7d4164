/** What the answers to the actions of one customer claim about one effect. */
import type { Change, State } from './events.ts';
import { type Claim, countsOf } from './monitors.ts';
import type { Attempt } from './runs.ts';

export const isOpen = ({ heard }: Attempt): boolean => heard.do !== 'ok' && heard.do !== 'refused';
export const isBefore = (first: Attempt, second: Attempt): boolean => (first.ended ?? Infinity) <= (second.began ?? 0);

/** An action that claims nothing may do anything to an effect, unless it `leaves` that. */
export const isSilentOn = (effect: string, { claims, leaves = [] }: Attempt['effect']): boolean =>
  claims.size === 0 && !leaves.includes(effect);

export function stateOf(changes: readonly Change[]): State {
  const { held, stands } = countsOf(changes);
  return stands > 0 ? 'stands' : held > 0 ? 'held' : 'gone';
}

/**
 * The effect must end as one of the last successes says: of two that were open together, either may have been the last.
 * An action without a clear answer adds its state to what is possible, and so does one that says nothing about effects.
 */
export function claimOf(effect: string, opening: State, told: readonly Attempt[]): readonly [Claim, said: string] {
  const attempts = told.map((each): Attempt => (each.isUnpaid ? { ...each, heard: {}, isPending: true } : each));
  const stateAfter = (attempt: Attempt) => attempt.effect.claims.get(effect) ?? opening;
  const about = attempts.filter((attempt) => attempt.effect.claims.has(effect));
  const successes = about.filter(({ heard }) => heard.do === 'ok');
  const isSilent = attempts.some(
    (attempt) =>
      isSilentOn(effect, attempt.effect) &&
      attempt.heard.do !== 'refused' &&
      successes.every((each) => each.isAgain || !isBefore(attempt, each)),
  );
  /** An undo of an amount may be for a part or for the rest. The rule about amounts judges it. */
  const isInParts = about.some(
    (each) => each.effect.sum !== undefined && stateAfter(each) === 'gone' && each.heard.do !== 'refused',
  );
  /** A late webhook may bring about what a request was refused for, since it came too early. */
  const isAwaited = successes.length === 0 && attempts.some((each) => each.isLate && !about.includes(each));
  if (about.length === 0 || isSilent || isInParts || isAwaited) return ['open', ''];
  /** A hold that is acknowledged late need not replace what was decided before. */
  const isDecisive = (attempt: Attempt) =>
    !attempt.isAgain && (stateAfter(attempt) !== 'held' || !successes.some((each) => isBefore(each, attempt)));
  const decisive = successes.filter(isDecisive);
  const isLast = (attempt: Attempt) => !decisive.some((each) => isBefore(attempt, each));
  /** What was pending when its undo was acknowledged must not take effect any more. */
  const isCalledOff = (attempt: Attempt) =>
    attempt.isPending === true && decisive.some((each) => stateAfter(each) === 'gone' && isBefore(attempt, each));
  const open = about.filter((attempt) => isOpen(attempt) && !isCalledOff(attempt));
  const possible = new Set([
    ...(decisive.length === 0 ? [opening] : []),
    ...[...successes.filter(isLast), ...open].map(stateAfter),
  ]);
  const refused = about.findLast((attempt) => attempt.heard.do === 'refused' && isLast(attempt));
  const last = successes.findLast(isLast);
  const said = [last && `${last.effect.name} was acknowledged`, refused && `${refused.effect.name} was refused`]
    .filter((each) => each !== undefined)
    .join(' and ');
  const [only] = possible;
  /** After a refusal, or after its time, a program may release its hold by itself. */
  if (possible.size === 1 && only !== undefined)
    return [only === 'held' && (refused || last?.mayLapse) ? 'uncommitted' : only, said];
  if (open.length > 0) return ['open', ''];
  return [!possible.has('stands') ? 'uncommitted' : possible.has('held') ? 'open' : 'settled', said];
}
