/** `finality doctor [ROLE] TARGET`: the handshake and one simple run, and what to change if they do not work. */
import { Command } from 'commander';
import { examine } from '../../conformance/runner/doctor.ts';
import { targetNamed } from '../../conformance/runner/named-target.ts';
import { checkupText, standingAfter } from '../../reports/index.ts';
import { EXIT } from '../../runs/exit-code.ts';
import { InputError } from '../../runs/input-error.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import { Scratch } from '../../runs/scratch.ts';
import { concealing } from '../../runs/secrets.ts';
import { VERSION } from '../../runs/version.ts';
import { ROLE_NAMES, roleIn } from '../options/role.ts';
import { onInterrupt } from '../output/interrupt.ts';
import { paint, print } from '../output/terminal.ts';

interface DoctorOptions {
  readonly patience: string;
  readonly probe?: string;
  readonly order?: string;
  readonly header?: readonly string[];
  readonly json?: boolean;
}

const CODES = { well: EXIT.held, fails: EXIT.violated, unusable: EXIT.targetUnusable } as const;

export function doctorCommand(): Command {
  return new Command('doctor')
    .usage('[options] [role] <target>')
    .argument('[role]', `what the target is: ${ROLE_NAMES} (default: sink)`)
    .argument('[target]', 'stdio:"COMMAND", module:FILE, or builtin:reference')
    .option(
      '--patience <ms>',
      'how long to wait for an answer, in real time; ten times its callTimeoutMs if that is longer',
      '5000',
    )
    .option('--probe <command>', 'a program that looks at the real system behind the target, if that does not show it')
    .option('--order <text>', 'what an A2A agent is told to do: work with an effect, which takes some seconds')
    .option('--header <lines...>', "for every request to an A2A agent, such as 'Authorization: Bearer …'")
    .option('--json', 'print the steps as JSON')
    .addHelpText(
      'after',
      `
It starts the target, greets it, and takes it through one payment without faults. Run it before \`finality test\`.

Exit codes: 0 every step works; 1 the target can be tested, and will not pass; 3 it cannot be tested yet; 64 usage; 70 our own fault; 130 interrupted.

Examples:
  finality init python                            # writes sink.py, to start from
  finality doctor sink stdio:"python3 sink.py"
  finality doctor sink builtin:reference
  finality doctor log sqlite:decisions.db         # names each setting that is wrong for a decision log
  finality doctor agent builtin:reference         # its own orders; another agent needs --order TEXT`,
    )
    .action(async (first: string | undefined, second: string | undefined, options: DoctorOptions) => {
      const { role, rest } = roleIn([first, second], ['target']);
      const [name = ''] = rest;
      const patienceMs = integerFrom('--patience', options.patience, 100, 600_000);
      const conceal = concealing(name, process.env);
      const target = await targetNamed(role, name, {
        ...(options.order === undefined ? {} : { order: options.order }),
        ...(options.header === undefined ? {} : { headers: options.header }),
      });
      if (!target.ok) throw new InputError(conceal(name), target.problems, EXIT.usage);
      const scratch = new Scratch();
      const end = new AbortController();
      const release = onInterrupt(() => end.abort('it was interrupted'));
      try {
        const probe = options.probe === undefined ? {} : { probe: options.probe };
        const lives = {
          target: target.value,
          dataDir: scratch.folder(),
          patienceMs,
          version: VERSION,
          signal: end.signal,
          ...probe,
        };
        const result = conceal(await examine(role.checkup(lives), lives));
        print(options.json === true ? `${JSON.stringify(result, null, 2)}\n` : checkupText(result, paint()));
        process.exitCode = end.signal.aborted ? EXIT.interrupted : CODES[standingAfter(result)];
      } finally {
        release();
        await target.value.end?.();
        scratch.end();
      }
    });
}
