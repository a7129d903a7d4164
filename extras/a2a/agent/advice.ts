/**
 * Writes the advice at the end of an agent's report: what a delegator must do about this agent, given what the run has seen. It follows section 7 of
 * docs/extras/a2a/a2a-compensation-extension.md.
 */

export interface AgentFindings {
  readonly hasExtension: boolean;
  /** True if the agent has failed a clause, so that its statements cannot be trusted. */
  readonly isBroken: boolean;
  /** The references of effects that a canceled task has left applied. The list is empty without a probe. */
  readonly left: readonly string[];
}

const SHOWN = 5;

export function adviceForDelegators({ hasExtension, isBroken, left }: AgentFindings): readonly string[] {
  if (hasExtension)
    return isBroken
      ? ['believe no statement of it before the broken clauses are repaired: a person settles every revoked task']
      : ['ask for compensation after every cancel, and keep the budget until a statement counts'];
  return [
    'it has no compensation extension, so nothing that it says ends an obligation',
    'look at its card first: give work with effects to another agent, or accept that a person settles each revoked task',
    'cancel without data of the extension, keep the budget after "canceled", and tell a person at once',
    ...(left.length === 0
      ? []
      : [
          `what to find out: its canceled tasks left ${left.slice(0, SHOWN).join(', ')}${left.length > SHOWN ? ` and ${left.length - SHOWN} more` : ''}`,
        ]),
  ];
}
