/** `finality sidecar HOOKS`: runs a sink around a vendor's hooks until it is told to stop. */
import { Command, InvalidArgumentError, Option } from 'commander';
import { EXIT } from '../../../runs/exit.ts';
import { usageError } from '../../../runs/input-error.ts';
import type { Report } from '../library/sidecar/server.ts';
import { type SidecarOptions, startSidecar } from '../library/sidecar/sidecar.ts';

const between = (least: number, most: number) => (text: string) => {
  if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw new InvalidArgumentError(`Give a whole number from ${least} to ${most}.`);
};

const HELP = `
Exit codes: 0 stopped by SIGTERM or SIGINT; 3 it cannot start, or its journal has failed; 64 usage; 65 a bad file.

Examples:
  finality sidecar ./hooks --sink-id bank --log https://log.example.org --keys keys.json --callers callers.json --journal sqlite:/var/lib/bank/journal.sqlite
  finality sidecar ./hooks --sink-id bank --port {port} --under-test system    # in a file of \`test system\`

docs/extras/production/sidecar.md says what it guarantees, and what stays your duty.`;

export function sidecarCommand(): Command {
  const journal = new Option(
    '--journal <url>',
    'sqlite:FILE or postgres://… (default: sink-journal.sqlite in FINALITY_DATA_DIR)',
  );
  const log = new Option('--log <url>', 'the decision log: http(s)://…, postgres://… or etcd://…');
  const underTest = new Option('--under-test <role>', 'obey the harness: its keys, log and clock; never in production');
  return new Command('sidecar')
    .argument('<hooks>', 'a command, stdio:COMMAND, http(s)://…, module:FILE or an effects file')
    .requiredOption('--sink-id <id>', 'the name of this sink, which its handles must bear')
    .addOption(journal.env('FINALITY_SIDECAR_JOURNAL'))
    .option('--restored', 'the journal comes from a backup, and may lack its latest records')
    .addOption(log.env('FINALITY_SIDECAR_LOG'))
    .option(
      '--accept-setting <name>',
      'promise although this setting of the log or the journal can lose a write; repeat it for several',
      (name: string, earlier: readonly string[] = []) => [...earlier, name],
    )
    .option('--keys <file>', 'the public keys of the issuer of handles, as a JWK set')
    .option('--callers <file>', 'the tokens of the coordinator and of your service')
    .option('--host <address>', 'the address to listen on', '127.0.0.1')
    .option('--port <number>', 'the port to listen on; 0 takes a free one', between(0, 65_535), 8470)
    .option('--tls-cert <file>', 'serve HTTPS with this certificate (PEM)')
    .option('--tls-key <file>', 'the private key of that certificate (PEM)')
    .option('--allow-plain-http', 'listen beyond loopback without TLS, as behind a proxy that ends TLS')
    .option(
      '--retry <ms>',
      'the pause between two attempts for one child, at a hook or the log',
      between(1, 3_600_000),
      1_000,
    )
    .option(
      '--call-timeout <ms>',
      'after this silence, a hook counts as unknown, and the log as unreachable',
      between(1, 600_000),
      10_000,
    )
    .option(
      '--grace <ms>',
      'reserve is asked to hold until the promise is due, and this much longer',
      between(1, 2 ** 40),
      3_600_000,
    )
    .option(
      '--alert-after <ms>',
      'raise an alert if a post or release is unconfirmed for this long',
      between(1, 2 ** 31 - 1),
      60_000,
    )
    .option('--quiet', 'do not log every answer')
    .addOption(underTest.choices(['sink', 'system']))
    .addHelpText('after', HELP)
    .action(async (hooks: string, options: SidecarOptions & { readonly quiet?: true }, command: Command) => {
      if (options.underTest !== undefined && command.getOptionValueSource('journal') === 'env')
        throw usageError(
          'FINALITY_SIDECAR_JOURNAL may name the journal of production, so a sidecar under test does not use it',
          'Unset the variable, or give --journal.',
        );
      /** The sidecar logs through this function, one JSON line each time. `written` is called once the line has been written. */
      const report: Report = (level, message, facts, written) => {
        if (options.quiet && message === 'answered') return;
        process.stderr.write(
          `${JSON.stringify({ time: new Date().toISOString(), level, message, ...facts })}\n`,
          written,
        );
      };
      const signalled = new Promise((resolve) => process.on('SIGTERM', resolve).on('SIGINT', resolve));
      const sidecar = await startSidecar(hooks, options, report);
      const hasFailed = sidecar.failed.then(() => {
        process.exitCode = EXIT.targetUnusable;
      });
      report('info', 'stopping', { signal: await Promise.race([signalled, hasFailed]) });
      await sidecar.close();
      report('info', 'stopped');
    });
}
