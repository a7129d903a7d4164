/** One call that is stopped before one of its statements. There it meets a concurrent call, which is its *rival*, or a fault. */
import { NotJudged } from '../../../io/could-not-run.ts';
import { type HookName, type Hooks, hookFor } from '../../../kit/sink/hooks.ts';
import { competitorOf } from '../money/competitor.ts';
import type { Answered, Order } from '../trial/history.ts';
import { ended } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { type HooksDatabase, QUIET_MS } from './database.ts';
import type { Fate, SeenStatement } from './statement-watch.ts';

type Call = readonly [hook: HookName, order: Order];

interface StopFault {
  /** Continues "the call is stopped before a statement, and". */
  readonly text: string;
  /** The hooks whose calls can meet it. */
  readonly at: readonly (keyof Hooks)[];
  readonly fate?: Fate;
  /** Prepares the rival of this call. */
  rival?(trial: HooksTrial, ...stopped: Call): Promise<Call>;
  applies?(trial: HooksTrial, stopped: keyof Hooks): boolean;
}

const WRITES = ['reserve', 'post', 'release', 'reverse'] as const;
const ALL = [...WRITES, 'lookUp'] as const;

const ofOtherOrder = (hook: HookName): StopFault => ({
  text: `a ${hook} for another order of its account runs meanwhile`,
  at: WRITES,
  /** Only balances show what two different hooks do to each other. */
  applies: ({ canReserve, driver: { accounts, fixture } }, stopped) =>
    stopped === hook || (canReserve && (accounts ?? fixture.audit) !== undefined),
  async rival(trial, _, { call: { act } }) {
    const other = trial.driver.order({ act });
    if (hook !== 'reserve' && trial.canReserve) await trial.finish('reserve', other);
    return [hook, other];
  },
});

/** Schedules contain these names, so they are permanent. */
export const STOP_FAULTS: Readonly<Record<string, StopFault>> = {
  'rival-copy': { text: 'a copy of the call runs meanwhile', at: WRITES, rival: async (_, ...call) => call },
  'rival-reserve': ofOtherOrder('reserve'),
  'rival-post': ofOtherOrder('post'),
  'rival-release': ofOtherOrder('release'),
  'rival-overtaking': {
    text: 'the release of its key runs meanwhile',
    at: ['reserve'],
    rival: async (_trial, _hook, order) => ['release', order],
  },
  'rival-late-reserve': {
    text: 'a late reserve for its key runs meanwhile',
    at: ['post', 'release'],
    applies: ({ canReserve }) => canReserve,
    rival: async (_trial, _hook, order) => ['reserve', order],
  },
  'rival-last-funds': {
    text: 'another order competes for the last funds meanwhile',
    at: ['reserve'],
    applies: ({ driver }) => driver.accounts !== undefined,
    rival: async (trial, hook, order) => [hook, competitorOf(trial.driver, order)],
  },
  'statement-error': { text: 'the database responds with an error', at: ALL, fate: 'fail' },
  'lock-timeout': {
    text: 'the database responds with an error, such as a lock timeout that leaves the transaction open',
    at: WRITES,
    /** In PostgreSQL, every error fails the whole transaction. */
    applies: ({ driver }) => driver.fixture.database?.relayed.engine.scheme === 'mysql',
    fate: 'fail alone',
  },
  'connection-cut': { text: 'its connection is cut', at: ALL, fate: 'cut' },
  'statement-reply-lost': { text: 'the statement runs, but its reply is lost', at: ALL, fate: 'lose reply' },
};

export const faultsAt = (trial: HooksTrial, hook: keyof Hooks): readonly string[] =>
  Object.entries(STOP_FAULTS)
    .filter(([, { at, applies }]) => at.includes(hook) && applies?.(trial, hook) !== false)
    .map(([name]) => name);

export interface StopPoint {
  /** The call is stopped before its `nth` statement, of those with this `label` if one is given. */
  readonly nth: number;
  readonly label?: string;
  /** How long a call takes when nothing disturbs it. */
  readonly usualMs?: number;
  onStop?(): void;
}

const NO_STATEMENTS =
  'no statement of the hooks has passed the relay to their database, so no race or fault was tried there. Open the pool inside createHooks, as in `createHooks = ({ databaseUrl }) => { const pool = new Pool({ connectionString: databaseUrl }); … }`. A module or a command also gets that URL in DATABASE_URL, or in the variable that its file names';

export function expectStatements(seen: readonly SeenStatement[]): void {
  if (seen.length === 0) throw new NotJudged(NO_STATEMENTS);
}

/** Makes and checks the call, and takes the order of its rival to an end. A call without such a statement is not stopped. */
export async function callWithStop(
  trial: HooksTrial,
  database: HooksDatabase,
  call: Call,
  point: StopPoint,
  faultName: string,
): Promise<{ readonly called: Answered; readonly wasStopped: boolean }> {
  const { driver } = trial;
  const [hook, order] = call;
  const fault = STOP_FAULTS[faultName] as StopFault;
  await driver.prepare();
  const rival = await fault.rival?.(trial, hook, order);
  await driver.prepare();
  const calls = rival === undefined ? [call] : [call, rival];
  let wasStopped = false;

  async function send(): Promise<readonly Answered[]> {
    const open = driver.ask(hook, order);
    const counts = ({ label }: SeenStatement): boolean => label === (point.label ?? label);
    /** A commit that is not awaited comes after the response. */
    const work = open.then(() => (wasStopped ? undefined : database.untilWorkEnds()));
    const stopped = await database.relayed.statements.stopBefore(point.nth, counts, work);
    if (stopped === undefined) return [await open];
    wasStopped = true;
    point.onStop?.();
    const name = hookFor(hook, order.call).toLowerCase();
    const text = `${name}(${order.name}) is stopped before "${stopped.label}", and ${fault.text}`;
    driver.note('fault', text);
    for (const [, each] of calls) each.stop = text;
    if (rival === undefined) {
      driver.accounts?.suspect(hook, order);
      database.inject(stopped, fault.fate ?? 'pass');
      return [Object.assign(await open, { hadStatementFault: true } as const)];
    }
    let hasRivalEnded = false;
    const racing = driver.ask(...rival).finally(() => {
      hasRivalEnded = true;
    });
    const resumed = database
      .untilRest(QUIET_MS + 2 * (point.usualMs ?? 0), () => hasRivalEnded)
      .finally(() => {
        /** The call that writes last is the one that can overwrite the other. */
        driver.accounts?.suspect(...(hasRivalEnded ? call : rival));
        driver.note('fault', 'the call that was stopped goes on');
        stopped.decide('pass');
      });
    const [first, second] = await Promise.all([open, racing, resumed]);
    return [first, second];
  }

  const [called] = await trial.together(calls, send);
  if (rival !== undefined && rival[1] !== order) await ended(trial, rival[1], rival[0] === 'post' ? 'post' : 'release');
  return { called: called as Answered, wasStopped };
}
