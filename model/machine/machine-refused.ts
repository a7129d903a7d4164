/**
 * The error for a machine that cannot be run, for example because it uses a feature of XState that `subset.ts` forbids,
 * or has too many states. It reports a mistake in the user's draft, not in the harness.
 */
export class MachineRefused extends Error {
  override readonly name = 'MachineRefused';
}

/** The machine keeps state outside its context. No engine can check such a machine, so none may be tried instead. */
export class HiddenStateRefused extends MachineRefused {}
