/**
 * One action of an application: a customer takes the steps and the actions that it needs, and then the action, where the
 * faults strike. A second request is a fault like any other, so the search, shrinking and replay need nothing new for it.
 */
import { preciseTime } from '../../../../io/clock.ts';
import { CLIENT_FAULTS, type FaultName } from '../../../search/faults.ts';
import { jobsOf } from '../clock/jobs.ts';
import { SOON_MS } from '../clock/time.ts';
import { actionsBefore } from '../file/flows.ts';
import type { Action, Effect } from '../file/spec.ts';
import { patienceOf } from '../provider/lifetimes.ts';
import type { Call } from '../provider/request.ts';
import { type Harm, isUntrue } from '../rules/index.ts';
import { CLIENT, callsIn, PROGRAM } from '../verdict/events.ts';
import { type ActionsVerdict, judgeActions } from '../verdict/judge-actions.ts';
import type { ActionsRun, Met } from '../verdict/runs.ts';
import { withAnswersTelling, withAnswerText } from '../verdict/story.ts';
import { Bookkeeper, orderOf } from './books.ts';
import type { ClientOf } from './client.ts';
import { CLIENT_ACTS, faultsAt, type ServiceFault, type Step, together } from './client-faults.ts';
import { Clientele, isPossible, type Tried } from './clientele.ts';
import { halted, withStderr } from './endings.ts';
import { isRequest, type Meeting, mayRepeat, type Partner, partnersOf, pointOf } from './partners.ts';
import type { Judged, Play } from './play.ts';
import { logInAgain } from './queries.ts';
import { Session } from './session.ts';
import type { Stage } from './stage.ts';
import { awaitRival, letTimePass } from './waiting.ts';

const IDLE_RIVAL =
  'a rival could not begin, as if the program had one worker, one connection or a lock in memory, so races between two of its processes are not seen';
const COPY_OF: Partial<Record<Partner['kind'], string>> = { copy: 'the request', webhook: 'the webhook' };

export class ActionRun implements Play {
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly bookkeeper: Bookkeeper;
  private readonly clientele: Clientele;
  private readonly tested: Tried;
  private readonly partners: readonly Partner[];
  /** The one that the schedule names. */
  private readonly partner: Partner | undefined;
  /** The calls that have been offered to a rival. */
  private readonly offered = new Set<string>();
  /** The partner's request, if it could be prepared. */
  private second: Tried | undefined;
  private secondSent: Promise<unknown> | undefined;
  private met: Met | undefined;
  private fault: ServiceFault | null = null;
  private early: ActionsVerdict | undefined;
  private spared: Judged['spared'];
  private acceptedOtherPayload = false;
  /** The rival made no call while the first request was held. */
  private isRivalIdle = false;
  /** The schedule lets time pass before the partner is sent. */
  private readonly isTimed: boolean;
  /** The partner's customer comes only after that time, and before the tested request. */
  private readonly isLatecomer: boolean;

  constructor(stage: Stage, clientOf: ClientOf, action: Action) {
    const isNamed = (each: Partner) =>
      each.name === stage.beside ||
      stage.schedule.some(({ at }) => at.replace(/#\d+$/, '').endsWith(pointOf('', each)));
    this.stage = stage;
    this.session = new Session(stage, clientOf);
    this.bookkeeper = new Bookkeeper(stage, this.session);
    this.clientele = new Clientele(this.session, this.bookkeeper);
    this.tested = this.clientele.attempt(this.clientele.first, action);
    this.partners = partnersOf(action, stage.spec, stage.root);
    this.partner = this.partners.find((each) => each.kind !== 'webhook' && isNamed(each));
    const timed = stage.schedule.find(({ fault }) => fault === 'time-passes')?.at.replace(/#\d+$/, '');
    this.isTimed = this.partners.some((each) => timed?.endsWith(pointOf('', each)));
    this.isLatecomer = this.partner !== undefined && timed === `${action.name}/${pointOf('request', this.partner)}`;
  }

  subjectOf(call: Call): string {
    return this.clientele.subjectOf(call);
  }

  readonly sight = (record: Effect) => this.bookkeeper.sight(record, this.clientele.customers);

  meet(call: string, label: string, isGone?: () => boolean): Promise<void> | undefined {
    if (this.met !== undefined || this.fault !== null || this.tested.began === undefined) return undefined;
    if (this.stage.beside !== undefined && this.second === undefined && !this.partner?.isLate) return undefined;
    /** A retry meets the same rivals as its first try. */
    if (this.stage.injector.struck.length > 0 && this.offered.has(call)) return undefined;
    this.offered.add(call);
    if (!this.due(call, 'rival', label)) return undefined;
    return this.isTimed ? this.lateRival(call, label, isGone) : this.rival(label);
  }

  async played(): Promise<Judged> {
    const { stage, session } = this;
    try {
      await session.up();
      const scope = (await this.prepared()) ? { name: `${this.tested.effect.name}/` } : null;
      if (scope !== null) await stage.under(scope, () => this.underFaults());
      await stage.under(scope, () => this.clientele.letBuyersReturn());
      if (stage.time !== undefined) await stage.under(scope, () => this.readBeforeTime());
      await stage.under(scope, () => this.afterAnswers());
      if (stage.time !== undefined) await stage.under(scope, () => this.awaitTimers());
      await stage.settle();
      if (stage.time === undefined) await this.awaitRepair();
      await stage.recover();
      return await this.judged();
    } catch (error) {
      return halted(stage, error, stage.events);
    }
  }

  /** Brings both requests to the point where they can be sent. False if the tested one cannot be. */
  private async prepared(): Promise<boolean> {
    const { clientele, tested, partner } = this;
    const { first } = clientele;
    const other = await clientele.admit(partner?.kind === 'other customer');
    const customer = partner?.kind === 'other customer' ? other : first;
    if (partner?.isLate && actionsBefore(tested.effect, this.stage.spec).includes(partner.action))
      return isPossible(clientele.reach(first, tested.effect, partner.action));
    if (!(await clientele.reach(first, tested.effect))) return false;
    if (partner === undefined || partner.kind === 'payment' || customer === undefined || this.isLatecomer) return true;
    if (partner.kind === 'copy') this.second = tested;
    else if (partner.kind === 'next' || (await clientele.reach(customer, partner.action))) {
      if (partner.isLate) await clientele.takeAhead(customer, partner.action, 'late');
      else this.second = clientele.attempt(customer, partner.action);
    }
    return true;
  }

  private canMeet(partner: Partner): boolean {
    const { tested, session } = this;
    if (this.stage.time?.isTooLateToRepeat && this.isRepeat(partner)) return false;
    if (partner.kind === 'webhook') return session.deliveries.isOpen;
    if (partner.kind === 'payment') return this.stage.provider.pages.hasUnpaid;
    if (partner.kind === 'next') return tested.heard.do === 'ok' || tested.isPending === true;
    return partner !== this.partner || !partner.isLate || session.deliveries.hasWithheld;
  }

  private isRepeat({ kind, action }: Partner): boolean {
    return (
      kind === 'copy' ||
      (kind === 'own' && [this.tested.effect, ...actionsBefore(this.tested.effect, this.stage.spec)].includes(action))
    );
  }

  /** Jobs run anyway while time passes. Before the tested request, time matters only if something has come before. */
  private faultsFor(partner: Partner, fault: Meeting): readonly FaultName[] {
    const { effect } = this.tested;
    const isOffered = partner.faults.includes(fault);
    const isJob = jobsOf(this.stage.spec).some(({ name }) => name === partner.name);
    const isTimed = isOffered
      ? !isJob && (fault !== 'together' || effect.after.length > 0)
      : partner.kind === 'copy' && fault === 'followed';
    return [...(isOffered ? [fault] : []), ...((isTimed && this.stage.time?.faults(effect)) || [])];
  }

  private get longestJump(): number {
    return this.partner !== undefined && this.isRepeat(this.partner) ? patienceOf(this.stage.spec) : Infinity;
  }

  private async pause(): Promise<void> {
    await this.stage.time?.jump('lets the customer wait', this.longestJump, {
      afterStep: this.session.deliveries.tend,
    });
    for (const customer of this.clientele.customers)
      await this.stage.under(null, () => isPossible(logInAgain(this.session, orderOf(customer, this.tested.effect))));
  }

  /** Offers a point to each partner that can meet the action in this way. A run has at most one meeting. */
  private due(place: string, fault: Meeting, label = ''): boolean {
    if (this.met !== undefined) return false;
    const partner = this.partners
      .filter((each) => this.faultsFor(each, fault).length > 0 && this.canMeet(each))
      .find((each) => this.stage.faultAt(pointOf(place, each), this.faultsFor(each, fault)) !== undefined);
    if (partner === undefined) return false;
    this.met = {
      fault: this.isLatecomer ? 'followed' : fault,
      request: this.tested.effect.name,
      partner: partner.name,
      makes: [...partner.action.claims].flatMap(([effect, state]) =>
        state === 'stands' && isRequest(partner) ? [effect] : [],
      ),
      copyOf: COPY_OF[partner.kind],
      label,
    };
    const how = { followed: 'after it', together: 'at the same moment', rival: `while it holds ${label}` }[fault];
    if (!this.isTimed) this.stage.note('other', `injects ${fault}: it sends ${partner.name} ${how}`, CLIENT);
    return true;
  }

  private async underFaults(): Promise<void> {
    const { stage, session, clientele, tested, second } = this;
    if (
      tested.effect.after.length + stage.spec.given.length > 0 &&
      stage.time?.at('request', ['a pause'], tested.effect)
    )
      await this.pause();
    if (this.isLatecomer && this.due('request', 'together')) await this.latecomer();
    if (!clientele.begin(tested)) return;
    const step: Step = {
      stage,
      session,
      order: tested,
      verb: 'do',
      first: 'do',
      undo: clientele.overtaking(tested),
      acceptedOtherPayload: () => {
        this.acceptedOtherPayload = true;
      },
      isIntact: async () =>
        !(await stage.under(null, () => this.verdict())).harms.some(({ rule }) => rule === 'EFFECT-ACK'),
    };
    const faults = faultsAt(step).filter((name) => name !== 'repeat' || mayRepeat(tested.effect, stage.spec));
    this.fault = stage.faultAt('request', faults) ?? null;
    if (this.fault !== null) {
      stage.note('other', `injects ${this.fault}: ${CLIENT_FAULTS[this.fault].text}`, CLIENT);
      await CLIENT_ACTS[this.fault].act(step);
    } else if (this.due('request', 'together') && second !== undefined && clientele.begin(second)) {
      clientele.acting = [clientele.first, second.customer];
      await together(step, [
        [tested, 'do'],
        [second, 'do'],
      ]);
    } else await session.once(tested, 'do');
    await this.secondSent;
    await clientele.carryOut(tested);
    /** A rival may also have met the handler of a webhook. */
    await this.secondSent;
    if (stage.provider.pages.isSlow) await this.pause().then(() => stage.provider.pages.payLate());
    if (second?.began !== undefined && (second !== tested || this.met !== undefined)) await clientele.carryOut(second);
    else if (this.due('answer', 'followed')) {
      if (this.isTimed) await this.pause();
      if (second === tested) await session.once(tested, 'do');
      if (second !== undefined) await clientele.carryOut(second);
      else if (this.partner?.kind === 'payment') stage.provider.pages.payLate();
    }
    session.deliveries.repeatEarlier();
  }

  /** What the first customer holds may expire, and go to the partner. */
  private async latecomer(): Promise<void> {
    const { clientele, partner } = this;
    const customer = clientele.customers[partner?.kind === 'other customer' ? 1 : 0];
    await this.pause();
    if (!partner || !customer || !(await isPossible(clientele.reach(customer, partner.action)))) return;
    this.second = clientele.attempt(customer, partner.action);
    await clientele.carryOut(this.second);
  }

  /** What the rival leaves gets old too, for a job that reads past an open transaction. */
  private async lateRival(call: string, label: string, isGone?: () => boolean): Promise<void> {
    const { time, spec } = this.stage;
    const isTwice = call.startsWith('sql(') && (jobsOf(spec).length > 0 || spec.worker !== undefined);
    const most = isTwice ? patienceOf(spec) / 2 : this.longestJump;
    await time?.hold(label, isGone, most);
    await this.rival(label);
    if (isTwice) await time?.hold(label, isGone, most);
  }

  /** Reads where a run without a clock would end. What is wrong there might otherwise expire unseen. */
  private async readBeforeTime(): Promise<void> {
    const { stage, session } = this;
    if (stage.time?.jumpMs !== undefined || stage.spec.always.length + stage.spec.books.length === 0) return;
    const isLasting = ({ rule, isAtProvider }: Harm) =>
      rule === 'EFFECT-INVARIANT' || (rule === 'SAGA-DOUBLE' && !isAtProvider);
    const isBroken = async () => {
      const verdict = await stage.under(null, () => this.verdict());
      this.early = verdict.harms.some(isLasting) ? verdict : undefined;
      return this.early !== undefined;
    };
    await session.deliveries.drain();
    await session.calm();
    const until = stage.now() + (stage.spec.worker === undefined ? 0 : stage.spec.limits.repairMs);
    while ((await isBroken()) && stage.now() < until) await session.calm();
    if (this.early !== undefined && stage.spec.recover !== undefined)
      await stage.under(null, () => stage.recover()).then(isBroken);
  }

  /** A hold may expire in the end, if it was there before. */
  private async awaitTimers(): Promise<void> {
    const { stage, clientele } = this;
    const holds = clientele.attempts.filter(({ effect }) => [...effect.claims.values()].includes('held'));
    const isSound = holds.length > 0 && (await stage.under(null, () => this.verdict())).harms.length === 0;
    for (const each of holds) each.mayLapse ||= isSound;
    const { spared } = this;
    if (stage.victim !== undefined && stage.time?.at('answer', ['downtime'], this.tested.effect))
      await stage.time.crash(() => {}).then(() => this.session.up());
    await letTimePass(stage, this.session.deliveries.tend);
    await stage.under(null, () => this.afterAnswers());
    this.spared = spared;
  }

  /** What a worker, or the server itself, does after the last answer gets faults and rivals too. */
  private async afterAnswers(): Promise<void> {
    const { stage, session, clientele, second } = this;
    const [points, events] = [stage.injector.points.length, stage.events.length];
    do {
      if (second?.began !== undefined && second.ended === undefined) await clientele.carryOut(second);
      clientele.acting = clientele.customers;
      await session.deliveries.drain();
      await (stage.isHurried && stage.time === undefined ? session.up() : session.calm(SOON_MS));
      await this.secondSent;
    } while (second?.began !== undefined && second.ended === undefined);
    const isWorking = callsIn(stage.events.slice(events)).some(({ changes }) => changes.length > 0);
    if (!isWorking && stage.spec.worker === undefined)
      this.spared = [points, stage.time ? stage.injector.points.length : Infinity];
  }

  /**
   * A job that a fault has hit may be taken up again only after a pause, and a worker may be slow. A server that calls a
   * provider in the background is its own worker.
   */
  private async awaitRepair(): Promise<void> {
    const { stage, session } = this;
    const { repairMs } = stage.spec.limits;
    const hasJobs = callsIn(stage.events).some(
      ({ phase, fault, isStatement }) => phase === 'background' && (fault !== null || isStatement !== true),
    );
    if (!hasJobs && !stage.isHurried && stage.spec.worker === undefined) return;
    const until = preciseTime() + repairMs;
    while ((await this.verdict()).harms.some(({ rule }) => rule !== 'SAGA-DOUBLE')) {
      if (preciseTime() > until)
        return stage.note('other', `waits ${repairMs} ms (limits.repairMs) for a repair`, CLIENT);
      await session.calm();
      await stage.settle();
      if (stage.isHurried) return;
    }
  }

  /** Holds a call while the second request runs: to its end, or until it seems to wait for the first. */
  private async rival(label: string): Promise<void> {
    const { stage, clientele, tested } = this;
    tested.isLeft = this.partner?.kind === 'next';
    if (tested.heard.do === 'ok' || tested.isLeft) tested.ended ??= preciseTime();
    const sent = this.sendRival();
    if (sent === undefined) return;
    this.secondSent = sent.catch(() => {});
    const from = stage.events.length;
    const isOver = await awaitRival(stage, this.secondSent, this.second?.effect.name);
    clientele.acting = isOver ? [clientele.first] : clientele.customers;
    const hasCalled = callsIn(stage.events.slice(from)).some((call) => call.from === PROGRAM);
    this.isRivalIdle = !isOver && !hasCalled && stage.database !== undefined;
    if (!isOver) stage.note('other', `lets ${label} go on, since the second request waits`, CLIENT);
  }

  private sendRival(): Promise<unknown> | undefined {
    const { session, clientele, partner, second } = this;
    if (this.met?.copyOf === COPY_OF.webhook) return session.deliveries.repeatOpen();
    if (partner?.kind === 'payment') {
      const paid = session.deliveries.withhold(async () => this.stage.provider.pages.payLate());
      return paid.then(() => session.deliveries.deliverWithheld());
    }
    if (partner?.isLate) {
      clientele.acting = clientele.customers.slice(-1);
      return session.deliveries.deliverWithheld();
    }
    if (second === undefined) return undefined;
    const send = () => (clientele.begin(second) ? session.once(second, 'do') : undefined);
    /** Its steps may need what the held call is about to write. Then it cannot be sent yet, which is no fault. */
    return partner?.kind === 'next' ? clientele.reach(second.customer, second.effect).then(send) : send();
  }

  private async verdict(): Promise<ActionsVerdict> {
    const { spec, events, isFaultless, phase } = this.stage;
    const { met, fault } = this;
    if (this.stage.time?.jumpMs !== undefined) this.clientele.age();
    const { attempts, customers, isAmbiguous } = this.clientele;
    const run: ActionsRun = {
      spec,
      events,
      isFaultless,
      isRecovered: phase === 'recover',
      attempts: attempts.filter(({ began }) => began !== undefined),
      ...(await this.bookkeeper.read(customers)),
      acceptedOtherPayload: this.acceptedOtherPayload ? this.tested : undefined,
      met,
      fault,
      isAmbiguous,
    };
    return judgeActions(run);
  }

  /** After a pause a program may accept a request and then decline it, so this is no failure. */
  private unkept(): readonly string[] {
    const { stage, tested } = this;
    if (stage.time?.wait !== 'a pause' || tested.isPending !== true) return [];
    return stage.spec.effects
      .filter(
        ({ name }) => tested.effect.claims.has(name) && !callsIn(stage.events).some(({ effect }) => effect === name),
      )
      .map(
        ({ name }) =>
          `after a pause ${tested.effect.name} stayed pending, and no call for ${name} came: if its answer is a promise, remove "pending"`,
      );
  }

  private async judged(): Promise<Judged> {
    const { stage } = this;
    const events = [...stage.events];
    const { harms, consequences, warnings, untrue, notes } = this.early ?? (await this.verdict());
    await stage.tracer?.look();
    for (const order of untrue) this.session.doubtSuccess(order);
    const shown = [...withAnswersTelling(harms.some(isUntrue) ? withAnswerText(events) : events), ...notes];
    const ending = JSON.stringify([stage.life, this.met?.partner, this.clientele.attempts.map(({ heard }) => heard)]);
    const isBroken = harms.some(({ rule }) => rule === 'EFFECT-WORKS');
    const { partner, second, secondSent } = this;
    const isSent =
      partner === undefined ? secondSent !== undefined : !isRequest(partner) || second?.began !== undefined;
    const isUnsent = this.met !== undefined && !isSent;
    const unsent = isUnsent ? [`${this.met?.partner} was never sent: a step or an action before it was refused`] : [];
    return {
      harms,
      consequences,
      warnings: [...warnings, ...unsent, ...this.unkept(), ...(this.isRivalIdle ? [IDLE_RIVAL] : [])],
      ending,
      isDone: this.tested.heard.do === 'ok',
      spared: this.spared,
      shown: withStderr(stage, shown, isBroken),
    };
  }
}
