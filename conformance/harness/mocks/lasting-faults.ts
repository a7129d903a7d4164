/**
 * Keeps the faults and outcomes that outlast the call which has caused them. Every call for an effect passes through here on its way to the `Backend`.
 * - Three faults last for a while: a key stays in use (`key-busy`), a search is behind (`search-lags`), a task stalls (`task-stalls`).
 * - A response may leave its outcome pending. The provider decides after the program's next read, or in `passTime`.
 */
import { faultsNotExcluded, isCreating, isRead } from '../effects-file/spec.ts';
import type { CallEvent, Phase } from '../events/events.ts';
import type { Backend, BackendResult } from './backend.ts';
import type { PaymentPages, PaymentPagesRun, PendingCall } from './pages.ts';
import { isProviderFault } from './provider-faults.ts';
import type { MockCall } from './request.ts';
import type { Resource } from './resource.ts';

/** What `LastingFaults` needs of the test run. */
export interface LastingFaultsRun extends PaymentPagesRun {
  /** It is `recover` while the effects file's command of that name runs. */
  readonly phase: Phase | undefined;
  /** Says that a fault lasts for `ms` from now. The program's time limit counts only from then on. */
  disturbed(ms: number): void;
  now(): number;
}

/** A fault that lasts for `limits.outageTries` tries or `limits.outageMs`. Its time starts at the first try, so a slow program meets it too. */
class Outage {
  private readonly run: LastingFaultsRun;
  private tries = 0;
  private endsAt: number | undefined;

  constructor(run: LastingFaultsRun) {
    this.run = run;
  }

  /** Counts one try of the program, and returns whether that try meets the fault. The file's `recover` command never does. */
  countTry(): boolean {
    const { spec, phase } = this.run;
    if (phase === 'recover') return false;
    this.endsAt ??= this.run.now() + spec.limits.outageMs;
    this.tries += 1;
    const stillLasts = this.tries <= spec.limits.outageTries && this.run.now() < this.endsAt;
    if (stillLasts) this.run.disturbed(0);
    return stillLasts;
  }

  endIfTried(): void {
    if (this.tries > 0) this.endsAt = 0;
  }
}

const serviceAndKeyOf = ({ to, key }: CallEvent): string => `${to} ${key}`;

export class LastingFaults {
  private readonly run: LastingFaultsRun;
  private readonly pages: PaymentPages;
  private readonly busyKeys = new Map<string, Outage>();
  private readonly unlistedResources = new Map<Resource, Outage>();
  private readonly stalledTasks = new Map<Resource, Outage>();
  private readonly pending = new Set<PendingCall>();

  constructor(run: LastingFaultsRun, pages: PaymentPages) {
    this.run = run;
    this.pages = pages;
  }

  /** `event` is the record of this call, and names the fault to inject. */
  async handle(backend: Backend, call: MockCall, event: CallEvent): Promise<BackendResult> {
    const { fault } = event;
    const isKeyBusy = event.key !== null && this.busyKeys.get(serviceAndKeyOf(event))?.countTry() === true;
    if (isKeyBusy) return { ...backend.mock.fails('key_in_use', call), isReplay: false };

    // The backend reads the marks that these two steps put on the resources.
    const lagging = call.route.lags === true ? this.markUnlisted(event.effect) : [];
    if (isRead(call.route.verb)) this.markStalled();

    const result = await backend.handle(call, fault === 'refused' || isProviderFault(fault) ? fault : undefined);

    this.beginOutage(call, event, result.resource);
    this.keepIfUndecided(event, result);
    // The response is built by now, so this read still shows "pending", and the next one shows the outcome.
    if (isRead(call.route.verb)) this.decideAfterRead(call.effect.name);
    return lagging.some(({ isHiddenFromSearch: isUnlisted }) => isUnlisted) ? { ...result, caveat: 'stale' } : result;
  }

  /** Call this when the program has ended or responded. The outages that it has met are over, and what was pending is decided. */
  passTime(): void {
    for (const outages of [this.busyKeys, this.unlistedResources, this.stalledTasks])
      for (const outage of outages.values()) outage.endIfTried();
    for (const undecided of this.pending) this.decide(undecided);
    this.pages.letCustomersPay();
  }

  /** Marks the resources of this effect that a search does not show yet. Returns all for which the search has lagged at some time. */
  private markUnlisted(effect: string | null): readonly Resource[] {
    const lagging = [...this.unlistedResources].filter(([resource]) => resource.effect === effect);
    for (const [resource, outage] of lagging) resource.isHiddenFromSearch = outage.countTry();
    return lagging.map(([resource]) => resource);
  }

  private markStalled(): void {
    for (const [{ task }, outage] of this.stalledTasks) if (task?.isStalled) task.isStalled = outage.countTry();
  }

  private beginOutage(call: MockCall, event: CallEvent, resource: Resource | undefined): void {
    const { fault } = event;
    if (fault === 'key-busy') this.busyKeys.set(serviceAndKeyOf(event), new Outage(this.run));
    if (resource === undefined) return;
    if (fault === 'task-stalls') this.stalledTasks.set(resource, new Outage(this.run));
    // After `error-stored`, a 500 that every retry gets too, a search is the only way to learn the outcome.
    // So the search lags then too, if the file allows that fault.
    const searchLags =
      fault === 'search-lags' ||
      (fault === 'error-stored' && faultsNotExcluded(['search-lags'], this.run.spec, call.effect).length > 0);
    if (searchLags && isCreating(call.route.verb)) this.unlistedResources.set(resource, new Outage(this.run));
  }

  private keepIfUndecided(event: CallEvent, { resource, decide }: BackendResult): void {
    if (resource === undefined || decide === undefined) return;
    if (resource.substate === 'customer') this.pages.add({ event, resource, decide });
    else this.pending.add({ event, resource, decide });
  }

  private decideAfterRead(effect: string): void {
    for (const undecided of this.pending) if (undecided.resource.effect === effect) this.decide(undecided);
    if (this.run.spec.server === undefined) this.pages.payWithoutClient(effect);
  }

  /** A `late` event records that an earlier call takes effect now. */
  private decide(undecided: PendingCall): void {
    this.pending.delete(undecided);
    this.run.record({ type: 'late', call: undecided.event, changes: undecided.decide() });
  }
}
