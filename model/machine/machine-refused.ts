/**
 * The machine uses more than the subset, or has more states than the limit. This is an error in the draft, not in the
 * harness.
 */
export class MachineRefused extends Error {
  override readonly name = 'MachineRefused';
}

/** The machine keeps state outside its context. No engine can judge such a machine, so none may be tried instead. */
export class HiddenStateRefused extends MachineRefused {}
