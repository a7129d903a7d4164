/**
 * Defines `Part`, the one record by which an extra adds itself to the core's commands and library. The extra exports it from its `part.ts`, and
 * `package/parts.ts` lists those records.
 *
 * A `part.ts` imports each of its modules as a namespace (`import * as`), and reads it only inside a function. The build then loads that module at its first
 * use, as `import defer` would, so `finality --help` loads no extra.
 */

import type { Family } from '../model/family/family.ts';
import type { DefinitionForm } from '../runs/kinds/definitions.ts';
import type { Engine } from '../runs/kinds/engines.ts';
import type { ModelKind } from '../runs/kinds/kind.ts';
import type { Tester } from '../runs/library/tester.ts';
import type { RoleRules } from '../runs/role-rules.ts';
import type { ListedRole } from '../runs/roles.ts';
import type { CommandAdapters, ListedSchema } from './commands/adapters.ts';
import type { CommandOfExtra } from './options/command-list.ts';

export interface Part {
  /** The name of the extra's folder. */
  readonly name: string;
  /** The roles of `finality test` that have a contract and fixed cases. */
  readonly roles?: () => readonly ListedRole[];
  /** The other roles of `finality test`. */
  readonly testers?: () => readonly Tester[];
  /** The rules that its roles demand, which any report may quote. */
  readonly rules?: () => readonly RoleRules[];
  /** The kinds of models that `sim`, `verify`, `prove` and `compare` take. */
  readonly kinds?: () => readonly ModelKind[];
  /** The systems that workers run, and that failure files name. */
  readonly engines?: () => readonly Engine[];
  /** The built-in models that a draft can extend. */
  readonly families?: () => readonly Family[];
  /** What a user's file can define besides a draft or a system. */
  readonly definitions?: () => readonly DefinitionForm[];
  readonly commands?: () => readonly CommandOfExtra[];
  /** What it adds to the commands of the core. */
  readonly adapters?: () => readonly CommandAdapters[];
  /** The formats that `finality schema` prints, besides those of its roles. */
  readonly schemas?: () => readonly ListedSchema[];
}
