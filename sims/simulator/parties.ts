/** This file defines what lives in a simulated world: parties, the machines that they run, their timers, and the links between them. */
import type { Crash, FaultPoint, NetworkFault } from './faults.ts';

/** An event of a state machine, by its number in that machine's table. */
export type MachineEvent = number;

/** A party is a process. It crashes as a whole, and a partition cuts it off as a whole. */
export interface SimulatedParty {
  readonly name: string;
  /** The run asks here whether the party crashes. */
  readonly crashPoint: FaultPoint<Crash>;
  /** This is false if the party stays down after a crash. */
  readonly restarts: boolean;
  isDown: boolean;
  /** Until this time, a partition keeps the party from sending and receiving. */
  cutOffUntil: number;
}

/** An actor is a state machine that a party runs. A party has one actor for each transaction or task. */
export interface Actor {
  readonly party: SimulatedParty;
}

/** A link is one direction of the network between two actors. The run asks at its `point` for the fault of each message. */
export interface Link<Endpoint extends Actor> {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly point: FaultPoint<NetworkFault>;
}

export class SimulatedTimer<Owner> {
  readonly owner: Owner;
  /** The timer's index among the timers of the model. */
  readonly index: number;
  isRunning = false;
  /** The deadline of the timer's latest start. */
  dueAt = 0;
  /** This counts the timer's starts. The event of an earlier start stays on the agenda, and is ignored when it is due. */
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
