/**
 * `npm run generate -- pages` writes the schemas, pages, pictures and tables in `docs/` that need no long run. Tests compare them with the code. The schemas
 * come first, since some tables are read from those files.
 */
import '../../package/parts.ts';
import { writeFileSync } from 'node:fs';
import { commandsPage } from '../commands-page.ts';
import { coveragePage } from '../coverage-page.ts';
import { effectsFaultsPage } from '../effects-faults-page.ts';
import { effectsFieldsPage } from '../effects-fields-page.ts';
import { explorationPage } from '../exploration-page.ts';
import { hooksChecksPage } from '../hooks-checks-page.ts';
import { machinePictures } from '../machine-pictures.ts';
import { pagesWithTables } from '../page-tables.ts';
import { planEntriesPage } from '../plan-entries-page.ts';
import { publishedSchemas } from '../published-schemas.ts';
import { remarksPage } from '../remarks-page.ts';
import { sinkMethodsPage } from '../sink-methods-page.ts';
import { switchesPage } from '../switches-page.ts';
import { traceLinesPage } from '../trace-lines-page.ts';

const docs = (name: string) => new URL(`../../docs/${name}`, import.meta.url);
for (const [name, schema] of Object.entries(publishedSchemas()))
  writeFileSync(docs(name), `${JSON.stringify(schema, null, 2)}\n`);
writeFileSync(docs('generated/commands.md'), await commandsPage());
writeFileSync(docs('generated/coverage.md'), coveragePage());
writeFileSync(docs('generated/effects-faults.md'), await effectsFaultsPage());
writeFileSync(docs('generated/effects-fields.md'), await effectsFieldsPage());
writeFileSync(docs('generated/hooks-checks.md'), await hooksChecksPage());
writeFileSync(docs('generated/plan-entries.md'), planEntriesPage());
writeFileSync(docs('generated/remarks.md'), remarksPage());
writeFileSync(docs('generated/sink-methods.md'), await sinkMethodsPage());
writeFileSync(docs('generated/trace-lines.md'), traceLinesPage());
writeFileSync(docs('generated/exploration.md'), explorationPage());
writeFileSync(docs('generated/switches.md'), switchesPage());
for (const [name, picture] of await machinePictures()) writeFileSync(docs(name), picture);
for (const [path, text] of await pagesWithTables()) writeFileSync(path, text);
