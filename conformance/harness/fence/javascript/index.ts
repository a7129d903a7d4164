/** Installs the fence in JavaScript. It stops only the code that runs behind a `Guard`. */
import { syncBuiltinESMExports } from 'node:module';
import { thrownOf } from '../../../io/thrown.ts';
import { fenceChildren, type Inheritance } from './children.ts';
import { fenceFiles } from './files.ts';
import { fenceSockets } from './sockets.ts';
import { fenceSqlite } from './sqlite.ts';

let installed: { readonly whyNot: string | undefined } | undefined;

function install(inheritance: Inheritance | undefined): string | undefined {
  try {
    fenceFiles();
    fenceSockets();
    fenceSqlite();
    fenceChildren(inheritance);
    syncBuiltinESMExports();
    return undefined;
  } catch (error) {
    return `this runtime, whose native modules cannot be wrapped (${thrownOf(error).message})`;
  }
}

/** Only the first call acts. Returns what stays unfenced, if the fence cannot be installed. */
export function fenceThisProcess(inheritance?: Inheritance): string | undefined {
  installed ??= { whyNot: install(inheritance) };
  return installed.whyNot;
}
