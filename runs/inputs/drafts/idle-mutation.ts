/**
 * Detects a mutation that has no effect on a draft file. For example, `./my-draft.ts+M-17` must not pass merely because the file has replaced the part of a
 * chart that M-17 changes. The mistake is added to `written.unchecked`, which keeps every verdict of the run from being a pass.
 */
import type { Parsed } from '../../../model/input.ts';
import { OMIT_PREFIX } from '../../../model/machine/omissions.ts';
import { type EditedMachine, unaffectedMachines } from '../../../model/machine/unaffected.ts';
import { notice, withoutNotices } from '../../notices.ts';
import { suffixesOf } from './draft-file.ts';
import { FILE_DETAILS_BY_DRAFT } from './file-details.ts';

interface WrittenDraft {
  readonly written?: { readonly unchecked?: readonly string[] };
}

/** Reads a draft. If its name ends in a mutation without effect, that counts among the mistakes that make a run inconclusive. */
export function readCheckingMutation<Draft extends WrittenDraft>(
  name: string,
  read: (name: string) => Parsed<Draft>,
  editedMachinesOf: (draft: Draft) => readonly EditedMachine[],
): Parsed<Draft> {
  const mutant = read(name);
  const mutation = suffixesOf(name).find((suffix) => suffix.startsWith(OMIT_PREFIX) || !suffix.includes('='));
  if (!mutant.ok || mutation === undefined || editedMachinesOf(mutant.value).length === 0) return mutant;
  const original = withoutNotices(() => read(name.replace(`+${mutation}`, '')));
  const machines = original.ok
    ? unaffectedMachines(editedMachinesOf(original.value), editedMachinesOf(mutant.value))
    : [];
  if (machines.length === 0) return mutant;
  const mistake = `+${mutation} has no effect on the machine "${machines.join('", "')}", because the file replaces what the mutation changes: make that change in the file`;
  notice(`warning: ${name}: ${mistake}`);
  const { written } = mutant.value;
  const marked = { ...mutant.value, written: { ...written, unchecked: [...(written?.unchecked ?? []), mistake] } };
  FILE_DETAILS_BY_DRAFT.set(marked, FILE_DETAILS_BY_DRAFT.get(mutant.value) ?? { outlines: {} });
  return { ...mutant, value: marked };
}
