/**
 * Defines `finality lint FILE`, which checks the document of a composite or a workflow against static rules. The document's kind of model supplies the rules,
 * and `storeAndPrintLint` prints the report and returns the exit code.
 */

import { Command } from 'commander';
import { COMPOSITE_LINT } from '../../runs/kinds/composite.ts';
import { modelKindOf } from '../../runs/kinds/index.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { withReportOptions } from '../options/shared-options.ts';
import { type LintOptions, storeAndPrintLint } from '../output/conclude-lint.ts';

export function lintCommand(): Command {
  const command = new Command('lint')
    .argument('<file>', 'composite document, or a workflow (*.workflow.json)')
    .option('--draft <name>', 'readings to hold it to: reference or published, then +switch=value', 'reference');
  return withReportOptions(command)
    .addHelpText(
      'after',
      `
Exit codes: 0 no MUST finding (warnings may be printed); 1 a MUST finding; 65 unreadable.

Examples:
  finality lint examples/invoice-strict.composite.json
  finality lint examples/invoice-mail.composite.json    # required mail that cannot prepare, claimed strict: refused
  finality lint act.json --draft published           # under the readings that are printed in the draft
  finality lint examples/workflows/procurement.workflow.json    # what a reviewer would ask about a saga`,
    )
    .action((file: string, options: LintOptions & { readonly draft: string }) => {
      refuseOverwriting(file, options);
      const { findings, draft } = (modelKindOf(file).lint ?? COMPOSITE_LINT).check(file, options.draft);
      process.exitCode = storeAndPrintLint({ file, findings }, draft, options);
    });
}
