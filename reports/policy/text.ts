/**
 * Prints the decision of `finality gate`, as JSON or as a table of reasons with the objections first. A reason with `repeatedCheck` only shows
 * a bug again, so the table names it in one line at the end.
 */
import { sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { type Cell, table } from '../table.ts';
import type { Decision, GateReason } from './reason.ts';

const ORDER: readonly GateReason['answer'][] = ['no', 'missing', 'yes'];
/** The most rows of the table, and below it the most names of repeated checks. */
const SHOWN = 60;
const NAMED = 12;

/** Whether the longer reason says all that the shorter one says, and adds a sentence. */
const continues = (longer: GateReason, shorter: GateReason): boolean =>
  longer.answer === shorter.answer && longer.about === shorter.about && longer.why.startsWith(`${shorter.why}. `);

export function decisionText({ answer, reasons }: Decision, colours: TextColours): string {
  const colourByVerdict = { yes: colours.green, no: colours.red, missing: colours.yellow } as const;
  const withOwnRow = reasons.filter(
    (reason) => reason.repeatedCheck === undefined && !reasons.some((other) => continues(other, reason)),
  );
  const sorted = ORDER.flatMap((each) => withOwnRow.filter((reason) => reason.answer === each));
  const repeated = [...new Set(reasons.flatMap(({ repeatedCheck }) => repeatedCheck ?? []))];
  const rows = sorted
    .slice(0, SHOWN)
    .map((each): readonly Cell[] => [{ text: each.answer, brush: colourByVerdict[each.answer] }, each.about, each.why]);
  const columns = [{ title: 'answer' }, { title: 'about' }, { title: 'why' }];
  return [
    ...table(columns, rows, colours),
    ...(sorted.length > SHOWN ? [`and ${sorted.length - SHOWN} more; --json has all of them`] : []),
    ...(repeated.length === 0 ? [] : [repeatedText(repeated)]),
    '',
    colours.bold(colourByVerdict[answer](SENTENCES[answer])),
  ].join('\n');
}

function repeatedText(checks: readonly string[]): string {
  const more = checks.length > NAMED ? ` and ${checks.length - NAMED} more; --json has all of them` : '';
  return sanitizedLine(`For the same causes these fail too: ${checks.slice(0, NAMED).join(', ')}${more}`);
}

const SENTENCES: Readonly<Record<Decision['answer'], string>> = {
  yes: 'yes: everything that the policy asks for was seen, and holds',
  no: 'no: the rows that begin with "no" say why. "finality report" shows a failure with its steps',
  missing: 'no: evidence is missing. The table says of each run why it does not count, and what to do',
};

/** Ends with a line break. */
export function decisionJson({ answer, reasons }: Decision): string {
  const ordered = reasons.map(({ about, run, answer: each, why }) => ({
    about,
    run,
    answer: each,
    why: sanitizedLine(why),
  }));
  return `${JSON.stringify({ format: 'composite-finality/decision', version: 1, answer, reasons: ordered }, null, 2)}\n`;
}
