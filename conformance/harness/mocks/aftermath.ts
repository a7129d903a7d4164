/** What outlasts the call that caused it: a key that is in use, a search that is behind, and what is not decided yet. */
import { allowed, isFirst, isRead } from '../effects-file/spec.ts';
import type { CallEvent, Phase } from '../events/events.ts';
import type { Answered, Backend } from './backend.ts';
import type { Thing } from './ledger.ts';
import type { Pages, PagesRun, Undecided } from './pages.ts';
import { isQuirk } from './quirks.ts';
import type { Call } from './request.ts';

/** What the aftermath needs of the run. */
export interface Course extends PagesRun {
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
  private readonly run: Course;
  private readonly pages: Pages;
  /** By service and key, by the id of a task that stalls, or by the thing that a search does not show. */
  private readonly spells = new Map<string | Thing, Spell>();
  private readonly stalled: Thing[] = [];
  private readonly open = new Set<Undecided>();

  constructor(run: Course, pages: Pages) {
    this.run = run;
    this.pages = pages;
  }

  async carryOut(backend: Backend, call: Call, event: CallEvent): Promise<Answered> {
    const { fault, to, key, effect } = event;
    const { verb, lags } = call.route;
    if (key !== null && this.lasts(`${to} ${key}`))
      return { ...backend.mock.fails('key_in_use', call), isReplay: false };
    const unlisted =
      lags === true
        ? ([...this.spells.keys()].filter((each) => typeof each === 'object' && each.effect === effect) as Thing[])
        : [];
    for (const thing of unlisted) thing.isUnlisted = this.lasts(thing);
    if (isRead(verb)) for (const { id, task } of this.stalled) if (task?.isStalled) task.isStalled = this.lasts(id);
    const answered = await backend.carryOut(call, fault === 'refused' || isQuirk(fault) ? fault : undefined);
    const { thing, decide } = answered;
    if (fault === 'task-stalls' && thing !== undefined) {
      this.stalled.push(thing);
      this.spells.set(thing.id, { tries: 0 });
    }
    if (fault === 'key-busy') this.spells.set(`${to} ${key}`, { tries: 0 });
    /** After a stored error a search is the only way to learn the outcome, so there it lags too. */
    const isBehind =
      fault === 'search-lags' ||
      (fault === 'error-stored' && allowed(['search-lags'], this.run.spec, call.effect).length > 0);
    if (isBehind && isFirst(verb) && thing !== undefined) this.spells.set(thing, { tries: 0 });
    if (thing !== undefined && decide !== undefined) {
      if (thing.detail === 'customer') this.pages.add({ event, thing, decide });
      else this.open.add({ event, thing, decide });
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

  /** The first read shows a thing undecided, and the next its outcome. */
  private passRead(effect: string): void {
    for (const each of this.open) if (each.thing.effect === effect) this.decide(each);
    if (this.run.spec.server === undefined) this.pages.payFor(effect);
  }

  private decide(open: Undecided): void {
    this.open.delete(open);
    this.run.record({ type: 'late', call: open.event, changes: open.decide() });
  }

  private lasts(place: string | Thing): boolean {
    const { spec, phase } = this.run;
    const spell = this.spells.get(place);
    if (spell === undefined || phase === 'recover') return false;
    spell.until ??= this.run.now() + spec.limits.outageMs;
    const lasts = ++spell.tries <= spec.limits.outageTries && this.run.now() < spell.until;
    if (lasts) this.run.disturbed(0);
    return lasts;
  }
}
