/**
 * Finds out which rows of a table depend on which handler, branch or output of a chart. Each of those is a *piece* that
 * a mutant may leave out (`omissions.ts`). This file adds an observation, the mark, to every piece. If the outputs of a
 * row lack a piece's mark, leaving that piece out cannot change the row.
 */
import { type ConfigPath, containerAt, withEditedConfig } from './config-paths.ts';
import { omissionsOf } from './omissions.ts';
import { listOf } from './redraw.ts';
import { observe, type RoleMachine } from './setup.ts';

/** A mark is an observation of the type `fault`, whose text is this prefix and the name of the piece. */
const MARK = 'omission ';

/** Whether the path ends in `'always', index` or in `'on', event, index`. */
const leadsToOneBranch = (path: ConfigPath): boolean => path.at(-2) === 'always' || path.at(-3) === 'on';

/** An output gets its mark in front of it. A branch, or each branch of a handler, gets it as its first action. */
function addMark(config: Record<string, unknown>, path: ConfigPath, mark: unknown): void {
  const container = containerAt(config, path);
  const lastKey = path.at(-1) as string | number;
  if (Array.isArray(container) && !leadsToOneBranch(path)) {
    container.splice(lastKey as number, 0, mark);
    return;
  }
  const branches = Array.isArray(container) ? [container[lastKey as number]] : container[lastKey];
  for (const branch of branches as { actions?: unknown }[]) branch.actions = [mark, ...listOf(branch.actions)];
}

/** The same role with a mark at every piece that could be left out. */
export function withOmissionMarks(role: RoleMachine): RoleMachine {
  const omissions = omissionsOf(role.machine);
  const machine = withEditedConfig(role.machine, (config) => {
    // The last piece comes first, so that a new mark does not shift the indexes in the remaining paths.
    for (const { name, at } of omissions.toReversed())
      addMark(config, at, observe({ type: 'fault', fault: `${MARK}${name}` }));
  });
  return { ...role, machine };
}

/** The name of the piece whose mark this observation is; undefined for any other observation. */
export const omissionMarkedBy = (observation: {
  readonly type: string;
  readonly fault?: unknown;
}): string | undefined =>
  observation.type === 'fault' && String(observation.fault).startsWith(MARK)
    ? String(observation.fault).slice(MARK.length)
    : undefined;
