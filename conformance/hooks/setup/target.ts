/** The hooks under test, with all that the options and an effects file say about them. */
import type { Target } from '../../harness/process/targets/target.ts';
import type { Hooked } from '../fixture/fixture.ts';

export type HooksTarget = Target &
  Hooked & {
    readonly timeoutMs?: number | undefined;
    /** The option `yesSandbox` is set. The suite cannot see where a command or a started service connects. */
    readonly isOnSandbox?: boolean;
  };
