/** Lists which call meets which interruptions, in which state of its order and in which case. `left-out.ts` has the reason for each pair that is missing. */
import type { Hooks } from '../../kit/sink/hooks.ts';
import type { Abilities } from '../interruptions/abilities.ts';
import * as table from '../interruptions/table.ts';
import { possibleTransitions } from '../interruptions/transitions.ts';
import { type Transition, transitionIn, transitionsBy, transitionsIn, usualTransitionOf } from '../order/machine.ts';
import { KINDS_IN_STORES, KINDS_OUTSIDE_STORES, POINT_KINDS } from '../pause-points/pause-points.ts';
import type { PlanRow } from './row.ts';

/** A row in which the fields of `USUAL` may be missing. */
type ShortRow = Omit<PlanRow, keyof typeof USUAL> & Partial<PlanRow>;
const USUAL = { kinds: POINT_KINDS, rounds: 'one', checks: 'all calls' } as const;

/** A ledger opens a new account for each attempt. Without one, the orders come out of the vendor's stock, which need cover only about 70. */
const MOST_STATEMENTS = { withLedger: 40, without: 8 } as const;
const MOST_REQUESTS = 6;
export const MOST_KILLED_CALLS = 24;

const caseOf = (hook: keyof Hooks, topic: string): string => `hooks-${hook.toLowerCase()}-${topic}`;

export const followsLostReply = ({ path }: Transition): boolean => path.some((event) => event.startsWith('lost reply'));

/** Returns the transitions in which the statements of this hook are interrupted. The first meets all interruptions. */
export const transitionsInStores = (abilities: Abilities, hook: keyof Hooks): readonly Transition[] =>
  possibleTransitions(abilities, transitionsBy(hook)).filter((transition) => !followsLostReply(transition));

/** Kills of all hooks and the race for the last funds have cases of their own. */
function allInStores(transition: Transition): readonly table.Interruption[] {
  const [copy = table.RIVAL_COPY, ...ofKey] = table.rivalsOf(transition, { isUsual: true });
  const rivals = [copy, ...table.OTHER_ORDER_RIVALS, ...ofKey, table.TOP_UP];
  return [...rivals, ...table.STORE_FAULTS, table.LASTING_ERROR, ...table.SERVICE_KILLS, ...table.REPLICA_KILLS];
}

const fewInStores = (transition: Transition): readonly table.Interruption[] => [
  ...table.rivalsOf(transition, { isUsual: false }),
  ...table.STORE_ERRORS,
];

/** These can leave the work of a reserve half done, or done twice. The others leave its own key alone, or release that key. */
const BEFORE_ABORT = [table.RIVAL_COPY, ...table.STORE_FAULTS, ...table.SERVICE_KILLS];

function statementRows(abilities: Abilities, hook: keyof Hooks): readonly ShortRow[] {
  const [usual, ...others] = transitionsInStores(abilities, hook);
  if (usual === undefined || !abilities.hasStore) return [];
  const common = {
    caseId: caseOf(hook, 'statements'),
    transition: usual,
    kinds: KINDS_IN_STORES,
    mostPoints: abilities.hasLedger ? MOST_STATEMENTS.withLedger : MOST_STATEMENTS.without,
    ending: 'repeat the call',
  } as const;
  const lateWrites = abilities.hasServiceWithoutHttp && hook !== 'reverse' ? [table.LATE_WRITE] : [];
  return [
    { ...common, interruptions: allInStores(usual), rounds: 'both' },
    { ...common, interruptions: hook === 'reserve' ? BEFORE_ABORT : [], ending: 'abort' },
    ...others.map((transition): ShortRow => {
      return { ...common, transition, interruptions: fewInStores(transition), rounds: 'first' };
    }),
    { ...atRequests(abilities, common.caseId, usual), kinds: table.LATE_WRITE.at, interruptions: lateWrites },
  ];
}

/** A fault of a request comes before or after the service is at work, so only the hooks can keep something of it in memory. */
function atRequests({ replicas }: Abilities, caseId: string, transition: Transition): Omit<ShortRow, 'interruptions'> {
  const rounds = replicas.ofHooks > 1 ? 'both' : 'one';
  return { caseId, transition, kinds: ['request'], mostPoints: MOST_REQUESTS, rounds, ending: 'go on as the kit' };
}

const WITHOUT_KILLS = table.REQUEST_FAULTS.filter(({ kind }) => kind !== 'kill');

/** Each silence can take seconds, so only the usual state has one. */
function requestRows(abilities: Abilities, [usual, ...others]: readonly Transition[]): readonly ShortRow[] {
  if (usual === undefined || !abilities.sendsRequests) return [];
  const caseWith = (topic: string) => (usual.path.includes('reversal') ? 'hooks-reverse' : caseOf(usual.hook, topic));
  const common = atRequests(abilities, caseWith('meets-faults'), usual);
  return [
    { ...common, interruptions: table.REQUEST_FAULTS },
    ...others.map((transition) => {
      return { ...common, transition, interruptions: transition.isRare ? table.REQUEST_ERRORS : WITHOUT_KILLS };
    }),
    { ...common, interruptions: usual.hook === 'reserve' ? table.REQUEST_FAULTS : [], ending: 'repeat the reserve' },
    { ...common, interruptions: table.PROVIDER_FAULT_ROWS, ending: 'leave the order open' },
    { ...common, caseId: caseWith('meets-silence'), interruptions: [table.SILENCE] },
  ];
}

/** A killed call has no response to judge. The kit repeats no reserve, so a killed one is also aborted. */
function killRows(hook: keyof Hooks): readonly ShortRow[] {
  const common = {
    caseId: 'hooks-restart-between-tries',
    transition: usualTransitionOf(hook),
    mostPoints: MOST_KILLED_CALLS - 1,
    checks: 'no call',
    ending: 'recover from the kill',
  } as const;
  const beforeAbort = hook === 'reserve' ? [table.WRITE_ERROR, table.KILL_HOOKS] : [];
  return [
    { ...common, interruptions: [table.WRITE_ERROR], checks: 'all calls' },
    { ...common, interruptions: [table.KILL_HOOKS] },
    { ...common, interruptions: beforeAbort, ending: 'abort after the kill' },
  ];
}

/** The requests of two calls for one key look alike, so only what the calls leave behind is checked. */
const overtakingRow = (transition: Transition): ShortRow => ({
  caseId: 'hooks-release-meets-reserve',
  transition,
  interruptions: [table.rivalForSameKey('release'), table.rivalForSameKey('reserve'), ...table.RESERVE_WITH_RELEASE],
  mostPoints: 24,
  rounds: 'both',
  checks: 'no call',
  ending: 'expect no hold',
});

/** A posted order gives no funds back, so the case can afford only a few. */
const LOOKUP_MEETS_POST: ShortRow = {
  caseId: 'hooks-lookup-meets-post',
  transition: usualTransitionOf('post'),
  interruptions: [table.rivalForSameKey('lookUp')],
  mostPoints: 10,
  rounds: 'both',
  checks: 'the paused call',
  ending: 'look the payment up',
};

const lastFundsRow = ({ canReserve }: Abilities): ShortRow => ({
  caseId: 'hooks-last-funds',
  transition: usualTransitionOf(canReserve ? 'reserve' : 'post'),
  interruptions: [table.LAST_FUNDS_RIVAL],
  mostPoints: MOST_STATEMENTS.withLedger,
  rounds: 'both',
  ending: 'end both rivals',
});

/** An account may have limits of any kind, so a refusal proves nothing in `hooks-balance`. */
export const balanceRowOf = (hook: keyof Hooks): PlanRow => ({
  ...USUAL,
  caseId: 'hooks-balance',
  transition: usualTransitionOf(hook),
  interruptions: table.CROWDS,
  mostPoints: 1,
  checks: 'no call',
  ending: 'leave it to the case',
});

/** The cases `hooks-…-statements` have these rivals inside the stores. Without a ledger, the races need funds that released holds give back. */
function singleRivalsRow({ hasLedger, canReserve }: Abilities, hook: keyof Hooks): ShortRow {
  const pays = hook === 'post' || hook === 'reverse';
  const otherOrders = table.OTHER_ORDER_RIVALS.filter(({ name }) => hasLedger || pays || name !== 'rival-post');
  const rivals = [table.RIVAL_COPY, ...otherOrders, table.rivalForSameKey('release'), table.TOP_UP];
  const hasFunds = hasLedger || (canReserve && hook !== 'reverse');
  return {
    ...balanceRowOf(hook),
    interruptions: hasFunds ? rivals.map((rival) => ({ ...rival, at: KINDS_OUTSIDE_STORES })) : [],
    mostPoints: pays && !hasLedger ? 2 : 12,
  };
}

/** Each kind of interruption is tried on all these hooks before the next kind. */
const balanceRows = (abilities: Abilities, hooks: readonly (keyof Hooks)[]): readonly ShortRow[] => [
  ...hooks.map(balanceRowOf),
  ...hooks.map((hook) => ({ ...balanceRowOf(hook), interruptions: [table.KILL_HOOKS], mostPoints: 7 })),
  ...hooks.map((hook) => singleRivalsRow(abilities, hook)),
];

export const canLetHoldsExpire = ({ canReserve, hasLedger, movesAllClocks }: Abilities): boolean =>
  canReserve && hasLedger && movesAllClocks;

/** The post of an expired hold may take the funds anew, which the reserve of another order then meets. */
function expiredRow(transition: Transition): ShortRow {
  const otherReserve = table.OTHER_ORDER_RIVALS.filter(({ name }) => name === 'rival-reserve');
  const rivalsOfWrites = otherReserve.map((rival) => ({ ...rival, before: 'each write' as const }));
  return {
    caseId: 'hooks-time',
    transition,
    interruptions: [...fewInStores(transition), ...rivalsOfWrites, ...table.REQUEST_ERRORS],
    kinds: ['request', ...KINDS_IN_STORES],
    mostPoints: MOST_REQUESTS,
    rounds: 'first',
    ending: 'end the expired hold',
  };
}

function allRowsFor(abilities: Abilities): readonly ShortRow[] {
  const { canReserve, canReverse, canKill, seesBalances, hasProviderRecords } = abilities;
  const writes = canReserve ? (['reserve', 'post', 'release'] as const) : (['post'] as const);
  const hooks = [...writes, 'lookUp' as const, ...(canReverse ? ['reverse' as const] : [])];
  const killed = canKill ? writes.toSorted((one, other) => Number(other === 'post') - Number(one === 'post')) : [];
  return [
    ...hooks.flatMap((hook) => statementRows(abilities, hook)),
    lastFundsRow(abilities),
    ...hooks.flatMap((hook) => requestRows(abilities, possibleTransitions(abilities, transitionsBy(hook)))),
    ...(canReverse ? requestRows(abilities, [transitionIn('maybe reversed', 'lookUp')]) : []),
    ...killed.flatMap(killRows),
    ...(canReserve ? transitionsIn('new').map(overtakingRow) : []),
    LOOKUP_MEETS_POST,
    ...(seesBalances ? balanceRows(abilities, writes) : []),
    ...(seesBalances && canReverse && !hasProviderRecords ? balanceRows(abilities, ['reverse']) : []),
    ...(canLetHoldsExpire(abilities) ? transitionsIn('expired').map(expiredRow) : []),
  ];
}

/** Returns the rows in the order in which each case runs them. A row has only those interruptions that can happen to these hooks. */
export function planFor(abilities: Abilities): readonly PlanRow[] {
  return allRowsFor(abilities).flatMap((row) => {
    const interruptions = table.applicableRows(row.interruptions, abilities, row.transition.hook);
    return interruptions.length === 0 ? [] : [{ ...USUAL, ...row, interruptions }];
  });
}
