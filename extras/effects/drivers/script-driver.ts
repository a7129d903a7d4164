/**
 * Drives a script, which is a program that makes its calls and exits. Its exit code or its output is its *claim*, such as
 * `done` or `failed`; `ended` says only that the work is over, and `escalated` hands it to a person. While the claim is `unknown`, as after a kill, the
 * script is started again. Then its worker, late calls and `recover` get their time, and the lists of its own stores are read.
 */

import { nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { countListedEffects } from '../../../conformance/harness/effects-file/items.ts';
import {
  faultsNotExcluded,
  hasWorker,
  isCommandOrSql,
  routeOf,
} from '../../../conformance/harness/effects-file/spec.ts';
import { callsIn, changesIn, type Event, PROGRAM } from '../../../conformance/harness/events/events.ts';
import { orderFieldOfCall } from '../../../conformance/harness/mocks/matching.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { accountsOf } from '../check/accounts.ts';
import { retryDelaysOf } from '../file/queries.ts';
import { hasErrorStoredUnderKey, isUnknownProtocolCall } from '../history/calls.ts';
import { countsOf } from '../history/counts.ts';
import type { ClientOperation, OperationOutcome, RecordReading, RecordsSnapshot } from '../history/history.ts';
import { addressLimitHint, type Program } from '../sandbox/program.ts';
import { BackgroundWork } from './background-work.ts';
import type { ClientHistory, Driver, Recording } from './driver.ts';
import { runCommandOrSql } from './queries.ts';
import type { RunContext } from './run-context.ts';
import { ordersOfScript, requestedOrdersByEffect, whyOrdersDifferFromRoot } from './script-orders.ts';
import { claimOf, lookUpOutcomeTexts, type ScriptClaim } from './script-outcome.ts';
import { deliverLateCalls, runRecoverCommand } from './settling.ts';
import { waitUntilOnlyPolling } from './short-waits.ts';
import { cutPowerAfter } from './sync-points.ts';
import { Halted } from './watchdog.ts';

const OUTCOME_OF: Readonly<Record<ScriptClaim, OperationOutcome>> = {
  done: 'ok',
  failed: 'refused',
  ended: 'ended',
  escalated: 'escalated',
  unknown: 'unknown',
};

/** With these the shell says that it could not find or run the command. */
const NOT_STARTED = [126, 127];

/**
 * The start has changed nothing, and has met an error that a provider has stored under its key. Every restart would do the
 * same.
 */
const isRestartPointless = (events: readonly Event[]): boolean =>
  hasErrorStoredUnderKey(events) && events.flatMap(changesIn).length === 0;

export class ScriptDriver implements Driver {
  /** A script names the order of a call in the field that the effects file gives as `same`. */
  readonly subjectOf = orderFieldOfCall;
  private readonly context: RunContext;
  /** What each start has claimed. The last one counts. */
  private readonly claims: ScriptClaim[] = [];
  private readonly snapshots: RecordsSnapshot[] = [];
  private readonly background: BackgroundWork;
  private lastStart: Program | undefined;
  /** When the last start has ended. */
  private endedAt: number | undefined;

  constructor(context: RunContext) {
    this.context = context;
    this.background = new BackgroundWork(context, {
      recorded: () => this.recorded(),
      read: (moment) => this.readLists(moment),
      addSnapshot: (snapshot) => void this.snapshots.push(snapshot),
      ensureRunningAndDeliver: async () => {},
      isProgramWaitingForHarness: () => false,
    });
  }

  async run(): Promise<Recording> {
    const { context } = this;
    const { spec, isFaultless } = context;
    try {
      await context.faults.within({ name: '' }, async () => {
        await context.supervisor.ensureRunning();
        await this.runUntilOutcome();
        if (hasWorker(spec)) await this.background.awaitPromisedEffects();
        await this.background.passHorizon();
      });
      await deliverLateCalls(context);
      await runRecoverCommand(context);
      /** A slow worker may do its work only now, and then its statements must be seen to have got no faults. */
      this.snapshots.push(await context.log.recordingStatements(() => this.readLists('end')));
    } catch (error) {
      if (!(error instanceof Halted)) throw error;
      /** The watchdog has ended the run, so the script's outcome stays unknown. */
      this.claims.push('unknown');
    }
    const problem = this.whyNothingSeen() ?? whyOrdersDifferFromRoot(context);
    if (problem !== undefined) context.refuse(new CouldNotRun('target', problem));
    const recorded = this.recorded();
    /** For `ending`: how often each effect is held, applied and reverted. */
    const counts = accountsOf(spec, context.history(recorded)).map(({ changes }) =>
      Object.values(countsOf(changes)).join(''),
    );
    return {
      ...recorded,
      ending: `${this.claims} ${JSON.stringify(counts)}`,
      ordersByEffect: isFaultless ? requestedOrdersByEffect(context) : {},
    };
  }

  private async runUntilOutcome(): Promise<void> {
    const { spec, faults, events, time, scheduler, grain, watchdog } = this.context;
    let restarts = 0;
    while (restarts <= spec.limits.restarts) {
      const [faultsBefore, firstEvent] = [faults.injectedCount, events.length];
      this.lastStart = await this.runOnce();
      const wasCutOff = callsIn(events.slice(firstEvent)).some(
        (call) => isUnknownProtocolCall(call) && call.fault !== null && !call.isOfWorker,
      );
      const claim = await this.takeClaim(this.lastStart, wasCutOff);
      this.claims.push(claim);
      if (claim !== 'unknown' || watchdog.problem !== undefined) return;
      /** A start that a fault has cut short does not count against the program. */
      if (faults.injectedCount > faultsBefore) continue;
      if (isRestartPointless(events.slice(firstEvent))) return;
      const delayMs = retryDelaysOf(spec)[restarts] ?? 0;
      if (time !== undefined) await time.pass(delayMs);
      else if (scheduler.isVirtual) await scheduler.advance({ mostMs: delayMs, grain, shown: 'always' });
      restarts++;
    }
  }

  /** Starts the script, and waits until it and its calls have ended. */
  private async runOnce(): Promise<Program> {
    const { context } = this;
    const { front } = context.deployment;
    let lingering: Promise<void> | undefined;
    /** Waits for what the script has left running. The script itself is over, so no fault is injected there. */
    const linger = (): Promise<void> => {
      lingering = context.faults.within(null, () => this.awaitLeftovers(program));
      return lingering;
    };
    context.provider.endOutages();
    context.watchdog.startTimeLimit('the program');
    /** If the file has a worker, kills hit that, so the script is not started as their target. */
    const program = hasWorker(context.spec)
      ? context.start(front.service.run ?? '', {}, context.values, { linger })
      : context.supervisor.start(front, context.values, linger);
    program.process.child.stdin?.end();
    const exited = program.exited.then((exit) => {
      this.endedAt = preciseTime();
      context.races.sendDuplicateRequest = this.mayBeRunAgain(program) ? () => this.runCopy() : undefined;
      return exit;
    });
    const { code, text } = await context.until(
      context.awaiting(context.races.trackOpenRequest(exited, PROGRAM), PROGRAM),
    );
    await context.time?.downtime;
    await lingering;
    if (NOT_STARTED.includes(code ?? 0)) throw new CouldNotRun('target', `the program ${text}: ${program.lastOutput}`);
    if (!hasWorker(context.spec)) {
      /** Calls that the script sent just before its end may still be on their way. */
      await context.site.drained();
      await context.until(context.provider.idle());
    }
    return program;
  }

  /** The processes that a script has left running get the horizon, unless they end before. */
  private async awaitLeftovers(script: Program): Promise<void> {
    const { context } = this;
    const { scheduler, spec, grain, deployment } = context;
    /** A new process reports to the clock only once it gets a processor. If its parent has exited before, the horizon would pass without it. */
    for (const pid of script.leftProcesses()) deployment.followers?.add(pid);
    await waitUntilOnlyPolling(context);
    if (!scheduler.isVirtual) return;
    context.watchdog.stopTimeLimit();
    const isOver = () => !script.hasLeftProcesses;
    await context.inBackground(() =>
      scheduler.advance({ mostMs: nearHorizonOf(spec), isOver, grain, shown: 'before news' }),
    );
  }

  /**
   * Reads and logs the claim of a start that has ended. The fault `kill-at-exit` is simulated here: the work stays, but the
   * claim is lost. A script that `wasCutOff` from a port under `allow` has left work there whose end it cannot know, such as a
   * workflow. So only its success counts as a claim.
   */
  private async takeClaim(program: Program, wasCutOff: boolean): Promise<ScriptClaim> {
    const { spec, lookups, faults, log, deployment } = this.context;
    const claimed = claimOf(program, spec);
    const claim = wasCutOff && claimed !== 'done' ? 'unknown' : claimed;
    if (program.isKilled) return claim;
    lookUpOutcomeTexts(program, spec, lookups);
    if (claim !== 'unknown' && faults.offer('exit', faultsNotExcluded(['kill-at-exit'], spec)) !== undefined) {
      const when = `just before it reports "${claim}"`;
      log.noteCrash(`is killed ${when}`, `was killed ${when}`);
      await deployment.machine?.afterKill();
      return 'unknown';
    }
    const exit = `${program.exit?.text}${claim === claimed ? '' : ' after the cut'}, which means "${claim}"`;
    const text = program.error === undefined ? exit : `${exit}; stderr: ${program.error}`;
    log.record({ type: 'note', kind: 'other', party: PROGRAM, text, retold: `the program ${exit}` });
    /** Beside a worker, only luck would say where in a job the power cut comes. */
    const mayLosePower = claim !== 'unknown' && deployment.machine !== undefined && !hasWorker(spec);
    if (mayLosePower && faults.offer('the outcome', faultsNotExcluded(['restart'], spec)) !== undefined)
      await cutPowerAfter(`it has reported "${claim}"`, this.context);
    return claim;
  }

  /**
   * Whether a copy of the script may race with its job. Unless the user has excluded `kill-at-exit`, a script must bear a
   * second start after `done`.
   */
  private mayBeRunAgain(program: Program): boolean {
    const { spec } = this.context;
    return claimOf(program, spec) === 'done' && faultsNotExcluded(['kill-at-exit'], spec).length > 0;
  }

  private async runCopy(): Promise<void> {
    const { context } = this;
    const copy = context.start(context.deployment.front.service.run ?? '', {}, context.values);
    copy.process.child.stdin?.end();
    await context.until(copy.exited);
  }

  /** Reads the effects that the script has in a store of its own. */
  private async readLists(moment: RecordsSnapshot['moment']): Promise<RecordsSnapshot> {
    const { context } = this;
    const eventCount = context.events.length;
    const records: RecordReading[] = [];
    for (const effect of context.spec.effects) {
      const list = routeOf(effect, 'list');
      if (list === undefined || !isCommandOrSql(list)) continue;
      const answer = await runCommandOrSql(context, `list of ${effect.name}`, list, context.values);
      records.push({
        ...countListedEffects(effect, list, answer, context.values, context.lookups),
        effect: effect.name,
        order: null,
      });
    }
    return { moment, eventCount, records, invariants: [] };
  }

  /** If the run without faults shows neither a call nor a listed effect, there is nothing to test. */
  private whyNothingSeen(): string | undefined {
    const { isFaultless, events } = this.context;
    const isListed = this.snapshots.some(({ records }) => records.some(({ changes }) => changes.length > 0));
    if (!isFaultless || !callsIn(events).every(isUnknownProtocolCall) || isListed) return undefined;
    return `the program made no call that reached the harness; it ${this.lastExit()}${addressLimitHint()}`;
  }

  /** How the last start has ended, with the end of its output. */
  private lastExit(): string {
    const { exit, lastOutput: said = '' } = this.lastStart ?? {};
    if (exit === undefined) return '';
    return said === '' ? exit.text : `${exit.text}: ${said}`;
  }

  /** All starts together are one operation, which is meant to apply every effect. */
  private recorded(): ClientHistory {
    const operation: ClientOperation = {
      name: PROGRAM,
      verb: 'do',
      order: null,
      claims: Object.fromEntries(this.context.spec.effects.map(({ name }) => [name, 'stands'])),
      outcome: OUTCOME_OF[this.claims.at(-1) ?? 'unknown'],
      exit: this.lastExit(),
      ...(hasWorker(this.context.spec) && { ended: this.endedAt }),
    };
    return {
      orders: ordersOfScript(this.context),
      operations: [operation],
      snapshots: this.snapshots,
      clientFault: null,
    };
  }
}
