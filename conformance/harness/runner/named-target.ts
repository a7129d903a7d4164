/**
 * Turns the name of a target on the command line into the target that the runner tests: `stdio:COMMAND`, `http://…`, `module:FILE` or `builtin:NAME`. A role
 * may know further forms, as the role `hooks` does. `parsed(value)` is a success, and `refused(pointer, reason, remedy)` is an error for the user. `commands`
 * has `--start-cmd` and `--kill-cmd`.
 */
import { resolve } from 'node:path';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { importUserModule } from '../../io/module.ts';
import { withIsolation } from '../process/modules/module-target.ts';
import { CommandedServer } from '../process/targets/commanded-server.ts';
import { type HttpCommands, httpTarget } from '../process/targets/http.ts';
import { type CreateTarget, inProcessTarget } from '../process/targets/in-process.ts';
import { stdioTarget } from '../process/targets/stdio.ts';
import type { Target, TargetBase } from '../process/targets/target.ts';
import type { Role } from '../role.ts';

const remedy = (role: string): string =>
  `give stdio:"COMMAND", http://HOST:PORT/PATH, module:./${role}.mjs, or builtin:reference`;

export async function targetNamed(role: Role, name: string, commands: HttpCommands = {}): Promise<Parsed<TargetBase>> {
  const ofRole = await role.targetNamed?.(name, commands);
  if (ofRole !== undefined) return ofRole;
  const fix = remedy(role.name);
  const colon = name.indexOf(':');
  const rest = name.slice(colon + 1).trim();
  switch (name.slice(0, colon)) {
    case 'stdio':
      return rest === ''
        ? refused('', 'stdio: names no command', fix)
        : parsed(withCommandedServer(stdioTarget(rest), commands));
    case 'http':
    case 'https':
      return URL.canParse(name) ? parsed(httpTarget(name, commands)) : refused('', `"${name}" is no URL`, fix);
    case 'module':
      return moduleTarget(role, name, rest, commands);
    case 'builtin': {
      const create = role.builtin(rest);
      return create.ok ? parsed(inProcessTarget(name, create.value, role.builtinUsesFiles)) : create;
    }
    default:
      return refused('', `"${name}" is no target`, fix);
  }
}

/** With `--start-cmd` and `--kill-cmd`, the target keeps its data in a server, which the harness starts and kills by those commands. */
export const withCommandedServer = (target: Target, commands: HttpCommands): Target =>
  commands.start === undefined || commands.kill === undefined
    ? target
    : { ...target, severalAtOnce: false, server: new CommandedServer(null, commands, null) };

/**
 * Marks a user's code that runs inside the harness, where a kill cannot clear the variables at the top of its module. The report says so,
 * and suggests `isolatedAs`, which is a kind of target that has a process of its own.
 */
export const withSharedState = <Tested extends TargetBase>(target: Tested, isolatedAs: string): Tested => ({
  ...target,
  survivesKill: () => `state outside the instance survives a kill: use ${isolatedAs}`,
});

/** Loads the user's module, whose export `factory` creates the target in this process. If the role `isolates` some cases, those get a child process. */
async function moduleTarget(
  { factory, isolates, adaptFactory = (create) => create }: Role,
  name: string,
  file: string,
  commands: HttpCommands,
): Promise<Parsed<Target>> {
  try {
    const loaded = await importUserModule(resolve(file));
    const create = loaded[factory] ?? loaded.default;
    if (typeof create === 'function') {
      const target = withCommandedServer(inProcessTarget(name, adaptFactory(create as CreateTarget), true), commands);
      return parsed(isolates ? withIsolation(target, file, factory) : withSharedState(target, 'stdio:COMMAND'));
    }
    return refused(
      '',
      `${file} exports no function ${factory}`,
      `export function ${factory}(host) { return { handle(method, params) { … } } }`,
    );
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return refused('', `${file} cannot be loaded: ${reason}`, 'run the file with node by itself to see the error');
  }
}
