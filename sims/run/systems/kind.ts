/**
 * A failure file, a stored plan and a job for a thread all describe a system as plain data. A `SystemKind` has what is needed to check
 * such data, and to build the system from it again. There is one kind for composites, one for sagas, and so on.
 */
import type * as z from 'zod';
import type { InputProblem, Parsed } from '../../../model/input.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { AnyScenario, System } from '../../system.ts';

type JsonObject = Readonly<Record<string, unknown>>;

/** A migration turns a failure file of one version into a file of the next version. */
export type Migration = (file: JsonObject) => JsonObject;

export interface SystemKind<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  /** Stored plans have this name. An `open composite` has added roles and is of a release up to 0.13, and a `protocol` or a `system` is a user's own model. */
  readonly name: 'composite' | 'open composite' | 'delegated task' | 'protocol' | 'saga' | 'system';
  /** These are the format and the current version of the kind's failure files. */
  readonly failureFile: System['failureFile'];
  /** The key of a migration is the version that it reads. */
  readonly migrations?: Readonly<Record<number, Migration>>;
  readonly act: z.ZodType<Act>;
  readonly scenario: z.ZodType<Scenario>;
  /** This is null if each system of the kind defines its own properties. */
  readonly propertyIds: readonly PropertyId[] | null;
  /** Builds the system of the built-in draft with this name. */
  named(draft: string): Parsed<System<Act, Scenario>>;
  /** Says why the system cannot run this act or this scenario. The result is undefined if it can. */
  misfit?(system: System<Act, Scenario>, act: Act, scenario: Scenario): InputProblem | undefined;
}
