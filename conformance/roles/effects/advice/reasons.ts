/** A reason code and its facts, as the advice that a report shows. */
import { REASONS, type Row } from './causes.ts';

type ReasonCode = keyof typeof REASONS;

type FactsIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends ` ${string}` ? never : Name) | FactsIn<Rest>
  : never;
type FactsOf<Code extends ReasonCode> = FactsIn<(typeof REASONS)[Code]['cause' | 'fix']>;

export interface Advice {
  readonly reason: { readonly code: string; readonly facts: Readonly<Record<string, string | number>> };
  readonly cause: string;
  readonly fix: string;
}

/** Of the facts, the reason keeps those that its sentences name. */
export function advise<Code extends ReasonCode>(
  code: Code,
  given: Readonly<Record<FactsOf<Code>, string | number>>,
): Advice {
  const facts: Record<string, string | number> = {};
  const fill = (text: string) =>
    text.replace(/\{(\w+)\}/g, (_, name: FactsOf<Code> & string) => {
      facts[name] = given[name];
      return String(given[name]);
    });
  return { cause: fill(REASONS[code].cause), fix: fill(REASONS[code].fix), reason: { code, facts } };
}

/** For a code that a rule has given. One without a row explains nothing. */
export const adviseByCode = (code: string, facts: Advice['reason']['facts']): Advice =>
  Object.hasOwn(REASONS, code) ? advise(code as ReasonCode, facts as never) : UNEXPLAINED;

/** Whether the other reason explains this one too: a server that repeats everything also repeats after a restart. */
export function followsFrom(reason: Advice['reason'], other: Advice['reason']): boolean {
  const row = (REASONS as Readonly<Record<string, Row | undefined>>)[reason.code];
  return row?.follows === other.code;
}

export const UNEXPLAINED = advise('unexplained', {});
