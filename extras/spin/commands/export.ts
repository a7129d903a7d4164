/**
 * Defines `finality export promela`, which writes a draft as a model for the model checker Spin, and `finality export itf`, which writes a trace in the
 * Informal Trace Format of Apalache and Quint.
 */

import { Command } from 'commander';
import { ALLOW_OPTION_HELP, withModelCheckerOptions } from '../../../bin/options/exploration-options.ts';
import { print } from '../../../bin/output/terminal.ts';
import { itfOf } from '../../../extras/incidents/trace-checker/itf.ts';
import { TraceReader } from '../../../extras/incidents/trace-checker/trace-reader.ts';
import { promela } from '../../../extras/spin/promela.ts';
import { utf8Of } from '../../../model/files/encoding.ts';
import { LIMITS, parsed } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import { isPropertyId, PROPERTIES } from '../../../properties/registry.ts';
import { sentenceOfObservation } from '../../../properties/sentences.ts';
import { readBytes } from '../../../runs/files.ts';
import { InputError, usageError } from '../../../runs/input-error.ts';
import { specialisedDraftFrom } from '../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';
import {
  boundsFrom,
  type ExplorationOptions,
  exploredAct,
  refuseUnknownFaults,
} from '../../../runs/inputs/exploration.ts';
import { compositeAssembly } from '../../../sims/systems/composite/model-checked/assembly.ts';
import { isStepProperty } from '../../../sims/systems/composite/model-checked/observer.ts';

interface PromelaOptions extends ExplorationOptions {
  readonly draft: string;
  readonly property: string;
}

/** Spin gets only the properties that a single step can violate, so none that needs a clock or the end of a run. */
const EXPORTABLE_PROPERTIES = PROPERTIES.filter(isStepProperty);

export function exportCommand(): Command {
  return new Command('export')
    .addCommand(promelaCommand())
    .addCommand(itfCommand())
    .addHelpText(
      'after',
      `
Exit codes: 0 written to standard output; 1 the lint refuses the document; 64 usage; 65 a file that cannot be used.

Examples:
  finality export promela --draft reference+M-17 > m17.pml
  finality export itf .finality/failures/T1-0123456789.trace.ndjson > t1.itf.json`,
    );
}

function promelaCommand(): Command {
  const command = new Command('promela')
    .description('a compiled draft, its machines as arrays, with the monitor of one property')
    .argument('[file]', 'composite document (default: the strict example, with two children)')
    .option('--draft <name>', 'reference or published, then +switch=value or +M-nn; or a file', 'reference')
    .option('--property <id>', 'what is asserted', 'T1');
  return withModelCheckerOptions(command, 'none')
    .addHelpText(
      'after',
      `
Spin finds an error exactly where \`finality verify\` finds a violation with the same options, and with -DCOUNT as many states as that has
with every reduction off. What does not fit into Spin is refused by name.

${ALLOW_OPTION_HELP}

Exit codes: 0 written to stdout; 1 the lint refuses the document; 64 usage; 65 a draft that cannot be exported.

Examples:
  finality export promela --draft reference+M-17 > m17.pml
  spin -a m17.pml && cc -DSAFETY -DNOREDUCE -w -o pan pan.c && ./pan -m1000000
  finality export promela --draft ./my-draft.ts --property RCPT --allow second-coordinator,reply-loss=writes > rcpt.pml`,
    )
    .action((file: string | undefined, options: PromelaOptions) => {
      const property = isPropertyId(options.property)
        ? EXPORTABLE_PROPERTIES.find(({ id }) => id === options.property)
        : undefined;
      if (property === undefined)
        throw usageError(
          `--property ${options.property}: use one of ${EXPORTABLE_PROPERTIES.map(({ id }) => id).join(', ')}`,
        );
      refuseUnknownFaults(options.allow);
      const asked = specialisedDraftFrom(options.draft);
      const sized = { ...(file === undefined && { children: '2' }), ...options };
      const { act, draft } = exploredAct(file ?? STRICT_EXAMPLE_PATH, asked, sized);
      /** An *assembly* is the model as the model checker searches it: the machines, the allowed faults, and the monitors. */
      print(promela(compositeAssembly(draft, act, boundsFrom(options, draft), [property]), draft.name));
    });
}

function itfCommand(): Command {
  return new Command('itf')
    .description('a trace, such as `finality verify` keeps of every violation, in the Informal Trace Format')
    .argument('<trace>', 'trace file (*.trace.ndjson)')
    .addHelpText(
      'after',
      `
One state per registry step: what the log holds, the last receipt, and what has become of each child.

Exit codes: 0 written to stdout; 65 a file that is no trace.

Example:
  finality export itf .finality/failures/T1-0123456789.trace.ndjson > t1.itf.json`,
    )
    .action((file: string) => {
      const trace: Observation[] = [];
      const reader = new TraceReader({
        header: () => parsed(null),
        observation: (observation) => {
          trace.push(observation);
          return parsed(null);
        },
      });
      const packed = readBytes(file);
      const bytes = packed.ok ? utf8Of(packed.value, LIMITS.documentBytes) : packed;
      const written = bytes.ok ? reader.write(bytes.value) : bytes;
      const read = written.ok ? reader.end() : written;
      if (!read.ok) throw new InputError(file, read.problems);
      print(
        JSON.stringify(
          itfOf(trace, `a schedule of composite-finality: ${trace.at(-1)?.composite ?? ''}`, sentenceOfObservation),
          null,
          2,
        ),
      );
    });
}
