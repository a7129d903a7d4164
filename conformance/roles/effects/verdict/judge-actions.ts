/** The verdict on one run of an action: the answers of each customer against the providers and the books, and the invariants. */
import { type Context, Evidence } from '../advice/evidence.ts';
import { type Effect, routeOf } from '../file/spec.ts';
import { type Harm, harmsBy, isUntrue, RULE, RULES } from '../rules/index.ts';
import { leftAt } from './blind-spots.ts';
import { claimOf, isOpen, stateOf } from './claims.ts';
import { conflictOn } from './conflicts.ts';
import { harmsIn } from './diagnosis.ts';
import { type Change, callsIn, changesIn, type Event, PROGRAM } from './events.ts';
import { counted } from './monitors.ts';
import type { ActionsRun, CustomerRun } from './runs.ts';

export interface ActionsVerdict {
  /** At most one. */
  readonly harms: readonly Harm[];
  /** Further rules that the run breaks, most likely as a consequence. */
  readonly consequences: readonly Harm[];
  readonly warnings: readonly string[];
  /** The orders whose success the harm calls untrue. */
  readonly untrue: readonly string[];
  /** What the books have, for the report. */
  readonly notes: readonly Event[];
}

const UNNAMED =
  'two orders were open and a call to a provider named neither, so their effects there were not counted (a call names an order by {order} or a kept value)';

export function judgeActions(run: ActionsRun): ActionsVerdict {
  const ofCustomers = run.customers.map((customer) => ({ customer, harms: harmsOf(run, customer) }));
  const ofRun = RULES.flatMap((rule) => (RULE[rule].judgeActions?.(run) ?? []).map((breach) => ({ ...breach, rule })));
  const [first, ...consequences] = [...ofCustomers.flatMap(({ harms }) => harms), ...ofRun];
  const harmed = ofCustomers.find(({ harms }) => harms.length > 0)?.customer.name;
  const unclear = run.attempts.filter(
    (attempt) => isOpen(attempt) && attempt.isPending !== true && attempt.effect.atMost !== 0,
  );
  return {
    harms: first === undefined ? [] : [first],
    consequences,
    untrue: first !== undefined && isUntrue(first) && harmed !== undefined ? [harmed] : [],
    warnings: [
      ...unclear.map(
        ({ effect, name }) =>
          `${effect.name} got no clear answer, so its client cannot learn the outcome${leftAt(run.spec.effects, run.events, name)}`,
      ),
      ...(run.isAmbiguous ? [UNNAMED] : []),
    ],
    notes:
      first === undefined
        ? []
        : lastWordsOf(run, first, harmed).map((text) => ({ type: 'note', kind: 'other', party: PROGRAM, text })),
  };
}

/** A report marks its last step, so that is what shows the harm: the books of its effect, with the harmed customer last. */
function lastWordsOf(
  { customers }: ActionsRun,
  { rule, effect, harm }: Harm,
  harmed: string | undefined,
): readonly string[] {
  if (rule === 'EFFECT-INVARIANT') return [`has broken the invariant ${effect}`];
  if (rule === 'EFFECT-OVERSOLD') return [`has answered so that ${harm}`];
  return customers
    .toSorted((a, b) => Number(a.name === harmed) - Number(b.name === harmed))
    .flatMap(({ books }) => books.get(effect ?? '') ?? [])
    .map(({ text }) => `has in its books ${text}`);
}

function harmsOf(run: ActionsRun, customer: CustomerRun): readonly Harm[] {
  const { name, opening, books } = customer;
  const { spec, events, fault } = run;
  const attempts = run.attempts.filter((attempt) => attempt.name === name);
  const client = { fault };
  const context: Context = { events: [], all: events, order: name, service: undefined, said: '', client };
  const providers = run.isAmbiguous ? [] : spec.effects;
  /** No answer can promise that a customer pays, and the harness's own do so only on a page that is known to be theirs. */
  const mayBeUnpaid = callsIn(events).some(
    (call) => call.isPage === true && (run.isAmbiguous || (call.fault === 'needs-action' && call.subject === name)),
  );
  const tally = (effect: Effect, before: readonly Change[], now: readonly Change[], showsHolds: boolean) => {
    const own = (changes: readonly Change[]) =>
      changes.filter((each) => each.effect === effect.name && each.subject === name);
    const [claim, said] = claimOf(effect.name, stateOf(own(before)), attempts);
    const isUnpaid = mayBeUnpaid && (claim === 'stands' || claim === 'held');
    const isContradicted = conflictOn(effect.name, run, customer) !== undefined;
    const isSpared = isContradicted || effect.optional === true || (claim === 'held' && !showsHolds) || isUnpaid;
    return { effect: effect.name, changes: counted(effect, own(now)), claim: isSpared ? 'open' : claim, said } as const;
  };
  const atProviders = providers.flatMap((effect) => {
    const { said, ...account } = tally(
      effect,
      opening.provided,
      events.flatMap(changesIn),
      routeOf(effect, 'prepare') !== undefined,
    );
    const calls = events.filter((event) => {
      const call = event.type === 'late' ? event.call : event;
      return call.type === 'call' && call.from === PROGRAM && call.effect === effect.name && call.subject === name;
    });
    return harmsIn(account, {
      ...context,
      events: calls,
      said,
      service: spec.services.find((each) => each.name === effect.at),
    });
  });
  const inBooks = spec.books.flatMap((book) => {
    const listed = books.get(book.name);
    if (listed === undefined) return [];
    const { said, ...account } = tally(book, opening.booked, listed.changes, routeOf(book, 'list')?.held !== undefined);
    return harmsIn(account, { ...context, said }).map(
      (harm): Harm => ({
        ...harm,
        rule: harm.rule === 'SAGA-SUCCESS' ? 'EFFECT-ACK' : harm.rule,
        harm: `in the books, ${harm.harm}`,
      }),
    );
  });
  const inAnswers = attempts.flatMap((attempt) => {
    const acceptedOtherPayload = run.acceptedOtherPayload === attempt;
    const order = { ...run, ...attempt, providers, listed: undefined, isHinted: false, acceptedOtherPayload };
    return harmsBy((rule) => rule.judgeOrder?.(order, new Evidence(context)), attempt.effect.name);
  });
  const [broken, others] = [
    inAnswers.filter(({ rule }) => rule === 'EFFECT-WORKS'),
    inAnswers.filter(({ rule }) => rule !== 'EFFECT-WORKS'),
  ];
  return [...broken, ...atProviders, ...inBooks, ...others].map((harm) => ({ ...harm, subject: name }));
}
