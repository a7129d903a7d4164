/**
 * Finds where a response has a value that a later request sends, so that `templates.ts` can write a `keep` for it. A place has the syntax of `keep`: `/data/id`
 * is a JSON pointer, `header:location /carts/*` a pattern in a header, and `text:id=*` a pattern in the body, where `*` stands for the value.
 */

import { SOURCE } from '../../../conformance/harness/effects-file/flow-schema.ts';
import { leavesOf } from '../../../conformance/io/values.ts';
import type { ServerResponseData } from '../drivers/client.ts';
import { valueAt } from '../drivers/customer.ts';
import { SubstringIndex } from './text-index.ts';

/** Returns patterns that find `text` in `whole`: by the segment of a path before it, or else by what stands before it back to the last digit. */
function patternsIn(whole: string, text: string, secrets: SubstringIndex): readonly string[] {
  return whole.split(text, 8).flatMap((before, index, parts) => {
    const open = secrets.within(before).reduce((now, secret) => now.split(secret).at(-1) ?? '', before);
    const [tail, after] = [open.slice(-40), parts[index + 1]?.slice(0, 1).trim()];
    const lead = (/\/[A-Za-z_-]+\/$/.exec(tail) ?? /[^\d\n<*{}]*$/.exec(tail))?.[0];
    return after === undefined ? [] : `${lead}*${after}`;
  });
}

/** The places of one response. Every value of every later request is looked up here, so the response is read only once. */
export class ValuePlacesInResponse {
  private readonly answer: ServerResponseData;
  private readonly secrets: SubstringIndex;
  private readonly leaves = new Map<string, string[]>();
  private readonly headers: readonly (readonly [name: string, lines: string])[];

  /** No pattern will have a part of the `secrets` in it. */
  constructor(answer: ServerResponseData, secrets = new SubstringIndex()) {
    this.secrets = secrets;
    this.answer = answer;
    for (const [name, value] of leavesOf(answer.json))
      this.leaves.set(String(value), [
        ...(this.leaves.get(String(value)) ?? []).slice(0, 8),
        `/${name.replaceAll('.', '/')}`,
      ]);
    this.headers = Object.entries(answer.headers ?? {})
      .filter(([name]) => !/^(content-|date$|keep-alive)/.test(name))
      .map(([name, value]) => [name, [value].flat().join('\n')]);
  }

  /** All the text that `of` looks at. */
  get searchedText(): string {
    return [this.answer.text, ...this.leaves.keys(), ...this.headers.map(([, lines]) => lines)].join('\n');
  }

  /**
   * Returns the places that give exactly this text. Unless it `isDistinctive`, it may be anywhere by chance: it is then not looked for inside the strings of
   * JSON, and without a digit in no header or text at all.
   */
  of(text: string, isDistinctive: boolean): readonly string[] {
    const { answer } = this;
    const mayBePart = isDistinctive || /\d/.test(text);
    const inHeaders = (mayBePart ? this.headers : []).flatMap(([name, lines]) =>
      patternsIn(lines, text, this.secrets).map((pattern) => `header:${name} ${pattern}`.replace(/ \*$/, '')),
    );
    const inText =
      isDistinctive || (mayBePart && answer.json === undefined) ? patternsIn(answer.text, text, this.secrets) : [];
    return [...(this.leaves.get(text) ?? []), ...inHeaders, ...inText.map((pattern) => `text:${pattern}`)].filter(
      (source) => SOURCE.test(source) && String(valueAt(source, answer)) === text,
    );
  }
}
