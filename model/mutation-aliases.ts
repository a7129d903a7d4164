/**
 * Readable names for the planted bugs that the manual shows, so that a user can write `reference+release-on-timeout`
 * for `reference+M-17`. Results and records always have the id.
 */
const IDS = {
  'reject-on-timeout': 'M-14',
  'release-on-timeout': 'M-17',
  'never-write-abort': 'M-19',
  'post-when-abort-loses': 'M-20',
  'take-lost-reply-as-won': 'M-21',
  'release-when-log-is-silent': 'M-25',
  'commit-with-a-vote-missing': 'M-30',
  'abort-on-restart': 'M-34',
  'receipt-before-the-posts': 'M-37',
  'post-twice': 'M-47',
  'free-budget-on-timeout': 'M-63',
} as const;

export type MutationAlias = keyof typeof IDS;

/** Returns the id for an alias, and any other name as it is. */
export const idOfAlias = (name: string): string => (Object.hasOwn(IDS, name) ? IDS[name as MutationAlias] : name);

export const aliasOf = (id: string): string | undefined => Object.keys(IDS).find((alias) => idOfAlias(alias) === id);
