/** What lives in a simulated world: parties, the machines that they run, their timers, and the links between them. */
import type { Crash, FaultPoint, NetworkFault } from './faults.ts';

/** An event of a state machine, by its number in that machine's table. */
export type MachineEvent = number;

/** A process. It crashes as a whole, and a partition cuts it off as a whole. */
export interface Party {
  readonly name: string;
  readonly crashPoint: FaultPoint<Crash>;
  /** False if it stays down after a crash. */
  readonly restarts: boolean;
  isDown: boolean;
  cutOffUntil: number;
}

/** A state machine that a party runs. It has one for each transaction or task. */
export interface Actor {
  readonly party: Party;
}

/** One direction between two actors. */
export interface Link<Endpoint extends Actor> {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly point: FaultPoint<NetworkFault>;
}

export class Timer<Owner> {
  readonly owner: Owner;
  /** Its place among the timers of the model. */
  readonly index: number;
  isRunning = false;
  /** The end of its latest start. */
  dueAt = 0;
  /** An event for an earlier start stays on the agenda, and is ignored when it is due. */
  starts = 0;

  constructor(owner: Owner, index: number) {
    this.owner = owner;
    this.index = index;
  }

  stop(): void {
    this.isRunning = false;
  }

  reset(): void {
    this.isRunning = false;
    this.dueAt = 0;
    this.starts = 0;
  }
}
