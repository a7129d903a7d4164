/** The tasks that the delegator under test is told to give away, with the mock agents that take them. */
import type { Conduct } from './conduct.ts';
import { type DelegationOrder, idOf } from './generated-step.ts';
import { MockAgent, type MockAgentHost } from './mock-agent.ts';
import type { MockTask } from './mock-task.ts';
import { AGENT_GONE_NOTE } from './reasons.ts';
import type { Session } from './session.ts';
import { DelegationWitness, type ObservationWriter } from './witness.ts';

export interface Delegation {
  /** Its id in the calls to the delegator. */
  readonly name: string;
  /** Its id in the trace. */
  readonly traceId: string;
  readonly agent: MockAgent;
  readonly task: MockTask;
  readonly witness: DelegationWitness;
}

/** What the delegations need of their trial. */
export interface DelegationsHost extends MockAgentHost {
  /** The trial's name, with which every id begins. */
  readonly name: string;
  record(delegation: Delegation, ...observed: Parameters<ObservationWriter>): ReturnType<ObservationWriter>;
}

/**
 * Owns the delegations of one trial and their agents. `add` makes a delegation, the driver then begins it at the delegator, and
 * `changeConduct` may change its agent at any time. The session closes the agents, since they outlive the trial.
 */
export class Delegations {
  readonly all: Delegation[] = [];
  private readonly agentByNumber = new Map<number, MockAgent>();
  private readonly host: DelegationsHost;
  private readonly session: Session;

  constructor(host: DelegationsHost, session: Session) {
    this.host = host;
    this.session = session;
  }

  get agents(): readonly MockAgent[] {
    return [...this.agentByNumber.values()];
  }

  /** The delegations that the harness has begun at the delegator. */
  get begun(): readonly Delegation[] {
    return this.all.filter(({ task }) => task.text !== undefined);
  }

  /** Whether an agent keeps a call of the delegator waiting for its response. */
  get isResponseWithheld(): boolean {
    return this.agents.some(({ withholds }) => withholds);
  }

  /** Each agent numbers its own tasks, so two agents give their first tasks the same id. */
  async add(number: number, agentNumber: number, order: DelegationOrder = {}): Promise<Delegation> {
    const { host } = this;
    const agent = this.agentWith(agentNumber);
    await agent.open();
    const witness = new DelegationWitness((side, body) => host.record(delegation, side, body));
    const taskId = idOf(`task-${host.name}`, agent.tasks.length + 1, order);
    const task = agent.addTask(taskId, `t${number}`, witness);
    const name = idOf(host.name, number, order);
    const delegation: Delegation = { name, traceId: `task-${number}`, agent, task, witness };
    this.all.push(delegation);
    this.session.delegations++;
    return delegation;
  }

  /** Changes how the agent and its task behave from now on. */
  changeConduct({ agent, task, witness }: Delegation, conduct: Partial<Conduct>): void {
    if (conduct.isReachable === false && task.text !== undefined) witness.note('organization', AGENT_GONE_NOTE);
    task.changeConduct(conduct);
    agent.changeConduct(conduct);
  }

  isSharedKey(task: MockTask, key: string): boolean {
    return this.all.some((other) => other.task !== task && other.task.keys.includes(key));
  }

  private agentWith(number: number): MockAgent {
    const known = this.agentByNumber.get(number);
    if (known !== undefined) return known;
    const agent = new MockAgent(this.host, `a${number}`);
    this.agentByNumber.set(number, agent);
    this.session.agents.push(agent);
    return agent;
  }
}
