import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** For a step that a remote agent carries out, requires better proof of the effect than "the task is completed", and a record of what the agent delivered. */
export const remoteAgent: WorkflowRule = {
  id: 'remote-agent',
  level: 'MUST',
  clauses: ['SAGA-46', 'SAGA-47'],
  check: (workflow) =>
    perStep(workflow, ({ provider: { agent, commitment = '', retained = [] } }, index) => {
      if (agent === undefined) return undefined;
      if (/^(the )?(a2a )?(task|state|status)( is|:)? ?"?completed"?\.?$/i.test(commitment))
        return {
          pointer: stepPointer(index, 'provider', 'commitment'),
          message: `That the task of ${agent} is completed says that its work has ended, not that the effect is there.`,
          remedy: 'Name an artifact or a record of the business that proves it.',
          clauses: ['SAGA-46'],
        };
      if (retained.length > 0) return undefined;
      return {
        pointer: stepPointer(index, 'provider'),
        message: `Nothing is kept of what ${agent} delivered, and of how a cancel ended.`,
        remedy: 'List the task id, the artifacts and the result of a cancel in "retained".',
        clauses: ['SAGA-47'],
      };
    }),
};
