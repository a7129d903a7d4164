/** The rules about an application's own record, and about what two customers share. */
import { isDeepStrictEqual } from 'node:util';
import { isObject } from '../../../../io/values.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { advise, UNEXPLAINED } from '../advice/reasons.ts';
import type { Effect } from '../file/spec.ts';
import { sumOf } from '../provider/ledger.ts';
import { isBefore, isOpen } from '../verdict/claims.ts';
import { type Change, changesIn, staysUnknown } from '../verdict/events.ts';
import { counted, countsOf } from '../verdict/monitors.ts';
import type { ActionsRun, Attempt } from '../verdict/runs.ts';
import type { Breach, RuleRecord } from './rule.ts';

/** After a partial refund the books may have what was taken, or what is left of it. */
function disagreement(
  { name, at: service = '' }: Effect,
  booked: readonly Change[],
  provided: readonly Change[],
): Breach | undefined {
  const [here, there] = [countsOf(booked).stands, countsOf(provided).stands];
  if (here !== there) {
    const harm = `${here} ${name} stands in the books, and ${there} at ${service}`;
    return { harm, ...UNEXPLAINED };
  }
  const standing = provided.filter(
    ({ id, to }) => to === 'stands' && provided.findLast((each) => each.id === id)?.to === to,
  );
  const amount = booked.find(({ to }) => to === 'stands')?.amount;
  const taken = standing.findLast(({ isPart }) => isPart !== true)?.amount;
  if (amount === undefined || taken === undefined) return undefined;
  const left = sumOf([taken, ...standing.map((each) => (each.isPart === true ? -(each.amount ?? 0) : 0))]);
  if (amount === taken || amount === left) return undefined;
  return {
    harm: `the books have ${name} with ${amount}, and ${service} with ${left}`,
    ...advise('books/amount', { service }),
  };
}

export const BOOKS: RuleRecord = {
  statement: "In the end the program's own record agrees with the provider.",
  casesOfActions: ({ books, effects }) => books.filter((book) => effects.some(({ name }) => name === book.name)),
  judgeActions({ spec, events, customers, attempts, isRecovered, isAmbiguous }) {
    return (isAmbiguous || staysUnknown(events) ? [] : customers).flatMap(({ name, books }) =>
      spec.effects.flatMap((effect) => {
        const booked = books.get(effect.name)?.changes;
        if (booked === undefined) return [];
        const provided = events
          .flatMap(changesIn)
          .filter((each) => each.effect === effect.name && each.subject === name);
        /** A program that has told its client no outcome may still be behind, until its repair has run. */
        const mayLag =
          !isRecovered && attempts.some((each) => each.name === name && isOpen(each) && each.isPending !== true);
        const breach = mayLag ? undefined : disagreement(effect, counted(effect, booked), counted(effect, provided));
        return breach === undefined ? [] : [{ ...breach, effect: effect.name, subject: name }];
      }),
    );
  },
};

export const isNothing = (value: unknown): boolean =>
  value === null ||
  value === '' ||
  value === 0 ||
  value === false ||
  (isObject(value) && Object.keys(value).length === 0);

export const oneLine = (value: unknown): string =>
  typeof value === 'string' ? value.replace(/\s+/g, ' ') : JSON.stringify(value);
const shown = (value: unknown): string => excerpt(oneLine(value));

/** Whether this action was the last for every customer who has got anything. */
function isLastOfAll(action: string, { attempts }: ActionsRun): boolean {
  const closing = attempts.filter(({ effect, heard }) => effect.name === action && heard.do === 'ok');
  return (
    attempts
      .filter(({ effect, heard }) => effect.name !== action && heard.do !== 'refused')
      .every(
        (attempt) => !isOpen(attempt) && closing.some((each) => each.name === attempt.name && isBefore(attempt, each)),
      ) && closing.length > 0
  );
}

export const INVARIANT: RuleRecord = {
  statement: 'What the file lists under always is true in the end.',
  casesOfActions: ({ always }) => always,
  judgeActions: (run) =>
    run.readings.flatMap(({ invariant: { name, unchangedAfter: action }, before, now }) => {
      const harm = `the invariant ${name} is broken`;
      if (action === undefined)
        return isNothing(now) ? [] : [{ effect: name, harm: `${harm}: it finds ${shown(now)}`, ...UNEXPLAINED }];
      if (before === undefined || !isLastOfAll(action, run) || isDeepStrictEqual(before, now)) return [];
      return [
        { effect: name, harm, ...advise('invariant/changed', { action, before: shown(before), now: shown(now) }) },
      ];
    }),
};

/** Whether its customer may have given back what this success had got, by the time of the other one. */
const isGivenBack = (won: Attempt, other: Attempt, attempts: readonly Attempt[]): boolean =>
  (won.mayLapse === true && ([...won.effect.claims.values()].includes('held') || won.isUnpaid === true)) ||
  attempts.some(
    (each) =>
      each.name === won.name &&
      each.heard.do !== 'refused' &&
      !isBefore(each, won) &&
      !isBefore(other, each) &&
      [...won.effect.claims].some(([effect, state]) => state !== 'gone' && each.effect.claims.get(effect) === 'gone'),
  );

export const OVERSOLD: RuleRecord = {
  statement: 'An action never succeeds for more customers at a time than the file allows.',
  casesOfActions: ({ actions }) => actions.filter(({ atMost }) => atMost !== undefined),
  needs: ['followed', 'rival', 'together'],
  judgeActions: ({ spec, attempts }) =>
    spec.actions.flatMap(({ name, atMost }) => {
      const wins = attempts.filter(({ effect, heard }) => effect.name === name && heard.do === 'ok');
      const areRivals = (one: Attempt, other: Attempt) =>
        one.name !== other.name && !isGivenBack(one, other, attempts) && !isGivenBack(other, one, attempts);
      if (atMost === 0 && wins.length > 0)
        return [{ effect: name, harm: `${name} succeeded, and must be refused`, ...UNEXPLAINED }];
      const firsts = wins.filter(({ isAgain }) => !isAgain);
      if (atMost !== 1 || !firsts.some((one) => firsts.some((other) => areRivals(one, other)))) return [];
      return [{ effect: name, harm: `${name} succeeded for 2 customers`, ...UNEXPLAINED }];
    }),
};
