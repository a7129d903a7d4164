/**
 * Defines `finality doctor [ROLE] TARGET`, which tries the handshake and one simple run, and says what to change if they fail. `runs/library/doctor.ts` does
 * the work, and gets `control`: an abort signal for Ctrl-C, and the callbacks of the progress line. The role `party` is a program that implements one role
 * of a user's own model.
 */
import { Command } from 'commander';
import { usageError } from '../../runs/input-error.ts';
import type { Count } from '../../runs/inputs/documents.ts';
import { DOCTOR_CALL_TIMEOUT, type DoctorOptions, doctor } from '../../runs/library/doctor.ts';
import { type RoleName, roleNamesText } from '../../runs/library/target.ts';
import { splitOffRole } from '../options/role.ts';
import { withProgressAndInterrupt } from '../output/attended.ts';
import { print, terminalColours } from '../output/terminal.ts';

interface Options extends DoctorOptions {
  readonly callTimeout: Count;
  readonly header?: readonly string[];
  readonly json?: boolean;
}

export function doctorCommand(): Command {
  return new Command('doctor')
    .usage('[options] [role] <target>')
    .argument('[role]', `what the target is: ${roleNamesText()}, party (default: sink)`)
    .argument('[target]', 'stdio:"COMMAND", module:FILE, or builtin:reference')
    .option(
      '--call-timeout <ms>',
      'how long to wait for an answer, in real time; ten times its callTimeoutMs if that is longer',
      DOCTOR_CALL_TIMEOUT,
    )
    .option('--probe <command>', 'a program that looks at the real system behind the target, if that does not show it')
    .option('--order <text>', 'what an A2A agent is told to do: work with an effect, which takes some seconds')
    .option('--header <lines...>', "for every request to an A2A agent, such as 'Authorization: Bearer …'")
    .option('--system <file>', 'for a party: the system that is its model')
    .option('--as <role>', 'for a party: its role in that system')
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
  finality doctor party stdio:"python3 examples/parties/bank.py" --system examples/parties/payment.ts --as bank
  finality doctor agent builtin:reference         # its own orders; another agent needs --order TEXT`,
    )
    .action(async (first: string | undefined, second: string | undefined, options: Options) => {
      if (first === 'party' && second === undefined) throw usageError("missing required argument 'target'");
      const { role, rest } =
        first === 'party' ? { role: { name: first }, rest: [second] } : splitOffRole([first, second], ['target']);
      const asked = { ...options, headers: options.header ?? [], paint: terminalColours() };
      const { result, text, exitCode } = await withProgressAndInterrupt((control) =>
        doctor(role.name as RoleName, rest[0] ?? '', { ...asked, ...control }),
      );
      process.exitCode = exitCode;
      print(options.json === true ? JSON.stringify(result, null, 2) : text);
    });
}
