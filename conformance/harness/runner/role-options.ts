/**
 * Some command-line options matter only to some roles, or only for some kinds of target. Each role lists its own as `RoleOptions`, and `ignoredOptions` finds
 * those that a run would ignore, so that the run is refused. For example, `--start-cmd` may be only for a target at a URL.
 */
import type { InputProblem } from '../../../model/input.ts';

const FLAGS = {
  probe: '--probe',
  start: '--start-cmd',
  kill: '--kill-cmd',
  standby: '--standby',
  cut: '--cut-cmd',
  heal: '--heal-cmd',
  failover: '--failover-cmd',
  order: '--order',
  headers: '--header',
  cardKey: '--card-key',
  allowOrigin: '--allow-origin',
  leftStanding: '--left-standing',
  powerLoss: '--power-loss',
} as const;
type Option = keyof typeof FLAGS;

/** Describes some kinds of target. `names` matches their names, and `called` is their description in a message. */
export interface TargetKinds {
  readonly names: RegExp;
  readonly called: string;
}

/** Maps each option that a role obeys to the targets for which the role obeys it. */
export type RoleOptions = Readonly<Partial<Record<Option, TargetKinds>>>;

export const ANY_TARGET: TargetKinds = { names: /^/, called: 'any target' };
export const URL_TARGETS: TargetKinds = { names: /^https?:/, called: 'a target that is given by its URL' };
/** The harness starts and kills every other target by itself. */
export const STARTED_BY_COMMANDS: RoleOptions = { start: URL_TARGETS, kill: URL_TARGETS };

/** Returns whether a role refuses this flag with every target. */
export const refusesFlag = ({ options = {} }: { readonly options?: RoleOptions }, flag: string | undefined): boolean =>
  (Object.keys(FLAGS) as Option[]).some((option) => FLAGS[option] === flag && options[option] === undefined);

/** Returns one problem for each option in `given` that the role would ignore for the target with this name. */
export function ignoredOptions(
  { name, options = {} }: { readonly name: string; readonly options?: RoleOptions },
  target: string,
  given: Readonly<Partial<Record<Option, unknown>>>,
): readonly InputProblem[] {
  return (Object.keys(FLAGS) as Option[]).flatMap((option) => {
    const kinds = options[option];
    if (option === 'kill' && kinds === URL_TARGETS && given.kill !== undefined && given.start === undefined)
      return [{ pointer: FLAGS.kill, reason: 'the target could not be started again', remedy: 'give --start-cmd too' }];
    const isGiven = [given[option] ?? []].flat().length > 0;
    if (!isGiven || kinds?.names.test(target) === true) return [];
    const reason = kinds === undefined ? `the role ${name} has no use for it` : `it is only for ${kinds.called}`;
    return [{ pointer: FLAGS[option], reason, remedy: 'leave it out' }];
  });
}
