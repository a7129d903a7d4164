/** What outlasts the call that caused it: a key that is in use, a search that is behind, and what is not decided yet. */
import { allowed, isCreating, isRead } from '../effects-file/spec.ts';
import type { CallEvent, Phase } from '../events/events.ts';
import type { Backend, BackendResult } from './backend.ts';
import type { Resource } from './ledger.ts';
import type { Pages, PagesRun, Undecided } from './pages.ts';
import { isQuirk } from './quirks.ts';
import type { Call } from './request.ts';

/** What the aftermath needs of the run. */
export interface AftermathRun extends PagesRun {
  readonly phase: Phase | undefined;
  disturbed(ms: number): void;
  now(): number;
}

/** Like an outage, but it waits for the program: it begins with the first call that meets it. */
interface Spell {
  tries: number;
  until?: number;
}

export class Aftermath {
  private readonly run: AftermathRun;
  private readonly pages: Pages;
  /** By service and key, by the id of a task that stalls, or by the resource that a search does not show. */
  private readonly spells = new Map<string | Resource, Spell>();
  private readonly stalled: Resource[] = [];
  private readonly open = new Set<Undecided>();

  constructor(run: AftermathRun, pages: Pages) {
    this.run = run;
    this.pages = pages;
  }

  async handle(backend: Backend, call: Call, event: CallEvent): Promise<BackendResult> {
    const { fault, to, key, effect } = event;
    const { verb, lags } = call.route;
    if (key !== null && this.lasts(`${to} ${key}`))
      return { ...backend.mock.fails('key_in_use', call), isReplay: false };
    const unlisted =
      lags === true
        ? ([...this.spells.keys()].filter((each) => typeof each === 'object' && each.effect === effect) as Resource[])
        : [];
    for (const resource of unlisted) resource.isUnlisted = this.lasts(resource);
    if (isRead(verb)) for (const { id, task } of this.stalled) if (task?.isStalled) task.isStalled = this.lasts(id);
    const answered = await backend.handle(call, fault === 'refused' || isQuirk(fault) ? fault : undefined);
    const { resource, decide } = answered;
    if (fault === 'task-stalls' && resource !== undefined) {
      this.stalled.push(resource);
      this.spells.set(resource.id, { tries: 0 });
    }
    if (fault === 'key-busy') this.spells.set(`${to} ${key}`, { tries: 0 });
    /** After a stored error a search is the only way to learn the outcome, so there it lags too. */
    const isBehind =
      fault === 'search-lags' ||
      (fault === 'error-stored' && allowed(['search-lags'], this.run.spec, call.effect).length > 0);
    if (isBehind && isCreating(verb) && resource !== undefined) this.spells.set(resource, { tries: 0 });
    if (resource !== undefined && decide !== undefined) {
      if (resource.substate === 'customer') this.pages.add({ event, resource, decide });
      else this.open.add({ event, resource, decide });
    }
    if (isRead(verb)) this.passRead(call.effect.name);
    return unlisted.some(({ isUnlisted }) => isUnlisted) ? { ...answered, caveat: 'stale' } : answered;
  }

  /** The program has ended or answered. What it has met is over, and what was pending is decided. */
  passTime(): void {
    for (const spell of this.spells.values()) if (spell.tries > 0) spell.until = 0;
    for (const each of this.open) this.decide(each);
    this.pages.letCustomersPay();
  }

  /** The first read shows a resource undecided, and the next its outcome. */
  private passRead(effect: string): void {
    for (const each of this.open) if (each.resource.effect === effect) this.decide(each);
    if (this.run.spec.server === undefined) this.pages.payWithoutClient(effect);
  }

  private decide(open: Undecided): void {
    this.open.delete(open);
    this.run.record({ type: 'late', call: open.event, changes: open.decide() });
  }

  private lasts(place: string | Resource): boolean {
    const { spec, phase } = this.run;
    const spell = this.spells.get(place);
    if (spell === undefined || phase === 'recover') return false;
    spell.until ??= this.run.now() + spec.limits.outageMs;
    const lasts = ++spell.tries <= spec.limits.outageTries && this.run.now() < spell.until;
    if (lasts) this.run.disturbed(0);
    return lasts;
  }
}
