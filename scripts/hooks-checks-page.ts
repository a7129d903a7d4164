/**
 * Renders `docs/generated/hooks-checks.md`: the bugs that the suite for hooks catches, and the faults that it injects in a store. `tableFromSources`
 * (page-tables.ts) makes a table of the named source. `npm run generate -- pages` writes the page.
 */
import { tableFromSources } from './page-tables.ts';

export async function hooksChecksPage(): Promise<string> {
  return `# What the suite for hooks catches

One model-written wallet has each of these bugs in turn, with its money in ten places or forms. It was written with the suite in view, so the table gives no
rate of detection. A cell names a case that fails, without the prefix \`hooks-\`, or says why the bug cannot exist there.
\`test/conformance/hooks/one-verdict/README.md\` in the repository has the options of each column.

${await tableFromSources('bugs', 'test/conformance/hooks/one-verdict/table.json')}

- **(module):** the bug shows only if the hooks are given as \`hooks:module:FILE\`. A function is enough in the other cells.
- **not tested:** the bug passes, and the report names the gap under \`Not tested\`.

## Interruptions in a store

A saved schedule has these names for what happens at [a pause point](../reference/hooks-suite.md#pause-points-and-interruptions).

${await tableFromSources('interruptions', 'conformance/hooks/interruptions/table.ts#FAULTS_IN_STORES')}
`;
}
