/**
 * Lists the programs of this package that a system file may start as `builtin:NAME`, and the system files of the demonstration. `withBuiltin` replaces such a
 * name by a real command; `commandOfPackageProgram` finds that in the sources or in the bundle.
 */
import { commandOfPackageProgram } from '../../../../conformance/harness/process/targets/own-program.ts';
import type { OptionalLibrary } from '../../../../conformance/io/libraries/optional.ts';

interface Program {
  readonly source: string;
  /** The harness adds these flags to the program's command. */
  readonly flags?: string;
  readonly needs?: readonly OptionalLibrary[];
}

export const PROGRAMS: ReadonlyMap<string, Program> = new Map<string, Program>([
  ['coordinator', { source: 'examples/coordinator/main.ts', flags: '--under-test' }],
  ['log-server', { source: 'examples/coordinator/log-server.ts', flags: '--under-test' }],
  ['demo-bank', { source: 'examples/demo/bank.mts', needs: ['@modelcontextprotocol/server'] }],
  ['demo-hotel', { source: 'examples/demo/hotel.mts' }],
  ['demo-probe', { source: 'examples/demo/probe.mts' }],
]);

/** Maps the name of a target to its system file. target.ts adds the bug for `+releasesByTimer`. */
export const DEMONSTRATIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({ reference: 'node', postgres: 'postgres', etcd: 'etcd' }).flatMap(([name, file]) => [
    [`builtin:${name}`, `examples/demo/${file}.system.json`],
    [`builtin:${name}+releasesByTimer`, `examples/demo/${file}.system.json`],
  ]),
);

const BUILTIN = /^builtin:(\S*)/;
const commands = new Map<string, string>();

export const builtinIn = (command: string): string | undefined => BUILTIN.exec(command)?.[1];

export const withBuiltin = (command: string): string =>
  command.replace(BUILTIN, (_, name: string) => {
    const made = commands.get(name) ?? commandOfPackageProgram(PROGRAMS.get(name)?.source ?? '', name, []);
    commands.set(name, made);
    return [made, PROGRAMS.get(name)?.flags ?? []].flat().join(' ');
  });
