/**
 * One sink in one data folder. The harness plays coordinator, decision log, clock and provider, and kills it. `cases/`
 * says what is done with it; what it does is recorded as observations.
 */

import { AdapterTrial } from '../../harness/adapter-trial.ts';
import type { Act } from '../../harness/played/acts.ts';
import { expireReservations } from '../../harness/played/expiry.ts';
import { type IssuedChild, type IssuedComposite, Issuer, type Wanted } from '../../harness/played/issuer.ts';
import { agreedAlgorithm } from '../../harness/played/keys.ts';
import type { Presented } from '../../harness/played/presented.ts';
import { type Behaviour, Rule } from '../../harness/played/script.ts';
import { Service } from '../../harness/played/service.ts';
import { postWebhook } from '../../harness/played/webhook.ts';
import type { Incarnations } from '../../harness/process/incarnations.ts';
import { TrialTime } from '../../harness/process/time.ts';
import type { Check, Identity, TrialOptions } from '../../harness/trial.ts';
import { paceOf } from '../../io/clock.ts';
import { CouldNotRun, NotReached } from '../../io/could-not-run.ts';
import {
  SINK_CONTRACT,
  SINK_RIGHTS,
  type SinkAnswer,
  type SinkMethod,
  type SinkMethods,
  type SinkParams,
  type SinkResult,
} from '../../kit/contract/sink-methods.ts';
import type { Decision } from '../../model/names.ts';
import { BroughtAbout } from './brought-about.ts';
import { Diagnosis } from './diagnosis/diagnose.ts';
import { TrialSight } from './sight/trial-sight.ts';
import { SINK_TELLING } from './telling.ts';
import { truthOf } from './truth.ts';
import { propertiesOf, type Variant } from './variant.ts';
import { TrialWitness } from './witness.ts';

export class Trial extends AdapterTrial<SinkMethods> {
  readonly service: Service;
  /** It digests a difficult act wrongly. The later cases do without such acts: they would all find the same. */
  isPlain = false;
  readonly witness: TrialWitness;
  private readonly variant: Variant;
  private readonly time: TrialTime;
  readonly incarnations: Incarnations<SinkMethods>;
  readonly seen: TrialSight;
  private issuer: Issuer | undefined;
  readonly diagnosis = new Diagnosis(this);
  private readonly broughtAbout = new BroughtAbout();

  constructor(options: TrialOptions, variant: Variant = {}) {
    super(options, {
      properties: propertiesOf(variant),
      /** However slow a sink is, one handle never has two effects, and there is no effect without COMMIT. */
      mayBeLate: (id) => id !== 'DUP' && id !== 'I1',
      telling: SINK_TELLING,
    });
    this.variant = variant;
    this.time = new TrialTime(options.now ?? 0, paceOf(this.slower), () => {
      this.witness.fireTimers();
      if (this.isDriven && this.incarnations.wasStarted)
        expireReservations(this.service.world, this.witness, this.capabilities.providerExpiryMs);
    });
    if (options.isReal === true) this.time.isReal();
    this.witness = new TrialWitness(this.recorder, {
      warn: (what) => this.warn(what),
      now: () => this.now(),
      isDriven: () => this.isDriven,
      pullPlug: () => this.incarnations.pullPlug(),
      openFor: (handleId) => this.service.world.openFor(handleId).length,
      reservations: () => this.seen.reservations,
    });
    this.service = new Service(this.witness, SINK_RIGHTS);
    this.incarnations = this.connect(SINK_CONTRACT, {
      serve: (method, params) => {
        this.time.noteCall();
        return this.diagnosis.exchanges.served(method, params, () => this.service.serve(method, params));
      },
      asked: (method, params) => this.diagnosis.exchanges.asked(method, params),
      answered: (method, params, result) => this.seen.heard(method, params, result),
    });
    const sinkTime = () => (this.isDriven ? this.sinkTime() : null);
    this.seen = new TrialSight(this.incarnations, this.service.world, this.witness, sinkTime, (finding) =>
      this.check({ ...finding, ok: false, mayBeLate: true, byMonitor: true }),
    );
  }

  get identity(): Identity {
    const { sink, sinkId } = this.incarnations.introduction;
    return { name: sink.name, version: sink.version, sinkId };
  }

  override check(check: Check): void {
    super.check(check.ok ? check : { ...check, reason: this.diagnosis.of(check) });
  }

  // ---- the implementation -------------------------------------------------------------------------------------------

  override async start(): Promise<SinkResult<'initialize'>> {
    let sink = await this.incarnations.start(this.sinkTime());
    /** A crash point may lie in what it does at its start; each is used up by the crash. */
    while (sink === undefined) sink = await this.incarnations.start(this.sinkTime());
    if (sink.capabilities.virtualClock !== true && this.isDriven) {
      /** It was told the time of a clock that it does not follow. */
      this.time.isReal();
      await this.incarnations.startOver();
      return this.start();
    }
    const algorithm = agreedAlgorithm(sink.capabilities.signatures);
    if (algorithm === undefined)
      throw new CouldNotRun(
        'adapter',
        `it verifies handles with ${sink.capabilities.signatures?.join(', ')}; the contract has Ed25519 and HS256`,
      );
    this.issuer ??= new Issuer(sink.sinkId, this.name, algorithm, this.options.known, this.variant.firstTurn);
    this.time.settlesIn(await this.seen.open({ ...this.options, dataDir: this.dataDir }));
    return sink;
  }

  /** By what effects and reservations are seen; null if they are not. */
  get sight(): string | null {
    return this.seen.name;
  }

  get canClaim(): boolean {
    return this.seen.claim !== undefined;
  }

  /** Whether another party gets what is reserved for this child; undefined if that cannot be tried. */
  async claim(child: IssuedChild): Promise<boolean | undefined> {
    return this.seen.claim?.(child);
  }

  /** The same implementation and the same ids in another folder. */
  elsewhere(): Trial {
    return new Trial(this.options, this.variant);
  }

  /** PREPARED was answered. */
  hasPromised(child: IssuedChild): boolean {
    return this.witness.promises.has(child);
  }

  isRefusedForGood(child: IssuedChild): boolean {
    return this.witness.isRefusedForGood(child);
  }

  /** SIGKILL, or what comes nearest. */
  async crash(): Promise<void> {
    this.witness.pullPlug();
    await this.incarnations.dead();
  }

  /** Started again, and not yet asked for anything. */
  async begin(): Promise<void> {
    for (const child of this.witness.presented) this.witness.sayOf(child, { type: 'restarted' });
    this.broughtAbout.setStore('up');
    await this.start().catch((error: unknown) => {
      /** A sink that does not start again after a crash has lost everything that it promised. */
      if (error instanceof CouldNotRun && error.fault === 'target') {
        const saw = `after a crash it does not come up again: ${error.message}`;
        this.check({ clause: 'CEF-PRE-08', ok: false, saw, mayBeLate: true });
      }
      throw error;
    });
  }

  async restart(): Promise<void> {
    await this.begin();
    /** What it recovers it may recover after it has answered: advancing by nothing waits for it. */
    if (this.isDriven) await this.started(0);
    else await this.seen.look();
  }

  get alerts(): TrialWitness['alerts'] {
    return this.witness.alerts;
  }

  override async end(): Promise<void> {
    await Promise.all([this.seen.end(), super.end()]);
  }

  shutdown(): Promise<string | undefined> {
    return this.incarnations.shutdown();
  }

  // ---- the coordinator ----------------------------------------------------------------------------------------------

  issue(wanted: Wanted = {}): IssuedComposite {
    const ttlMs = this.time.ttlMs(this.capabilities, wanted.ttlMs);
    const composite = this.issuing.composite(this.sinkTime(), { ...wanted, ttlMs });
    this.witness.issued.push(...composite.children);
    this.recorder.say(this.now(), 'engine', composite, {
      type: 'composite.issued',
      children: composite.children.map(({ childId }) => ({ child: childId, required: true })),
      joinRule: 'ALL_REQUIRED',
    });
    return composite;
  }

  get issuing(): Issuer {
    if (this.issuer === undefined) throw new CouldNotRun('harness', 'nothing can be issued before a start');
    return this.issuer;
  }

  async stage(child: IssuedChild, act: Act = child.act): Promise<void> {
    const { compositeId, childId } = child;
    await this.incarnations.mustAnswer('sink.stage', { compositeId, childId, act });
    if (!this.hasPromised(child)) this.broughtAbout.stage(child, act);
  }

  async prepare(child: IssuedChild, instead: Presented = {}): Promise<SinkAnswer<'sink.prepare'>> {
    const params = {
      compositeId: instead.compositeId ?? child.compositeId,
      compositeDigest: instead.compositeDigest ?? child.compositeDigest,
      childId: instead.childId ?? child.childId,
      handle: instead.handle ?? child.handle,
      hint: 'hint' in instead ? instead.hint : this.issuing.hintFor(child),
      ttlMs: instead.ttlMs ?? child.ttlMs,
    };
    const known = this.broughtAbout.asKnownTo(this.incarnations.introduction.sinkId, this.sinkTime());
    this.witness.presents(child);
    this.witness.handles.set(String(Object(params.handle).handleId), child);
    this.recorder.say(this.now(), 'coordinator', child, { type: 'prepare.sent' });
    this.witness.sayOf(child, { type: 'prepare.received', truth: truthOf(child, params, known) });
    const asked = this.now();
    const answer = await this.incarnations.ask('sink.prepare', params, (said) => {
      const deadline = this.time.promisedSince(asked) + params.ttlMs;
      if (said.kind === 'answered')
        this.witness.noteVerdict(child, said.result, String(Object(params.handle).handleId), deadline);
      else if (said.kind === 'error') this.witness.noteFailure(child, said.reasonCode);
    });
    await this.seen.look();
    return answer;
  }

  commit(child: IssuedChild, instead: Presented = {}): Promise<SinkAnswer<'sink.commit'>> {
    return this.tell(child, 'sink.commit', 'COMMIT', instead);
  }

  abort(child: IssuedChild, instead: Presented = {}): Promise<SinkAnswer<'sink.abort'>> {
    return this.tell(child, 'sink.abort', 'ABORT', instead);
  }

  private async tell<M extends 'sink.commit' | 'sink.abort'>(
    child: IssuedChild,
    method: M,
    value: Decision,
    instead: Presented,
  ): Promise<SinkAnswer<M>> {
    const { compositeId, compositeDigest, childId } = child;
    this.witness.presented.add(child);
    this.recorder.say(this.now(), 'coordinator', { compositeId, childId }, { type: 'decision.sent', value });
    this.witness.sayOf(child, { type: 'decision.received', value });
    const params = {
      compositeId: instead.compositeId ?? compositeId,
      compositeDigest: instead.compositeDigest ?? compositeDigest,
      childId: instead.childId ?? childId,
      handle: instead.handle ?? child.handle,
      ...(instead.evidence === undefined ? {} : { decisionEvidence: instead.evidence }),
    };
    const answer = await this.incarnations.ask(method, params as SinkParams<M>, (said) => {
      if (said.kind !== 'answered') return;
      const { decision, reasonCode } = said.result as SinkResult<'sink.commit'>;
      this.witness.noteState(child, decision, reasonCode);
    });
    await this.seen.look();
    return answer;
  }

  async status(child: IssuedChild): Promise<SinkResult<'sink.status'>> {
    const { compositeId, childId } = child;
    const status = await this.incarnations.mustAnswer('sink.status', { compositeId, childId }, (said) => {
      if (said.kind === 'answered') this.witness.noteState(child, said.result.state, said.result.reasonCode);
    });
    await this.seen.look();
    return status;
  }

  /** The coordinator's own write: what the log holds afterwards. */
  decide(
    { compositeId, compositeDigest }: Pick<IssuedComposite, 'compositeId' | 'compositeDigest'>,
    value: Decision,
  ): Decision {
    const register = this.service.log.register(compositeId, compositeDigest);
    const outcome = this.service.decide(register, value);
    if (outcome === 'won') this.witness.logEffective(compositeId, value);
    return register.value as Decision;
  }

  // ---- time, and what goes wrong ------------------------------------------------------------------------------------

  now(): number {
    return this.time.now();
  }

  /** What the sink's own clock shows. */
  sinkTime(): number {
    return this.time.sinkTime();
  }

  override get isDriven(): boolean {
    return this.time.isDriven;
  }

  override get isExact(): boolean {
    return this.isDriven && !this.incarnations.callsByUrl;
  }

  get retryMs(): number {
    return this.time.retryMs(this.capabilities);
  }

  /**
   * Returns when every timer that was due has been acted on; in real time, when what follows of it has had its time.
   */
  async advance(ms: number): Promise<void> {
    await this.started(ms);
  }

  /** The same without waiting for it where time is driven: calls may be held back meanwhile. */
  async started(ms: number): Promise<SinkAnswer<'clock.advance'>> {
    await this.pass(ms);
    if (this.isDriven) {
      const now = this.sinkTime();
      const answer = await this.incarnations.ask('clock.advance', { ms });
      const said = answer.kind === 'answered' ? answer.result.now : answer.kind === 'error' ? answer.message : now;
      if (said !== now)
        this.seen.find({ clause: 'CONTRACT-CLOCK', saw: `at ${now} ms clock.advance by ${ms} ms answers ${said}` });
      await this.seen.look();
      return answer;
    }
    if (ms === 0) await this.time.hasActed(() => this.isDown);
    await this.seen.look();
    return this.isDown ? { kind: 'crashed' } : { kind: 'answered', result: { now: this.sinkTime() } };
  }

  /** The provider has ended its reservation by itself, and posts nothing for it any more. */
  hasExpired({ handle }: IssuedChild): boolean {
    return this.service.world.hasExpired(handle.handleId);
  }

  /** Time that passes, also while the sink is down. */
  pass(ms: number): Promise<void> {
    return this.time.pass(ms);
  }

  /** Four retries; then until it is so, or the time is over within which a sink must have done what it owes. */
  until(done: () => Promise<boolean>, limitMs = Number.POSITIVE_INFINITY): Promise<void> {
    return this.time.until(done, this.retryMs, limitMs, (ms) => this.advance(ms));
  }

  /** The same, but no time passes once it is so. */
  async waitFor(isSo: () => boolean): Promise<void> {
    const advance = async (ms: number) => (isSo() ? undefined : this.advance(ms));
    if (!isSo()) await this.time.until(async () => isSo(), this.retryMs, Number.POSITIVE_INFINITY, advance);
  }

  script(method: Rule['method'], behaviour: Behaviour, times = 1, composite?: string): Rule {
    const rule = new Rule(method, behaviour, times, composite);
    this.service.rules.push(rule);
    return rule;
  }

  async revoke(child: IssuedChild): Promise<void> {
    const answer = await this.tryTo('sink.revoke', { handleId: child.handle.handleId });
    if (answer.kind === 'error')
      throw new NotReached(`it claims revocation, and answers sink.revoke with an error: ${answer.message}`);
    this.broughtAbout.revoke(child);
    this.recorder.say(this.now(), 'engine', child, { type: 'revoked' });
  }

  /** A call that is no step of a composite: what comes of it is the case's to judge. */
  tryTo<M extends SinkMethod>(method: M, params: SinkParams<M>): Promise<SinkAnswer<M>> {
    return this.incarnations.ask(method, params);
  }

  /** The provider tells by itself, over the wire or at the URL that the sink named. */
  async hears(event: SinkParams<'world.event'>): Promise<void> {
    const { webhooks } = this.capabilities;
    if (typeof webhooks === 'string') await postWebhook(webhooks, event);
    else await this.incarnations.mustAnswer('world.event', event);
    await this.seen.look();
  }

  async consumeStore(state: 'up' | 'down'): Promise<void> {
    const answer = await this.tryTo('fault.set', { consumeStore: state });
    if (answer.kind === 'error')
      throw new NotReached(`it claims faults, and answers fault.set with an error: ${answer.message}`);
    this.broughtAbout.setStore(state);
  }
}
