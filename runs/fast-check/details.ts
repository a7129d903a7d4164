/**
 * Gets the details of a fast-check run, for `finality main` and our tests. It needs fast-check 5. The public subpath must not import this file, since a user
 * may have version 4.
 */
import * as fc from 'fast-check';

/** Searches and shrinks as `fc.assert` does, but a failure is a result and not an error. */
export async function checkWithoutThrowing<Values>(
  property: fc.Property<Values>,
  parameters: fc.Parameters<Values> = {},
): Promise<fc.RunDetails<Values>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Values>>();
  const plugins = [...(parameters.plugins ?? []), () => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...parameters, plugins, noDefaultPlugins: true });
  return promise;
}
