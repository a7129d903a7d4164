/**
 * Selects test programs for the scripts in generate/, by a regular expression on `BATCH/NAME`, where a batch is a folder of programs. It throws if nothing
 * matches, since the pattern is then probably misspelt.
 */
export function programsMatching<Program extends { readonly batch: string; readonly name: string }>(
  programs: readonly Program[],
  pattern: string,
): readonly Program[] {
  const matches = programs.filter(({ batch, name }) => `${batch}/${name}`.match(pattern));
  if (matches.length > 0) return matches;
  const batches = new Set(programs.map(({ batch }) => batch));
  throw new Error(`"${pattern}" matches no program. The batches are ${[...batches].join(', ')}.`);
}
