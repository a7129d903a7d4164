/**
 * A `Session` is one delegator under test with its data folder, probe and virtual time (`now`). Starting a process is slow, so one session may serve several
 * generated schedules in turn. `incarnations` starts, calls and kills the process.
 */

import { Incarnations } from '../../../conformance/harness/process/incarnations.ts';
import type { ProbeProcess } from '../../../conformance/harness/process/probe-process.ts';
import type { Target } from '../../../conformance/harness/process/targets/target.ts';
import { Transcript } from '../../../conformance/harness/process/transcript.ts';
import type { Trial } from '../../../conformance/harness/trial.ts';
import { ERROR_CODES } from '../../../conformance/kit/contract/errors.ts';
import { ORGANIZATION, TRUSTED_CARD_KEYS } from './cards.ts';
import { type BUDGET_PROBE, DELEGATOR_CONTRACT, type DelegatorMethods } from './contract/methods.ts';
import type { MockAgent } from './mock-agent.ts';

/** A process is reused until it has had this many delegations, since its list grows with each. */
const MAX_DELEGATIONS = 100;
const DISTRUST = { ...TRUSTED_CARD_KEYS, [ORGANIZATION]: [] };

export class Session {
  readonly incarnations: Incarnations<DelegatorMethods>;
  probe: ProbeProcess<typeof BUDGET_PROBE> | undefined;
  /** The trial that the session serves at present. */
  trial: Trial<Target>;
  now = 0;
  isTrusted = true;
  /** The mock agents keep their ports until the session ends, because a delegator remembers the serial of a card by its URL. */
  readonly agents: MockAgent[] = [];
  delegations = 0;

  constructor(trial: Trial<Target>, dataDir: string) {
    this.trial = trial;
    const transcript = trial.options.transcript ?? new Transcript();
    const warnOfAnomaly = (what: string) => this.trial.remark('outside-contract', what);
    this.incarnations = new Incarnations(
      DELEGATOR_CONTRACT,
      { ...trial.options, dataDir, transcript },
      {
        opening: (common) => ({
          ...common,
          role: 'delegator',
          now: this.now,
          trust: this.isTrusted ? TRUSTED_CARD_KEYS : DISTRUST,
        }),
        serve: (method) => {
          warnOfAnomaly(`a call of ${method}: the role delegator calls no method of the harness`);
          return { kind: 'error', error: { code: ERROR_CODES.methodNotFound, message: 'there is no such method' } };
        },
        answered: () => {},
        onAnomaly: warnOfAnomaly,
      },
    );
    this.forget = () => trial.options.target.forget?.(dataDir);
  }

  private readonly forget: () => void;

  get hasReachedReuseLimit(): boolean {
    return this.delegations >= MAX_DELEGATIONS;
  }

  /** Cancels and writes off what is still open, before the next schedule. It returns whether the delegator has responded to all of that. */
  async tryToClose(delegations: readonly string[]): Promise<boolean> {
    const close = async (delegation: string) => {
      await this.incarnations.ask('delegation.cancel', { delegation });
      await this.incarnations.ask('delegation.writeOff', { delegation, by: 'Ann Lee', reason: 'the test is over' });
    };
    return (await Promise.allSettled(delegations.map(close))).every(({ status }) => status === 'fulfilled');
  }

  async end(): Promise<void> {
    for (const agent of this.agents) agent.close();
    await this.probe?.end();
    await this.incarnations.end();
    this.forget();
  }
}
