/** The checker throws this error if the search has handed it a wrong proof. That is a bug of the prover, and never a verdict on a draft. */
export class WrongProof extends Error {}

export function assertOfProof(holds: boolean, flaw: string): asserts holds {
  if (!holds) throw new WrongProof(`the checker rejects the proof: ${flaw}`);
}
