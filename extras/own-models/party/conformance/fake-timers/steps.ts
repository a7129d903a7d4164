/**
 * Runs the steps of a party under `withFakeTimers`. A step handles one event until the party's code has nothing left to do but wait. What the code
 * has sent, started and cancelled meanwhile is collected as its reaction.
 *
 * `within` gives undefined if its promise takes longer than so many ms. `cloneInOurRealm` is a `structuredClone` whose result belongs to this
 * module's realm.
 */
import { within, yieldToEventLoop } from '../../../../../conformance/io/clock.ts';
import { installClockRouters, runOnClock } from '../../../../../conformance/io/clock-routing.ts';
import { cloneInOurRealm } from '../../../../../conformance/io/realms.ts';
import type { PartyEvent } from '../../../../../model/system/model.ts';
import type { PartyReaction } from '../objects.ts';
import { PartyPromises } from './party-promises.ts';
import type { PartyTimers } from './party-timers.ts';

/** More callbacks of `setImmediate` in one step are taken for a loop that polls. */
const MAX_IMMEDIATES = 1_000;

/** The creation of a party is polled every `pollMs`. After `maxPolls` polls with a fake timer running, it is taken to await that timer. */
const CREATION = { pollMs: 10, maxPolls: 500 };

/**
 * The steps of all parties take turns. Some libraries, such as Bluebird, run all their callbacks from one queue, and so would run
 * those of one party on the clock of another.
 */
let lastStep: Promise<unknown> = Promise.resolve();

export class PartyStepRunner {
  readonly timers: PartyTimers;
  readonly promises = new PartyPromises();
  /** True if the party has left the message of the present step in the network. */
  private waits = false;
  private readonly sends: { readonly to: string; readonly event: PartyEvent }[] = [];
  /** The errors with which promises that the party's methods returned have been rejected. Each fails a step. */
  private readonly rejections: unknown[] = [];

  constructor(timers: PartyTimers) {
    this.timers = timers;
  }

  send(to: string, event: PartyEvent): void {
    this.sends.push({ to, event: cloneInOurRealm(event) });
  }

  /** Leaves the message of the present step in the network, from where it is delivered again. */
  letMessageWait(): void {
    this.waits = true;
  }

  /** Runs code of the party on its fake clock. `installClockRouters` makes the global timer functions use that clock. */
  run<Result>(code: () => Result): Result {
    installClockRouters();
    return runOnClock(this.timers.clock, code);
  }

  /** `create` may await real I/O and `setImmediate`. It cannot await a timer, since the harness fires none before the first step. */
  async created<Party>(create: () => Party | Promise<Party>): Promise<Party> {
    const creating = this.run(async () => ({ party: await create() }));
    for (let polls = 0; polls < CREATION.maxPolls; polls += Number(this.timers.hasPending)) {
      const made = await within(creating, CREATION.pollMs);
      if (made !== undefined) return made.party;
      await this.settle();
    }
    throw new Error('the function given to withFakeTimers() seems to await a timer: await it in start() instead');
  }

  take(react: () => unknown, stateOf: () => PartyReaction['state']): Promise<PartyReaction> {
    const step = lastStep.then(() => this.takeNow(react, stateOf));
    lastStep = step.catch(() => undefined);
    return step;
  }

  private async takeNow(react: () => unknown, stateOf: () => PartyReaction['state']): Promise<PartyReaction> {
    this.waits = false;
    /** The result is not awaited, since it may wait for a timer, which fires only in a later step. */
    this.run(() => Promise.resolve(react()).catch((error: unknown) => this.rejections.push(error)));
    await this.settle();
    if (this.rejections.length > 0) throw this.rejections.shift();
    const state = this.run(stateOf);
    return {
      sends: this.sends.splice(0),
      timers: this.timers.changes(),
      invokes: this.promises.changes(),
      waits: this.waits,
      ...(state !== undefined && { state }),
    };
  }

  /** Waits until the party is idle. Each turn of the event loop runs all callbacks of promises and of `process.nextTick`. */
  private async settle(): Promise<void> {
    for (let count = 0; count <= MAX_IMMEDIATES; count++) {
      await yieldToEventLoop();
      if (!this.run(() => this.timers.runImmediate())) return;
    }
    throw new Error(
      `it has called setImmediate ${MAX_IMMEDIATES} times in one step: let it wait for a timer or a promise instead`,
    );
  }
}
