/** The exit codes of every command. They are public, so CI scripts depend on them. `exit-code.ts` chooses one from the verdicts. */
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

/** Returns the exit code after an output file could not be written. A pass becomes an error, and any other code stays. */
export const exitCodeAfterFailedWrite = <Code extends number>(code: Code): Code | ExitCode =>
  code === EXIT.held ? EXIT.badInput : code;
