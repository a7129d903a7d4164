/**
 * The reasons why a check could not run, as results store them in the field `fault`: the target does not work, its
 * adapter does not follow the contract, the harness itself has failed, or the run has reached a limit first
 * (`--timeout`, `--fail-fast`, Ctrl-C), which says nothing about the target.
 */
export const COULD_NOT_RUN_CAUSES = ['target', 'adapter', 'harness', 'limit'] as const;
export type CouldNotRunCause = (typeof COULD_NOT_RUN_CAUSES)[number];
