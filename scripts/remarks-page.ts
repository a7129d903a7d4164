/**
 * Renders `docs/generated/remarks.md`; `npm run generate -- pages` writes it. A remark is a line of a report beside the verdict: a warning, a gap in what was
 * tested, or a note. The page has each id with the texts that `finality explain` prints.
 */
import { REMARK_ADVICE } from '../properties/results/remarks/advice/index.ts';
import type { RemarkTable } from '../properties/results/remarks/definition.ts';
import { EFFECTS_REMARKS } from '../properties/results/remarks/effects.ts';
import { MODEL_REMARKS } from '../properties/results/remarks/models.ts';
import { SUITE_REMARKS } from '../properties/results/remarks/suites.ts';

const SECTIONS: Readonly<Record<string, RemarkTable>> = {
  Suites: SUITE_REMARKS,
  '`test effects`': EFFECTS_REMARKS,
  Models: MODEL_REMARKS,
};

const paragraphsOf = (table: RemarkTable): readonly string[] =>
  Object.entries(table).flatMap(([id, { kind, meaning }]) => {
    const { tried, why, repair } = REMARK_ADVICE[id] ?? {};
    return [`### \`${id}\` (${kind})`, meaning, `- Tried: ${tried}\n- Why it matters: ${why}\n- Repair: ${repair}`];
  });

export const remarksPage = (): string =>
  `${[
    '# The ids of warnings, gaps and notes',
    '`finality explain ID` prints the same texts. [Warnings](../reference/warnings.md) says how to accept one.',
    ...Object.entries(SECTIONS).flatMap(([title, table]) => [`## ${title}`, ...paragraphsOf(table)]),
  ].join('\n\n')}\n`;
