/** How a fault plan answers the simulator. Every choice that no cue names is 0, which injects nothing. */
import type { Choices } from '../run/choices.ts';

/** When `site` asks the question `occasion` for the `nth` time, that question and those which follow it get these answers. */
export interface Cue {
  readonly site: string;
  readonly occasion: string;
  readonly nth: number;
  readonly answers: Readonly<Record<string, number>>;
}

class CuedSite {
  readonly cues: Cue[] = [];
  private readonly timesAsked = new Map<string, number>();
  private current: { readonly occasion: string; readonly unused: Map<string, number> } | undefined;

  answer(question: string): number {
    const nth = (this.timesAsked.get(question) ?? 0) + 1;
    this.timesAsked.set(question, nth);
    const due = this.cues.find((cue) => cue.occasion === question && cue.nth === nth);
    if (due !== undefined) this.current = { occasion: question, unused: new Map(Object.entries(due.answers)) };
    else if (this.current?.occasion === question) this.current = undefined;
    const answer = this.current?.unused.get(question) ?? 0;
    this.current?.unused.delete(question);
    return answer;
  }
}

/** Of two cues for one occasion, the first counts. A cue for a site that this run does not have is never due. */
export function choicesOnCue(cues: readonly Cue[], siteNames: readonly string[]): Choices {
  const sites = new Map<number, CuedSite>();
  for (const cue of cues) {
    const index = siteNames.indexOf(cue.site);
    const site = sites.get(index) ?? new CuedSite();
    site.cues.push(cue);
    sites.set(index, site);
  }
  return { pick: (site, _count, question = '') => sites.get(site)?.answer(question) ?? 0 };
}
