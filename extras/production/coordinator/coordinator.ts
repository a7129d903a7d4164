/**
 * A durable coordinator that follows docs/extras/production/coordinator-contract.md. `effectuate` stores a composite as a `Join`. Then `collect` gathers the
 * votes, `decide` writes to the log, and `commit` or `abort` drives the children. The log holds the decision and the sinks hold the effects, so after a crash
 * `resume` repeats the steps from `decide` on. `waits.repeat` retries a call until it does not throw.
 *
 * The mutants in ../conformance/coordinator/ wrap the methods by name, which is why they are public. The ids in comments are clauses of the Internet-Draft.
 *
 * NON_EFFECTIVE is the state before a decision, and STALLED a COMMIT after which no child will post. `joinRule` says which children must post: all, or the
 * required ones and then the optional ones. `registerId` is the identity of a log.
 */

import type { FromLog, Register } from '../../../conformance/kit/contract/decision-log.ts';
import { SettingsWatch, UNSAFE_SETTING } from '../../../conformance/kit/settings-watch.ts';
import { compositeDigest } from '../../../model/composite/digest.ts';
import type { CompositeState, Decision } from '../../../model/names.ts';
import { childrenForOperator, earliestTtlExpiry, preparingChildren, promisedIn } from './children.ts';
import { FIRST_PAUSE_MS } from './pacing.ts';
import type { Answer, Child, Composite, Join, Listed, Ports, Receipt } from './ports.ts';
import { recentlyDecided, restoreDecision } from './recent-decisions.ts';
import { type Deadline, type Wait, Waits } from './waits.ts';

const FINAL: readonly CompositeState[] = ['EFFECTUATED', 'ABORTED', 'STALLED', 'CONTAINED'];
/** Any other state was saved after the log had said COMMIT, which a log that has lost its data must not take back. */
const UNCOMMITTED: readonly CompositeState[] = ['NON_EFFECTIVE', 'ABORTED'];
/** In these states an effect may have been reversed, so no later response can make the composite EFFECTUATED. */
const SPLIT: readonly CompositeState[] = ['COMPENSATING', 'UNKNOWN', 'CONTAINED'];
const CHECKS_AT_ONCE = 16;
const PARTIAL_COMMIT = { reasonCode: 'EF-047' };
/** No sink may give these responses after this decision. Asking again will not mend them. */
const CONTRADICTIONS: Readonly<Record<string, readonly string[]>> = {
  'sink.commit': ['RELEASED', 'NEVER_PREPARED'],
  'sink.abort': ['POSTING', 'EFFECTUATED', 'CANNOT_POST'],
};

const registerOf = ({ compositeId, compositeDigest }: Register): Register => ({ compositeId, compositeDigest });

export class Coordinator {
  readonly ports: Ports;
  /** Resolves once the log is known to have the recent decisions of earlier incarnations. `resume` begins that check. */
  logIsChecked: Promise<void> = Promise.resolve();
  private readonly joins = new Map<string, Join>();
  private readonly contradictions = new Set<string>();
  private readonly deadlines = new WeakMap<Join, Deadline>();
  /** The time from which the TTL of a promise may have run out. A restarted coordinator needs none, since it tries ABORT anyway. */
  private readonly dueTimes = new WeakMap<Join, number>();
  private readonly waits: Waits;
  /** Watches the log's settings for one that can lose a write. It is undefined if the log shows no settings. */
  private readonly settings: SettingsWatch | undefined;

  constructor(ports: Ports) {
    this.ports = ports;
    this.waits = new Waits(ports, (...alert) => this.alert(...alert));
    const { log, acceptSettings: accepted = [] } = ports;
    const settingsAlert = { compositeId: '', compositeDigest: '', reasonCode: UNSAFE_SETTING };
    this.settings =
      log.settings &&
      new SettingsWatch({
        store: 'the log',
        accepted,
        read: log.settings.bind(log),
        now: () => ports.clock.now(),
        alert: (message) => void this.retry(async () => ports.alert({ ...settingsAlert, message })),
        warn: (what, error) => ports.warn?.(new Error(`${what}: ${error instanceof Error ? error.message : error}`)),
      });
  }

  /** Goes on with the composites that an earlier incarnation has accepted (CEF-COO-18, 22). */
  resume(): void {
    void this.settings?.check();
    for (const [key, join] of this.ports.store.all()) {
      this.joins.set(key, join);
      if (!join.isDone) void this.run(join, 'RESTART');
      else if (join.toSettle !== undefined) this.alert(join, join.toSettle.reasonCode, join.toSettle.message);
    }
    this.logIsChecked = this.checkLog(recentlyDecided([...this.joins.values()]));
  }

  private async checkLog(decided: readonly Join[]): Promise<void> {
    const { log, name } = this.ports;
    const unchecked = decided.filter(({ isLogContrary }) => isLogContrary !== true).values();
    const checkRest = async (): Promise<void> => {
      for (const join of unchecked) {
        const loss = await this.retry(() => restoreDecision(log, name, join));
        if (loss?.isSplit === false) this.alert(join, 'LOG_LOSS', loss.message);
        if (loss?.isSplit !== true) continue;
        join.isLogContrary = true;
        this.leaveToOperator(join, 'LOG_LOSS', loss.message);
        await this.retry(async () => this.save(join));
      }
    };
    await Promise.all(Array.from({ length: CHECKS_AT_ONCE }, checkRest));
  }

  effectuate(given: Composite): { readonly accepted: boolean; readonly reasonCode?: string } {
    const reasonCode = this.refusalOf(given);
    if (reasonCode !== undefined) return { accepted: false, reasonCode };
    if (this.joins.has(this.keyOf(given))) return { accepted: true };
    void this.settings?.check();
    if (this.settings?.objection !== undefined) return { accepted: false, reasonCode: UNSAFE_SETTING };
    const join: Join = {
      composite: this.kept(given),
      outcome: { state: 'NON_EFFECTIVE' },
      receipts: [],
      since: this.ports.clock.now(),
      isDone: false,
    };
    this.save(join);
    this.joins.set(this.keyOf(given), join);
    void this.collect(join).then((reason) => {
      join.since = this.ports.clock.now();
      return this.run(join, reason);
    });
    return { accepted: true };
  }

  receipt(register: Register): Receipt | undefined {
    const join = this.joins.get(this.keyOf(register));
    if (join === undefined) return undefined;
    return { ...registerOf(join.composite), profile: join.composite.profile, ...join.outcome, receipts: join.receipts };
  }

  /** Lists for an operator the composites that are unfinished, or that need a person. */
  list(): readonly Listed[] {
    const open = [...this.joins.values()].filter(({ isDone, toSettle }) => !isDone || toSettle !== undefined);
    return open.map((join) => ({
      ...registerOf(join.composite),
      state: join.outcome.state,
      children: childrenForOperator(join, join.composite.children),
      waitsFor: this.waits.of(join).map(({ what, child }) => ({ what, ...(child && { childId: child.childId }) })),
      ...(join.toSettle && { toSettle: join.toSettle }),
    }));
  }

  /** Takes a composite that has ended with an alert off the list, and keeps its receipt. It returns false for any other composite. */
  settle(register: Register): boolean {
    const join = this.joins.get(this.keyOf(register));
    if (join?.toSettle === undefined || !join.isDone) return false;
    const { toSettle: _, ...settled } = join;
    this.save(settled);
    this.joins.set(this.keyOf(register), settled);
    return true;
  }

  keyOf({ compositeId, compositeDigest }: Register): string {
    return JSON.stringify([compositeId, compositeDigest]);
  }

  /** Returns why the composite must be refused, if it must (CEF-JOIN-06, CEF-PRE-13, CEF-COO-21). */
  refusalOf(composite: Composite): string | undefined {
    const { profile, joinRule, children } = composite;
    const canPrevent = joinRule === 'ALL_REQUIRED' && children.every(({ prepare }) => prepare);
    if (profile === 'ef-composite-strict' && !canPrevent) return 'WRONG_PROFILE';
    if (joinRule !== 'ALL_REQUIRED' && joinRule !== 'ALL_THEN_OPTIONAL') return 'UNSUPPORTED_JOIN_RULE';
    return compositeDigest(joinRule, children) === composite.compositeDigest ? undefined : 'WRONG_DIGEST';
  }

  /** Returns what is stored of a composite: the digests, but not the acts (CEF-SEC-11). */
  kept(composite: Composite): Composite {
    return { ...composite, children: composite.children.map(({ act: _, ...child }) => child) };
  }

  save(join: Join): void {
    this.ports.store.save(this.keyOf(join.composite), join);
  }

  /** A final state stays, also while a restarted coordinator repeats the steps that led to it. */
  report(join: Join, state: CompositeState, more: Omit<Join['outcome'], 'state'> = {}): void {
    if (FINAL.includes(join.outcome.state)) return;
    join.outcome = { state, ...more };
    this.save(join);
  }

  /** Decides the composite, and drives it to its end. `reason` says why it must abort, and is undefined if it has every vote. */
  async run(join: Join, reason: string | undefined): Promise<void> {
    const decided = await this.decide(join, reason);
    await (decided.value === 'COMMIT' ? this.commit(join) : this.abort(join, decided.reason ?? 'ANOTHER_WRITER'));
    join.isDone = true;
    this.save(join);
  }

  /** Collects the votes until the first refusal, the deadline, or the last vote (CEF-COO-04, 05, 25). It resolves with the reason to abort, if any. */
  collect(join: Join): Promise<string | undefined> {
    const { clock } = this.ports;
    const { deadlineAt } = join.composite;
    const missing = new Set(preparingChildren(join));
    this.dueTimes.set(join, earliestTtlExpiry(join, clock.now()));
    return new Promise((resolve) => {
      const end = (reason: string | undefined) => {
        missing.clear();
        resolve(reason);
      };
      void this.deadlineOf(join).passing.then(end);
      for (const child of missing)
        void this.vote(join, child, () => missing.has(child)).then(({ decision, reasonCode = 'REJECTED' }) => {
          if (decision !== 'PREPARED') end(reasonCode);
          else if (clock.now() >= deadlineAt) end('DEADLINE');
          else if (missing.delete(child) && missing.size === 0) end(undefined);
        });
    });
  }

  deadlineOf(join: Join): Deadline {
    const deadline: Deadline = this.deadlines.get(join) ?? {
      hasPassed: false,
      passing: this.ports.clock.until(join.composite.deadlineAt).then(() => {
        deadline.hasPassed = true;
        return 'DEADLINE';
      }),
    };
    this.deadlines.set(join, deadline);
    return deadline;
  }

  vote(join: Join, child: Child, isWanted: () => boolean): Promise<Answer> {
    return this.waits.repeat({ join, what: 'vote', child }, async () => {
      const answer = isWanted() ? await this.ask('sink.prepare', join, child) : {};
      if (answer.decision !== 'PREPARED') return answer;
      join.promises = [...(join.promises ?? []), promisedIn(answer, child)];
      /** The abort may be stored already, and an alert about its release needs this key. */
      if (!isWanted() && !join.isDone) this.save(join);
      return answer;
    });
  }

  /** Tries COMMIT unless there is a reason to abort. The decision is what the log says, whatever was tried (CEF-COO-03, 06, 08, 15). */
  decide(
    join: Join,
    given: string | undefined,
  ): Promise<{ readonly value: Decision; readonly reason: string | undefined }> {
    let reason = given;
    let isSaved = join.promises === undefined;
    return this.waits.repeat({ join, what: 'decision' }, async () => {
      if (!UNCOMMITTED.includes(join.outcome.state)) return { value: 'COMMIT', reason };
      try {
        if (reason === undefined && !(await this.sharesLog(join))) reason = 'ANOTHER_LOG';
        /** A lost ABORT harms nobody, since a sink that finds the register empty writes ABORT too. */
        if (reason === undefined && this.settings && (await this.settings.check())) reason = UNSAFE_SETTING;
        reason ??= this.duePromise(join) ?? (await this.objectionOfPed(join)) ?? this.duePromise(join);
        return { value: await this.write(join, reason === undefined ? 'COMMIT' : 'ABORT'), reason };
      } catch (error) {
        /** The wait may outlast this process, and its alert needs the keys of the promises. */
        if (!isSaved) this.save(join);
        isSaved = true;
        throw error;
      }
    });
  }

  /** A provider keeps its hold only a little longer than the promise, so a late COMMIT could split the composite. */
  private duePromise(join: Join): string | undefined {
    return this.ports.clock.now() > (this.dueTimes.get(join) ?? Infinity) ? 'PROMISE_DUE' : undefined;
  }

  /** Whether all promises name this log. A sink that obeys another log would not see this COMMIT, and would release while the others post. */
  async sharesLog(join: Join): Promise<boolean> {
    const { log } = this.ports;
    const naming = join.promises?.filter(({ registerId }) => registerId !== undefined) ?? [];
    if (naming.length === 0) return true;
    const own = join.registerId ?? log.identity ?? (await log.read(registerOf(join.composite))).registerId;
    const expected = own ?? naming[0]?.registerId;
    const ids = naming.filter(({ registerId }) => registerId !== expected).map(({ childId }) => childId);
    const childrenOfOtherLog = join.composite.children.filter(({ childId }) => ids.includes(childId));
    if (childrenOfOtherLog.length > 0)
      this.alert(join, 'ANOTHER_LOG', `${ids.join(', ')} promised under another log`, childrenOfOtherLog);
    else if (own !== undefined && join.registerId === undefined) {
      this.save({ ...join, registerId: own });
      join.registerId = own;
    }
    return childrenOfOtherLog.length === 0;
  }

  /** Returns a reason to abort if the PED has revoked the handle (EF-041), or has not responded by the deadline. */
  async objectionOfPed(join: Join): Promise<string | undefined> {
    const deadline = this.deadlineOf(join);
    if (deadline.hasPassed && deadline.isPedSilent === true) return 'DEADLINE';
    deadline.isPedSilent = true;
    const check = this.isCurrent(join).then((isCurrent) => {
      deadline.isPedSilent = false;
      return isCurrent ? undefined : 'EF-041';
    });
    return deadline.hasPassed ? check.catch(() => 'DEADLINE') : Promise.race([check, deadline.passing]);
  }

  async isCurrent({ composite }: Join): Promise<boolean> {
    const { current } = await this.ports.call('ped.check', { ...registerOf(composite), handle: composite.handle });
    return current === true;
  }

  /** Writes by CAS, and returns the decision that the log holds. It throws if the outcome is unknown. */
  async write(join: Join, wanted: Decision): Promise<Decision> {
    const { log, name } = this.ports;
    const register = registerOf(join.composite);
    const trusted = <LogAnswer extends FromLog>(answer: LogAnswer): LogAnswer => {
      const origin = log.identity ?? answer.registerId ?? join.registerId;
      if (join.registerId === undefined || origin === join.registerId) return answer;
      throw new Error('the log is not the one in which COMMIT was tried: bring that one back');
    };
    const written = trusted(await log.write(register, wanted, { name, role: 'coordinator' }));
    const value = written.outcome === 'won' ? wanted : (written.value ?? trusted(await log.read(register)).value);
    if (value === 'EMPTY') throw new Error('the log has refused a write, and is empty');
    return value;
  }

  /** Reports ABORTED, and drives every child that can prepare until it has nothing reserved (CEF-COO-16). */
  async abort(join: Join, reasonCode: string): Promise<void> {
    this.report(join, 'ABORTED', { reasonCode });
    const ends = ['RELEASED', 'REJECTED', 'NEVER_PREPARED'];
    await Promise.all(preparingChildren(join).map((child) => this.drive('sink.abort', join, child, ends)));
  }

  /** Drives the children after COMMIT: post-only ones last, and optional ones after that (CEF-COO-10, 12, 13, CEF-PRE-14, CEF-JOIN-08). */
  async commit(join: Join): Promise<void> {
    const saved = join.outcome.state;
    if (saved === 'NON_EFFECTIVE') this.report(join, 'COMMIT_DECIDED');
    const required = join.composite.children.filter((child) => child.required);
    const last = required.filter(({ prepare, childId }) => !prepare && !join.givenUp?.includes(childId));
    const first = required.filter(({ prepare }) => prepare);
    const posted = await this.post(join, preparingChildren(join));
    const hasPosted = (child: Child): boolean => posted.includes(child);
    if (first.every(hasPosted)) posted.push(...(await this.post(join, last)));
    if (saved === 'EFFECTUATED') {
      if (!required.every(hasPosted))
        this.leaveToOperator(join, 'DECISION_CONTRADICTED', 'a child denies the effect that it has confirmed');
      return this.attemptOptional(join);
    }
    if (!last.every(hasPosted)) join.givenUp ??= last.filter((each) => !hasPosted(each)).map(({ childId }) => childId);
    if (posted.length === 0) {
      this.leaveToOperator(join, 'STALLED', 'it is committed, and no child will ever post');
      return this.report(join, 'STALLED', PARTIAL_COMMIT);
    }
    if (SPLIT.includes(saved) || !required.every(hasPosted)) return this.compensate(join, posted);
    this.report(join, 'EFFECTUATED', { consume: 'CONSUMED' });
    await this.attemptOptional(join);
  }

  /** Drives each child to a final response, and returns those that have posted. */
  async post(join: Join, children: readonly Child[]): Promise<Child[]> {
    const ends = ['EFFECTUATED', 'CANNOT_POST', 'REJECTED'];
    const answers = await Promise.all(children.map((child) => this.drive('sink.commit', join, child, ends)));
    return children.filter((_, index) => this.hasEffect(join, answers[index] ?? {}));
  }

  /** Commits the optional children. Any result ends the attempt, but an error is retried (CEF-JOIN-03). */
  async attemptOptional(join: Join): Promise<void> {
    const optional = join.composite.children.filter(({ required }) => !required);
    await Promise.all(
      optional.map((child) =>
        this.waits.repeat({ join, what: 'post', child }, () => this.ask('sink.commit', join, child)),
      ),
    );
  }

  /** Reverses the children that have posted in a split, or leaves that to an operator (CEF-CMP-06, 09). */
  async compensate(join: Join, posted: readonly Child[]): Promise<void> {
    this.report(join, 'COMPENSATING', PARTIAL_COMMIT);
    if (!this.ports.compensates)
      return this.leaveToOperator(join, 'EF-047', 'some children have posted, and others never will');
    const reversed = await Promise.all(posted.map((child) => this.reverse(join, child, 1)));
    if (reversed.includes(false)) this.leaveToOperator(join, 'COMPENSATION_FAILED', 'an effect could not be reversed');
    this.report(join, reversed.includes(false) ? 'UNKNOWN' : 'CONTAINED', PARTIAL_COMMIT);
  }

  /** Reverses a child by a new act with a new handle (CEF-CMP-02). The same attempt gets the same act after a crash, so it reverses only once. */
  async reverse(join: Join, child: Child, attempt: number): Promise<boolean> {
    const { call } = this.ports;
    const { childId, sinkId } = child;
    const wait: Wait = { join, what: 'reversal', child };
    const issued = await this.waits.repeat(wait, () =>
      call('ped.issue', { ...registerOf(join.composite), childId, attempt }),
    );
    const { compositeId, compositeDigest, handle } = issued;
    const params = { compositeId, compositeDigest, handle, childId, sinkId };
    return this.hasEffect(join, await this.waits.repeat(wait, () => call('sink.compensate', params)));
  }

  /** Sends an alert in the background, so that no work waits for the pager or fails with it. */
  alert(join: Join, reasonCode: string, message: string, children = join.composite.children): void {
    const alert = { ...registerOf(join.composite), reasonCode, message, children: childrenForOperator(join, children) };
    void this.retry(async () => this.ports.alert(alert));
  }

  /** Raises an alert that keeps the composite in the list, and is raised again at each start, until an operator settles it. */
  leaveToOperator(join: Join, reasonCode: string, message: string): void {
    join.toSettle = { reasonCode, message };
    this.alert(join, reasonCode, message);
  }

  /** Raises each such alert once in an incarnation. */
  contradicted(join: Join, child: Child, message: string): void {
    const key = `${this.keyOf(join.composite)} ${message}`;
    if (!this.contradictions.has(key)) this.alert(join, 'DECISION_CONTRADICTED', message, [child]);
    this.contradictions.add(key);
  }

  /** Whether the response reports an effect. If so, this also keeps the sink's receipt, which is the evidence (CEF-COO-27). */
  hasEffect({ receipts }: Join, { decision, receipt }: Answer): boolean {
    if (decision !== 'EFFECTUATED') return false;
    if (receipt !== undefined && !receipts.some(({ handleId }) => handleId === receipt.handleId))
      receipts.push(receipt);
    return true;
  }

  /** Repeats a call to a child until its response is one of `ends` (CEF-COO-10, 11). */
  drive(method: string, join: Join, child: Child, ends: readonly string[]): Promise<Answer> {
    return this.waits.repeat({ join, what: method === 'sink.abort' ? 'release' : 'post', child }, async () => {
      const answer = await this.ask(method, join, child);
      if (CONTRADICTIONS[method]?.includes(answer.decision ?? ''))
        this.contradicted(join, child, `${child.childId} answers ${method} with ${answer.decision}`);
      if (!ends.includes(answer.decision ?? '')) throw new Error(`${child.childId} is ${answer.decision}`);
      return answer;
    });
  }

  async ask(method: string, join: Join, child: Child): Promise<Answer> {
    const { childId, sinkId, handle, ttlMs, prepare } = child;
    const params = { ...registerOf(join.composite), childId, sinkId, handle, ...(!prepare && { prepare: false }) };
    const answer = await this.ports.call(method, method === 'sink.prepare' ? { ...params, ttlMs } : params);
    if (!this.isAbout(join, child, answer)) throw new Error(`the answer of ${childId} is about something else`);
    return answer;
  }

  /** Whether the receipt in a response, if there is one, is about this child (CEF-COO-21). */
  isAbout({ composite }: Join, { childId, sinkId, handle, actDigest }: Child, { receipt }: Answer): boolean {
    const expected = { ...registerOf(composite), childId, sinkId, handleId: handle.handleId, actDigest };
    return receipt === undefined || Object.entries(expected).every(([name, value]) => receipt[name] === value);
  }

  /** Repeats other work until it succeeds. It belongs to no composite, so it raises no alert. */
  async retry<T>(work: () => Promise<T>): Promise<T> {
    for (; ; await this.waits.pause(FIRST_PAUSE_MS)) {
      try {
        return await work();
      } catch (error) {
        this.ports.warn?.(error);
      }
    }
  }
}
