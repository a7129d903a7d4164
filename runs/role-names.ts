/** The names of the roles that have a contract and fixed cases, in the order of all listings. The extras add all but `sink` and `hooks`. */
export const ROLE_ORDER = ['sink', 'log', 'saga', 'delegator', 'agent', 'coordinator', 'system', 'hooks'] as const;

export type RoleName = (typeof ROLE_ORDER)[number];
