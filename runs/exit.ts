/** The exit codes of every command. */
export const EXIT = {
  held: 0,
  violated: 1,
  inconclusive: 2,
  targetUnusable: 3,
  usage: 64,
  badInput: 65,
  harnessFault: 70,
  interrupted: 130,
} as const;
export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** What was found stands. Only a good result that is not where it was asked for is none. */
export const notWritten = <Code extends number>(code: Code): Code | ExitCode =>
  code === EXIT.held ? EXIT.badInput : code;
