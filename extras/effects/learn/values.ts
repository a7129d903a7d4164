/**
 * Keeps for `templates.ts` the values of a recording that have become placeholders, such as the id "c_81f3" that became `{cart}`. It also hands out the names
 * of placeholders, and finds the earlier responses that may have given a value.
 */
import { BUILT_IN_PLACEHOLDERS } from '../../../conformance/harness/effects-file/spec.ts';
import type { ValuePlacesInResponse } from './places.ts';
import { appendUnder, SubstringIndex, WordIndex } from './text-index.ts';
import { freeName } from './words.ts';

export interface PlaceholderValue {
  readonly text: string;
  readonly placeholder: string;
  /**
   * Where the value came from, such as one field of one route's response. Values of one origin share a placeholder, so that the orders of several tests become
   * one.
   */
  readonly origin: string;
  /** True if the value names an order or a part of one, unlike a token or a product. */
  readonly namesResource: boolean;
  /** If the value is kept from a response: its name, and its place there. */
  readonly keep?: Readonly<Record<string, string>>;
}

export type Meaning = Omit<PlaceholderValue, 'text' | 'origin'>;

/**
 * Whether the text is unlikely to be in two places by chance: a mix of six or more letters and digits, a long number, or a long string that is no plain word. A
 * date never counts.
 */
export const isUnlikelyByChance = (text: string): boolean =>
  /^(?=.*\d)(?=.*[A-Za-z])[^\s]{6,}$|^\d{9,}$|^(?![a-z_-]+$)\S{20,}$/.test(text) && !/^\d{4}-\d\d-\d\d/.test(text);

/** Whether the value is replaced also where it is only a part of a text. */
const isReplacedInTexts = ({ text, origin }: PlaceholderValue): boolean =>
  text.length >= 6 && (isUnlikelyByChance(text) || /^(secret|personal) /.test(origin));

export class PlaceholderValues {
  private readonly byText = new Map<string, PlaceholderValue[]>();
  private readonly byOrigin = new Map<string, PlaceholderValue[]>();
  private readonly replacedInTexts = new SubstringIndex();
  private readonly names = new UniqueNames([...BUILT_IN_PLACEHOLDERS, 'id']);
  private readonly distinctOrigins: ReadonlySet<string>;

  /** The values of the origins in `distinctOrigins` each have a placeholder of their own. */
  constructor(distinctOrigins: readonly string[]) {
    this.distinctOrigins = new Set(distinctOrigins);
  }

  withText(text: string): readonly PlaceholderValue[] {
    return this.byText.get(text) ?? [];
  }

  countOf(origin: string): number {
    return this.byOrigin.get(origin)?.length ?? 0;
  }

  within(whole: string): readonly PlaceholderValue[] {
    return this.replacedInTexts.within(whole).flatMap((text) => this.withText(text).filter(isReplacedInTexts));
  }

  /** Returns a free name for a kept value, and reserves it. */
  takeName(wanted: string): string {
    return this.names.take(wanted);
  }

  /** Records a value. `meaning` is called only if the value needs a placeholder of its own. */
  add(text: string, origin: string, meaning: () => Meaning): PlaceholderValue {
    const same = this.withText(text).find((each) => each.origin === origin);
    if (same !== undefined) return same;
    const sameOriginValue = this.distinctOrigins.has(origin) ? undefined : this.byOrigin.get(origin)?.[0];
    const value = { ...(sameOriginValue ?? meaning()), text, origin };
    appendUnder(this.byText, text, value);
    appendUnder(this.byOrigin, origin, value);
    if (isReplacedInTexts(value)) this.replacedInTexts.add(text);
    return value;
  }
}

/** Hands out names that an effects file allows, each once: `cart`, `cart-2`, and so on. */
export class UniqueNames {
  private readonly taken: Set<string>;
  private readonly counts = new Map<string, number>();

  constructor(taken: readonly string[] = []) {
    this.taken = new Set(taken);
  }

  take(wanted: string): string {
    const base = freeName(wanted, []);
    const numbered = (count: number) => (count === 1 ? base : `${base}-${count}`);
    let count = this.counts.get(base) ?? 1;
    while (this.taken.has(numbered(count))) count++;
    this.counts.set(base, count);
    this.taken.add(numbered(count));
    return numbered(count);
  }
}

/** A value that is glued to other letters is in no index, so the latest responses are searched whole. */
const LATEST_RESPONSES = 8;

/** The responses so far, each with its request. */
export class ResponseIndex<Request extends { readonly places: ValuePlacesInResponse }> {
  private readonly all: Request[] = [];
  private readonly index = new WordIndex<Request>();

  add(request: Request): void {
    this.all.push(request);
    this.index.add(request, request.places.searchedText);
  }

  /** Yields the requests whose responses may have the text: those of the index, earliest first, and then the latest ones. */
  *mayHave(text: string): Iterable<Request> {
    yield* this.index.candidatesFor(text);
    yield* this.all.slice(-LATEST_RESPONSES);
  }
}
