/**
 * One action of an application: a customer takes the steps and the actions that it needs, and then the action, where the
 * faults strike. A second request is a fault like any other, so the search, shrinking and replay need nothing new for it.
 */
import { preciseTime } from '../../../process/clock.ts';
import { CLIENT_FAULTS } from '../../../search/faults.ts';
import { actionsBefore } from '../file/flows.ts';
import { type Action, isFirst } from '../file/spec.ts';
import type { Call, Request } from '../provider/request.ts';
import { isUntrue } from '../rules/index.ts';
import { isOpen } from '../verdict/claims.ts';
import { CLIENT, callsIn, changesIn } from '../verdict/events.ts';
import { type ActionsVerdict, judgeActions } from '../verdict/judge-actions.ts';
import type { ActionsRun, Attempt, Met } from '../verdict/runs.ts';
import { withAnswersTelling, withAnswerText } from '../verdict/story.ts';
import { Bookkeeper, orderOf } from './books.ts';
import type { ClientOf } from './client.ts';
import { CLIENT_ACTS, faultsAt, type ServiceFault, type Step, together } from './client-faults.ts';
import { Customer } from './customer.ts';
import { halted, withStderr } from './endings.ts';
import { type Meeting, mayRepeat, type Partner, partnersOf, pointOf } from './partners.ts';
import type { Judged, Play } from './play.ts';
import { take, Unprepared } from './queries.ts';
import { type Order, Session } from './session.ts';
import type { Stage } from './stage.ts';

type Tried = Order & Attempt & { readonly customer: Customer };

const POLL_MS = 10;
const COPY_OF: Partial<Record<Partner['kind'], string>> = { copy: 'the request', webhook: 'the webhook' };

export class ActionRun implements Play {
  private readonly stage: Stage;
  private readonly session: Session;
  private readonly bookkeeper: Bookkeeper;
  private readonly staff: Customer;
  private readonly first: Customer;
  private readonly tested: Tried;
  private readonly partners: readonly Partner[];
  private readonly customers: Customer[] = [];
  private readonly attempts: Tried[] = [];
  private readonly subjects = new WeakMap<Request, string>();
  /** The calls that have been offered to a rival. */
  private readonly offered = new Set<string>();
  /** Those whose requests may be making calls at the moment. */
  private acting: readonly Customer[] = [];
  /** The request of the schedule's partner, if it could be prepared. */
  private second: Tried | undefined;
  private secondSent: Promise<unknown> | undefined;
  private met: Met | undefined;
  private fault: ServiceFault | null = null;
  private sparedFrom: number | undefined;
  private isAmbiguous = false;
  private acceptedOtherPayload = false;

  constructor(stage: Stage, clientOf: ClientOf, action: Action) {
    this.stage = stage;
    this.session = new Session(stage, clientOf);
    this.bookkeeper = new Bookkeeper(stage, this.session);
    this.staff = new Customer(stage.order);
    this.first = new Customer(`${stage.order}a`, this.staff);
    this.tested = this.attempt(this.first, action);
    this.partners = partnersOf(action, stage.spec);
  }

  subjectOf({ request, route }: Call): string | undefined {
    const { raw } = request;
    const text = `${raw.url} ${JSON.stringify(raw.headers)} ${request.text}`;
    const [one, other] = this.customers;
    /** A refund names its payment, whose owner is known. */
    const words = text.split(/[^\w-]+/);
    const owners = this.stage.events
      .flatMap(changesIn)
      .flatMap(({ id, subject }) => (words.includes(id) ? subject : []));
    const named = this.customers.filter(
      (each) => owners.includes(each.name) || each.isNamedIn(text, each === one ? other : one),
    );
    const candidates = named.length === 1 ? named : this.acting;
    const subject = this.subjects.get(request) ?? (candidates[0] ?? this.first).name;
    if (!this.subjects.has(request) && isFirst(route.verb)) this.isAmbiguous ||= new Set(candidates).size > 1;
    this.subjects.set(request, subject);
    return subject;
  }

  meet(call: string, label: string): Promise<void> | undefined {
    if (this.met !== undefined || this.fault !== null || this.tested.began === undefined) return undefined;
    if (this.stage.beside !== undefined && this.second === undefined) return undefined;
    /** A retry meets the same rivals as its first try. */
    if (this.stage.injector.struck.length > 0 && this.offered.has(call)) return undefined;
    this.offered.add(call);
    return this.due(call, 'rival', label) ? this.rival(label) : undefined;
  }

  async played(): Promise<Judged> {
    const { stage, session } = this;
    try {
      await session.up();
      const scope = (await this.prepared()) ? { name: `${this.tested.effect.name}/` } : null;
      if (scope !== null) await stage.under(scope, () => this.underFaults());
      await stage.under(scope, () => this.afterAnswers());
      await stage.settle();
      await this.awaitRepair();
      await stage.recover();
      return await this.judged();
    } catch (error) {
      return halted(stage, error, stage.events);
    }
  }

  private attempt(customer: Customer, action: Action): Tried {
    const isAgain = this.attempts.some((each) => each.customer === customer && each.effect === action);
    const keyName = isAgain ? `${action.name}-again` : action.name;
    const attempt: Tried = { effect: action, name: customer.name, customer, keyName, isAgain, ids: [], heard: {} };
    this.attempts.push(attempt);
    return attempt;
  }

  /** Brings both requests to the point where they can be sent. False if the tested one cannot be. */
  private async prepared(): Promise<boolean> {
    const { stage, first, tested } = this;
    const isNamed = (each: Partner) =>
      each.name === stage.beside ||
      stage.schedule.some(({ at }) => at.replace(/#\d+$/, '').endsWith(pointOf('', each)));
    const partner = this.partners.find((each) => each.kind !== 'webhook' && isNamed(each));
    const other = partner?.kind === 'other customer' ? new Customer(`${stage.order}b`, this.staff) : undefined;
    await this.takeSteps(this.staff);
    await this.takeSteps(first);
    /** What the first customer has taken may be sold out for the second. */
    const isAdmitted =
      other !== undefined &&
      (await this.takeSteps(other).then(
        () => true,
        (error) => this.turnedAway(error),
      ));
    await this.session.deliveries.flush();
    await this.bookkeeper.open(this.customers);
    if (!(await this.reach(first, tested.effect))) return false;
    if (partner?.kind === 'copy') this.second = tested;
    else if (
      partner !== undefined &&
      (other === undefined || isAdmitted) &&
      (await this.reach(other ?? first, partner.action))
    )
      this.second = this.attempt(other ?? first, partner.action);
    return true;
  }

  private turnedAway(error: unknown): false {
    if (!(error instanceof Unprepared)) throw error;
    this.customers.pop();
    return false;
  }

  /** Those for the start, or those that come just before an action. */
  private async takeSteps(customer: Customer, action?: Action): Promise<void> {
    const isStaff = customer === this.staff;
    if (!isStaff && action === undefined) this.customers.push(customer);
    this.acting = [customer];
    for (const step of this.stage.spec.given)
      if ((step.once === true) === isStaff && step.before === action?.name)
        await take(this.session, { ...orderOf(customer, step), keyName: step.name });
  }

  /** Takes the actions and the steps that must come before this action. */
  private async reach(customer: Customer, action: Action): Promise<boolean> {
    for (const before of actionsBefore(action, this.stage.spec)) {
      if (this.attempts.some((each) => each.customer === customer && each.effect === before)) continue;
      await this.takeSteps(customer, before);
      if ((await this.carryOut(this.attempt(customer, before))) !== 'ok') return false;
    }
    await this.takeSteps(customer, action);
    return true;
  }

  private begin(attempt: Tried): boolean {
    if (!this.session.canSend(attempt)) {
      const path = attempt.effect.place ?? [];
      const [name] = this.session.lacksIn(attempt.effect.routes, attempt);
      this.stage.lookups.miss(path, `no step or action before ${attempt.effect.name} has kept {${name}}`, true);
      return false;
    }
    this.stage.lookups.find(attempt.effect.place ?? []);
    attempt.began ??= preciseTime();
    this.acting = [attempt.customer];
    return true;
  }

  private async carryOut(attempt: Tried): Promise<string | undefined> {
    if (!this.begin(attempt)) return undefined;
    await this.session.clarify(attempt, 'do');
    if (attempt.effect.retry !== undefined && isOpen(attempt) && attempt.isPending !== true)
      await this.retryUnlessBooked(attempt);
    attempt.ended = preciseTime();
    return attempt.heard.do;
  }

  /** The client waits, and then believes the books, as a person at a back office does. */
  private async retryUnlessBooked(attempt: Tried): Promise<void> {
    const { stage, session } = this;
    const isBooked = await stage.under(null, async () => {
      await session.up();
      await stage.quiet();
      return this.bookkeeper.show(attempt.effect, attempt.customer);
    });
    stage.note('other', `${isBooked ? 'finds' : 'does not find'} ${attempt.effect.name} in the books`, CLIENT);
    if (isBooked) attempt.heard.do = 'ok';
    else delete attempt.heard.do;
    await session.clarify(attempt, 'do');
  }

  /** Offers a point to each partner that can meet the action in this way. A run has at most one meeting. */
  private due(place: string, fault: Meeting, label = ''): boolean {
    if (this.met !== undefined) return false;
    const partner = this.partners
      .filter(({ faults, kind }) => faults.includes(fault) && (kind !== 'webhook' || this.session.deliveries.isOpen))
      .find((each) => this.stage.faultAt(pointOf(place, each), [fault]) !== undefined);
    if (partner === undefined) return false;
    this.met = {
      fault,
      request: this.tested.effect.name,
      partner: partner.name,
      makes: [...partner.action.claims].flatMap(([effect, state]) => (state === 'stands' ? [effect] : [])),
      copyOf: COPY_OF[partner.kind],
      label,
    };
    const how = { followed: 'after it', together: 'at the same moment', rival: `while it holds ${label}` }[fault];
    this.stage.note('other', `injects ${fault}: it sends ${partner.name} ${how}`, CLIENT);
    return true;
  }

  private async underFaults(): Promise<void> {
    const { stage, session, tested, second } = this;
    if (!this.begin(tested)) return;
    const step: Step = {
      stage,
      session,
      order: tested,
      verb: 'do',
      first: 'do',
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
    } else if (this.due('request', 'together') && second !== undefined && this.begin(second)) {
      this.acting = [this.first, second.customer];
      await together(step, [
        [tested, 'do'],
        [second, 'do'],
      ]);
    } else await session.once(tested, 'do');
    await this.secondSent;
    await this.carryOut(tested);
    /** A rival may also have met the handler of a webhook. */
    await this.secondSent;
    if (second?.began !== undefined) await this.carryOut(second);
    else if (this.due('answer', 'followed') && second !== undefined) await this.carryOut(second);
  }

  /** What a worker, or the server itself, does after the last answer gets faults and rivals too. */
  private async afterAnswers(): Promise<void> {
    const { stage, session, second } = this;
    const [points, events] = [stage.injector.points.length, stage.events.length];
    do {
      if (second?.began !== undefined && second.ended === undefined) await this.carryOut(second);
      this.acting = this.customers;
      await session.deliveries.drain();
      await (stage.isHurried ? session.up() : session.calm());
      await this.secondSent;
    } while (second?.began !== undefined && second.ended === undefined);
    const isWorking = callsIn(stage.events.slice(events)).some(({ changes }) => changes.length > 0);
    if (!isWorking && stage.spec.worker === undefined) this.sparedFrom = points;
  }

  /** A job that a fault has hit may be taken up again only after a pause, and a worker may be slow to start. */
  private async awaitRepair(): Promise<void> {
    const { stage, session } = this;
    const { repairMs } = stage.spec.limits;
    const isHit = callsIn(stage.events).some(({ phase, fault }) => phase === 'background' && fault !== null);
    if (!isHit && !stage.isHurried && stage.spec.worker === undefined) return;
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
    const { stage, session, second } = this;
    const isWebhook = this.met?.copyOf === COPY_OF.webhook;
    const sent = isWebhook
      ? session.deliveries.repeatOpen()
      : second && this.begin(second) && session.once(second, 'do');
    if (!sent) return;
    let isOver = false;
    this.secondSent = sent
      .catch(() => {})
      .finally(() => {
        isOver = true;
      });
    /** A call that it has made before is no progress: it may be polling for a lock. */
    const from = stage.events.length;
    for (let [seen, since] = [0, preciseTime()]; preciseTime() - since < stage.spec.limits.rivalMs; ) {
      await Promise.race([this.secondSent, stage.pause(POLL_MS)]);
      if (isOver || stage.signal.aborted || (await stage.deployment.isBlocked())) break;
      const calls = new Set(callsIn(stage.events.slice(from)).map(({ label }) => label)).size;
      if (calls > seen) [seen, since] = [calls, preciseTime()];
    }
    this.acting = isOver ? [this.first] : [this.first, second?.customer ?? this.first];
    if (!isOver) stage.note('other', `lets ${label} go on, since the second request waits`, CLIENT);
  }

  private async verdict(): Promise<ActionsVerdict> {
    const { spec, events, isFaultless, phase } = this.stage;
    const { met, fault, isAmbiguous } = this;
    const run: ActionsRun = {
      spec,
      events,
      isFaultless,
      isRecovered: phase === 'recover',
      attempts: this.attempts.filter(({ began }) => began !== undefined),
      ...(await this.bookkeeper.read(this.customers)),
      acceptedOtherPayload: this.acceptedOtherPayload ? this.tested : undefined,
      met,
      fault,
      isAmbiguous,
    };
    return judgeActions(run);
  }

  private async judged(): Promise<Judged> {
    const { stage } = this;
    const events = [...stage.events];
    const { harms, consequences, warnings, untrue, notes } = await this.verdict();
    for (const order of untrue) this.session.doubtSuccess(order);
    const shown = [...withAnswersTelling(harms.some(isUntrue) ? withAnswerText(events) : events), ...notes];
    const ending = JSON.stringify([stage.life, this.met?.partner, this.attempts.map(({ heard }) => heard)]);
    const isBroken = harms.some(({ rule }) => rule === 'EFFECT-WORKS');
    const isUnsent = this.met !== undefined && this.secondSent === undefined && this.second?.began === undefined;
    const unsent = isUnsent ? [`${this.met?.partner} was never sent: a step or an action before it was refused`] : [];
    return {
      harms,
      consequences,
      warnings: [...warnings, ...unsent],
      ending,
      isDone: this.tested.heard.do === 'ok',
      sparedFrom: this.sparedFrom,
      shown: withStderr(stage, shown, isBroken),
    };
  }
}
