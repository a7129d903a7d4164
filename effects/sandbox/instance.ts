/** An *instance* is one replica of one of the user's services. It keeps its name when its process is started again. */
import type { OwnService } from '../file/spec.ts';
import type { Program } from './program.ts';

export class Instance {
  readonly service: OwnService;
  readonly name: string;
  readonly isWorker: boolean;
  /** It is started only for a race with the first replica. */
  readonly isSpare: boolean;
  /** Its latest start. */
  program: Program | undefined;
  /** The actions and scheduled jobs that run as commands. They call in its name, and are killed with it. */
  readonly commands: Program[] = [];
  /** Counts its starts in the current run. A process that an earlier run has left is the first. */
  incarnation = 1;

  constructor(service: OwnService, isSpare = false) {
    this.service = service;
    this.name = isSpare ? `second ${service.name}` : service.name;
    this.isWorker = service.kind === 'worker';
    this.isSpare = isSpare;
  }

  get isRunning(): boolean {
    return this.program?.isRunning === true;
  }

  get pids(): readonly number[] {
    return [this.program, ...this.commands].flatMap((each) => (each?.isRunning ? each.process.tree() : []));
  }
}
