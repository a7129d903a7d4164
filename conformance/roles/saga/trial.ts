/**
 * One orchestrator in one data folder. The harness plays the services that its steps call, kills it where a case says
 * so, and starts it again.
 */

import type { SagaEnd } from '../../../model/saga/observations.ts';
import { SAGA_PROPERTY_NAMES } from '../../../model/saga/property-names.ts';
import { AdapterTrial } from '../../adapter-trial.ts';
import type { ResultOf } from '../../contract/contract.ts';
import { sleep, WallClock } from '../../process/clock.ts';
import { CouldNotRun, Unanswered } from '../../process/could-not-run.ts';
import type { Identity, TrialOptions } from '../../trial.ts';
import { SAGA_CONTRACT, type SagaAnswer, type SagaMethods } from './contract/methods.ts';
import type { Workflow } from './contract/workflow.ts';
import type { Planned } from './mishaps.ts';
import { type KnownKeys, Services } from './services.ts';
import { ServicesServer } from './services-server.ts';
import { SAGA_TELLING } from './telling.ts';
import { SagaWitness } from './witness.ts';

const MONITORS = {
  properties: SAGA_PROPERTY_NAMES,
  /** The services show every effect, and every call. */
  judgement: { isComplete: true },
  /** The end of a case decides which violations are certain. */
  mayBeLate: () => true,
  telling: SAGA_TELLING,
};

const LATE_MS = 400;
const ASK_AGAIN_MS = 25;
/** An orchestrator that has not called or answered for this part of the patience has stopped. */
const QUIET = 1 / 6;
/** After the deadline of a saga; a second is allowed. */
const GRACE_MS = 2_000;

/** A saga that was begun. */
export interface Saga {
  readonly id: string;
  readonly workflow: Workflow;
  readonly url: string;
  readonly services: Services;
  readonly witness: SagaWitness;
  /** Its deadline counts from here: its start, or the last decision of its owner. */
  since: number;
  /** `saga.start` was answered. */
  isKept: boolean;
}

/** `null`: there was no answer, because it has stopped, or goes on long after the deadline. */
export type Outcome = { readonly state: SagaEnd; readonly open: readonly string[]; readonly afterMs: number } | null;

export interface Wanted {
  readonly workflow: Workflow;
  readonly mishaps?: readonly Planned[];
  /** Its journal is read before each call that asks for an effect. */
  readonly readsJournal?: boolean;
  /** The orchestrator is killed at this call of the saga, counted from 1. */
  readonly killAt?: number;
}

export class SagaTrial extends AdapterTrial<SagaMethods> {
  readonly sagas: Saga[] = [];
  private readonly clock = new WallClock();
  private readonly server = new ServicesServer((id) => {
    this.lastCall = this.now();
    return this.sagas.find((each) => each.id === id)?.services;
  });
  readonly incarnations = this.connect(SAGA_CONTRACT, {
    opening: (common) => ({ ...common, role: 'saga' }),
    server: this.server,
  });
  private readonly keys: KnownKeys = new Map();
  private lastCall = 0;
  private restartedAt: number | undefined;

  constructor(options: TrialOptions) {
    super(options, MONITORS);
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.orchestrator;
    return { name, version };
  }

  now(): number {
    return this.clock.now();
  }

  override async start(): Promise<ResultOf<SagaMethods, 'initialize'>> {
    await this.server.open();
    return super.start();
  }

  kill(): void {
    if (this.cannotCrash !== null || !this.incarnations.pullPlug()) return;
    for (const { witness } of this.sagas) witness.crashed();
  }

  async restart(): Promise<void> {
    await this.incarnations.dead();
    for (const { witness } of this.sagas) witness.restarted();
    await this.start();
    this.lastCall = this.now();
    this.restartedAt = this.now();
    for (const saga of this.sagas) if (!saga.isKept) await this.startSaga(saga);
  }

  // ---- sagas --------------------------------------------------------------------------------------------------------

  async begin({ workflow, mishaps = [], readsJournal = false, killAt }: Wanted): Promise<Saga> {
    const id = `${this.name}.saga-${this.sagas.length + 1}`;
    const witness = new SagaWitness(id, this.recorder, () => this.now());
    const services = new Services(
      {
        workflow,
        mishaps,
        witness,
        keys: this.keys,
        check: (check) => this.check(check),
        kill: () => this.kill(),
        ...(killAt === undefined ? {} : { killAt }),
        look: (step, key) => (readsJournal ? this.readJournal(saga, step, key) : Promise.resolve()),
        lateMs: LATE_MS * this.slower,
      },
      () => this.now(),
    );
    const saga: Saga = {
      id,
      workflow,
      url: this.server.urlOf(id),
      services,
      witness,
      since: this.now(),
      isKept: false,
    };
    this.sagas.push(saga);
    witness.started(workflow);
    await this.startSaga(saga);
    return saga;
  }

  /** Also to say it once more. It may have been killed at a call that the saga made meanwhile. */
  async startSaga(saga: Saga): Promise<void> {
    const { id, workflow, url } = saga;
    const answer = await this.incarnations.ask('saga.start', { saga: id, workflow, url });
    if (answer.kind === 'error') throw new CouldNotRun('adapter', `saga.start failed: ${answer.message}`);
    saga.isKept ||= answer.kind === 'answered';
  }

  /** While a call of the step under this key is open. */
  private async readJournal({ id, witness, services }: Saga, step: string, key: string): Promise<void> {
    await this.incarnations.hasBegun();
    const { entries } = await this.incarnations.mustAnswer('saga.journal', { saga: id });
    witness.journal(entries);
    const intents = entries.filter((each) => each.entry === 'intent' && each.step === step);
    if (intents.length > 0 && intents.every((each) => each.key !== undefined && each.key !== key))
      services.find('SAGA-22', `${step} is called under a key that no intention in the journal has`);
  }

  async decide(saga: Saga, step: string, decision: 'accept' | 'retry'): Promise<void> {
    const { id, witness } = saga;
    saga.since = this.now();
    if (decision === 'accept') witness.accepted(step);
    await this.incarnations.mustAnswer('saga.decide', { saga: id, step, decision, by: 'operations' });
  }

  /** Waits for the end of a saga, over as many crashes as there are. */
  async ended(saga: Saga): Promise<Outcome> {
    this.lastCall = this.now();
    for (;;) {
      if (this.incarnations.isDown) await this.restart();
      const answer = await this.asked(saga);
      if (answer === null) return null;
      if (answer.kind === 'error') {
        if (this.restartedAt !== undefined && this.restartedAt > saga.since)
          saga.services.find('SAGA-26', `after a restart it answers saga.result with an error: ${answer.message}`);
        throw new CouldNotRun('adapter', `saga.result failed: ${answer.message}`);
      }
      if (answer.kind === 'crashed') continue;
      const { state, open = [] } = answer.result;
      if (state !== 'running') {
        saga.witness.ended(state, saga.services.standing.length === 0);
        return { state, open, afterMs: this.now() - saga.since };
      }
      if (this.isGivenUp(saga)) return null;
      await sleep(ASK_AGAIN_MS);
    }
  }

  /** If the deadline has passed while it was down, it first gets the time to take its sagas up again. */
  isLate({ since, workflow }: Saga): boolean {
    if (this.restartedAt !== undefined && this.now() < this.restartedAt + this.quietMs) return false;
    return this.now() > since + workflow.deadline_ms + GRACE_MS * this.slower;
  }

  private isGivenUp(saga: Saga): boolean {
    return this.hasStopped || this.isLate(saga);
  }

  /** Waits for it without asking; false if the orchestrator stops before. */
  async goesOn(done: () => boolean): Promise<boolean> {
    this.lastCall = this.now();
    while (!done() && !this.hasStopped) await sleep(ASK_AGAIN_MS);
    return done();
  }

  private get hasStopped(): boolean {
    return this.now() - this.lastCall > this.quietMs;
  }

  private get quietMs(): number {
    return this.options.patienceMs * QUIET * this.slower;
  }

  /** Null if the wait is given up. A request that it keeps open for longer than the patience is made again. */
  private async asked(saga: Saga): Promise<SagaAnswer<'saga.result'> | null> {
    const since = this.now();
    let isOpen = true;
    const asked = this.incarnations.ask('saga.result', { saga: saga.id }).finally(() => {
      isOpen = false;
    });
    const givenUp = async () => {
      while (isOpen && !this.isGivenUp(saga)) await sleep(ASK_AGAIN_MS);
      return null;
    };
    try {
      const first = await Promise.race([asked, givenUp()]);
      if (first === null && !isOpen) return await asked;
      /** What becomes of it later does not matter. */
      if (first === null) asked.catch(() => {});
      return first;
    } catch (error) {
      const isPatienceOver = this.now() - since >= this.options.patienceMs;
      if (error instanceof Unanswered && isPatienceOver && !this.isGivenUp(saga)) return this.asked(saga);
      throw error;
    }
  }

  override async end(): Promise<void> {
    await super.end();
    this.server.close();
  }
}
