/** The programs whose `BATCH/NAME` matches. A pattern that matches none is refused, since it is probably misspelt. */
export function matching<Program extends { readonly batch: string; readonly name: string }>(
  programs: readonly Program[],
  pattern: string,
): readonly Program[] {
  const matches = programs.filter(({ batch, name }) => `${batch}/${name}`.match(pattern));
  if (matches.length > 0) return matches;
  const batches = new Set(programs.map(({ batch }) => batch));
  throw new Error(`"${pattern}" matches no program. The batches are ${[...batches].join(', ')}.`);
}
