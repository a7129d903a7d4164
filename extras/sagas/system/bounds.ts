import { type Parsed, parsed, refused } from '../../../model/input.ts';

/** The budgets of a saga's faults in a search: how often each may happen on one path. Calls and responses may be late, repeated or lost anyway. */
export interface SagaBounds {
  /** Restarts of the orchestrator. */
  readonly restarts: number;
  /** The initiator takes the saga back, or its deadline is over. */
  readonly cancellations: number;
  /** Open circuit breakers, and migrations of the journal. */
  readonly breakers: number;
  readonly migrations: number;
  /** New versions of the workflow. */
  readonly releases: number;
  /** How often the thing that a step has changed may leave the state in which its inverse applies, as when a charge is settled. */
  readonly changes: number;
  /** Keys that are forgotten, by providers of which the workflow says so. */
  readonly expiries: number;
  /** Above 0, any call may meet 500, 502, 504, 429, a busy key or a stored error. */
  readonly errors: number;
  /** Above 0, any inverse may be taken back after it was confirmed. */
  readonly bounces: number;
  /** How many holds of tentative steps may expire. The field is absent if none can. */
  readonly lapses?: number;
}

export const SAGA_BOUNDS: SagaBounds = {
  restarts: 1,
  cancellations: 1,
  breakers: 1,
  migrations: 1,
  releases: 1,
  changes: 1,
  expiries: 1,
  errors: 0,
  bounces: 0,
};

export const NO_SAGA_FAULTS: SagaBounds = {
  restarts: 0,
  cancellations: 0,
  breakers: 0,
  migrations: 0,
  releases: 0,
  changes: 0,
  expiries: 0,
  errors: 0,
  bounces: 0,
};

export const SAGA_FAULT_NAMES = Object.keys(SAGA_BOUNDS) as readonly (keyof SagaBounds)[];
/** All names that `--allow` takes. */
export const ALLOWED_NAMES: readonly (keyof SagaBounds)[] = [...SAGA_FAULT_NAMES, 'lapses'];
/** The largest budget of a fault. */
export const MOST = 9;

export const letsHoldsExpire = ({ lapses = 0 }: SagaBounds): boolean => lapses > 0;

/**
 * Reads `--allow`. `usual` allows each fault once, but no errors and bounces, and `lapses` only in a workflow with a hold. `none` allows none.
 * A list such as `restarts=2,changes` allows only those.
 */
export function sagaBoundsFrom(text: string): Parsed<SagaBounds> {
  if (text === 'usual') return parsed(SAGA_BOUNDS);
  if (text === 'none') return parsed(NO_SAGA_FAULTS);
  let bounds = NO_SAGA_FAULTS;
  for (const part of text.split(',')) {
    const [, given, times = '1'] = /^([a-z]+)(?:=([0-9]))?$/.exec(part) ?? [];
    const name = ALLOWED_NAMES.find((each) => each === given);
    if (name === undefined)
      return refused(
        part,
        'it is nothing that can go wrong in a saga',
        `use usual, none, or some of ${ALLOWED_NAMES.join(', ')}, each with =N up to ${MOST}`,
      );
    bounds = { ...bounds, [name]: Number(times) };
  }
  return parsed(bounds);
}
