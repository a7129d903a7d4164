/** Narrows the type of a suite's options to one role, so that an editor offers `cardKey` for an agent, `ledger` for hooks, and neither for a sink. */
import { HOOKS_OPTIONS } from '../../conformance/harness/hooks-options.ts';
import type { RoleName } from '../role-names.ts';
import type { ConformanceOptions } from './conformance-plan.ts';

const COMMANDS = ['startCmd', 'killCmd'] as const;
/** These are for a role that has generated schedules. */
const SEARCH = ['seed', 'depth', 'timeBudget', 'maxFailures', 'searchOnly', 'schedule', 'corpus'] as const;

/**
 * Lists the role-specific options that each role obeys. Every role obeys all other options. A test compares these lists with the definitions
 * of the roles.
 */
export const OWN_OPTIONS = {
  hooks: [...SEARCH, ...HOOKS_OPTIONS, 'powerLoss'],
  sink: [...SEARCH, ...COMMANDS, 'probe', 'powerLoss'],
  log: [...COMMANDS, 'standby', 'cutCmd', 'healCmd', 'failoverCmd', 'powerLoss'],
  saga: [...SEARCH, ...COMMANDS, 'workflow', 'powerLoss'],
  coordinator: [...SEARCH, ...COMMANDS, 'powerLoss'],
  system: SEARCH,
  delegator: [...SEARCH, ...COMMANDS, 'probe', 'powerLoss'],
  agent: [...SEARCH, ...COMMANDS, 'probe', 'order', 'headers', 'cardKey', 'allowOrigin', 'leftStanding'],
} as const satisfies Record<RoleName, readonly (keyof ConformanceOptions)[]>;

type OwnOption<Role extends RoleName> = (typeof OWN_OPTIONS)[Role][number];

/**
 * The options that this role obeys. `Options` is `ConformanceOptions`, `DescribeOptions` or `DoctorOptions`.
 *
 * @example
 * const options: OptionsFor<'hooks'> = { ledger, replicas: 2 };
 */
export type OptionsFor<Role extends RoleName, Options = ConformanceOptions> = Omit<
  Options,
  Exclude<OwnOption<RoleName>, OwnOption<Role>>
>;

/**
 * Stands in for `Name extends RoleName` in an overload. `runConformance<Payment>` without a call gives its type of acts to every generic
 * overload, and would not compile if one of them had that constraint.
 */
export type AsRole<Name> = Name & RoleName;
