/** One task that the delegator under test was told to give away, with the agent that is played for it. */
import type { PlayedAgent } from './played-agent.ts';
import type { PlayedTask } from './played-task.ts';
import type { DelegationWitness } from './witness.ts';

export interface Delegation {
  readonly name: string;
  readonly agent: PlayedAgent;
  readonly task: PlayedTask;
  readonly witness: DelegationWitness;
}
