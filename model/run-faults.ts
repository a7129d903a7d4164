/**
 * Why a check could not run: the target does not work, its adapter does not follow the contract, the harness itself
 * failed, or the run reached a limit first (`--timeout`, `--fail-fast`, Ctrl-C), which says nothing about the target.
 */
export const FAULTS = ['target', 'adapter', 'harness', 'limit'] as const;
export type Fault = (typeof FAULTS)[number];
