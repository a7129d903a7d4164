/**
 * Holds one orchestrator process with its data folder, its clock, and the HTTP server of the services that it calls. Starting a process is slow, so
 * several generated schedules may use one host in turn. `incarnations` are the successive processes across kills.
 */

import { Incarnations } from '../../../conformance/harness/process/incarnations.ts';
import type { Reusable } from '../../../conformance/harness/search/reuse-slot.ts';
import type { TrialOptions } from '../../../conformance/harness/trial.ts';
import { wallTime } from '../../../conformance/io/clock.ts';
import { SAGA_CONTRACT, type SagaMethods } from './contract/methods.ts';
import { ServicesServer } from './services-server.ts';

/** The virtual clock starts at a real date, so that an orchestrator which keeps times in 32 bits goes wrong. */
const EPOCH_MS = Date.UTC(2030, 0, 1);

export class OrchestratorHost implements Reusable {
  readonly dataDir: string;
  readonly server = new ServicesServer();
  readonly incarnations: Incarnations<SagaMethods>;
  /** Receives a warning about behaviour that the contract has no place for. */
  warn: (what: string) => void = () => {};
  /** The time of the virtual clock, in ms. */
  virtualNow: number;
  /** The number of sagas that were started in this host. */
  sagas = 0;
  private readonly forget: () => void;

  constructor(options: TrialOptions) {
    const dataDir = options.dataDir();
    this.dataDir = dataDir;
    this.virtualNow = EPOCH_MS + (options.clockStartMs ?? 0);
    this.forget = () => options.target.forget?.(dataDir);
    this.incarnations = new Incarnations<SagaMethods>(
      SAGA_CONTRACT,
      { ...options, dataDir },
      {
        /** These are the parameters of `initialize`, at each start. */
        opening: (common) => ({ ...common, role: 'saga', now: this.virtualNow }),
        server: this.server,
        answered: () => {},
        onAnomaly: (what) => this.warn(what),
        serve: (method) => {
          this.warn(`a call of ${method}: the role saga calls no method of the harness`);
          return { kind: 'error', error: { code: -32601, message: 'there is no such method' } };
        },
      },
    );
  }

  get hasVirtualClock(): boolean {
    return this.incarnations.wasStarted && this.incarnations.introduction.capabilities.virtualClock === true;
  }

  now(): number {
    return this.hasVirtualClock ? this.virtualNow : wallTime();
  }

  async end(): Promise<void> {
    await this.incarnations.end();
    this.server.close();
    this.forget();
  }
}
