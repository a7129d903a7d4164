/**
 * The decision log under the rules of any draft: the reference's register with other readings of the source and with
 * the bugs that can be planted. The log has two nodes here, and the events `*.replica` are calls that the second node
 * serves. A correct log answers alike on both.
 */
import type { AnyStateMachine } from 'xstate';
import { type Branch, branchesIn, type ChartStateConfig } from '../../machine/redraw.ts';
import { answer, later, observe, type RoleMachine } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import type { Decision, LogValue } from '../../names.ts';
import { answeringTransition, decidingTransition, LOG_EVENTS, referenceLog } from '../decision-log.ts';
import type { LogRules } from '../rules.ts';

const DECISIONS = ['COMMIT', 'ABORT'] as const;
const VALUES = ['EMPTY', ...DECISIONS] as const;

export function decisionLogMachine(rules: LogRules, chart: AnyStateMachine = referenceLog()): RoleMachine {
  const log = new Variant(chart);
  const { at, change, handle, nest } = log;
  /** What the log does on this event while it holds this value. */
  const copyOfBranch = (value: LogValue, event: string): Branch => ({ ...branchesIn(at(value).on?.[event])[0] });

  // The CAS is not atomic. The log reads EMPTY, and `later` makes the engine send it WRITE some time after that. It
  // then writes, whatever the register holds (M-44).
  if (rules.log === 'read_then_write') {
    for (const value of DECISIONS) change('EMPTY', `CAS.${value}`, () => ({ actions: [later(value)] }));
    change('EMPTY', 'CAS.COMMIT.unproven', () => copyOfBranch('EMPTY', 'CAS.COMMIT'));
  }
  // The log itself refuses a COMMIT for which a vote is missing, which is what `.unproven` means (AMB-05).
  if (rules.commitGuard === 'log_checks_votes')
    change('EMPTY', 'CAS.COMMIT.unproven', () => answeringTransition('CAS.refused_no_value'));
  // The log accepts a COMMIT that a child writes, which is what `.participant` means (AMB-21).
  if (rules.commitWriters === 'any_participant')
    change('EMPTY', 'CAS.COMMIT.participant', () => copyOfBranch('EMPTY', 'CAS.COMMIT'));

  for (const value of VALUES) {
    const atReplica = {
      // A stale replica never catches up, so it always answers EMPTY (M-40).
      'READ.replica': copyOfBranch(rules.log === 'stale_replica' ? 'EMPTY' : value, 'READ'),
      'CAS.COMMIT.replica': copyOfBranch(value, 'CAS.COMMIT'),
      'CAS.ABORT.replica': copyOfBranch(value, 'CAS.ABORT'),
    };
    handle(value, atReplica, 'CAS.COMMIT.revoked');
    // Garbage collection retires a decision. The RETIRED state still answers like the value that it replaces (AMB-23).
    if (rules.logGc === 'tombstone' && value !== 'EMPTY')
      nest('', { [`RETIRED_${value}`]: structuredClone(at(value)) });
    for (const written of DECISIONS)
      handle(value, {
        [`WRITE.${written}`]: written === value ? answeringTransition('CAS.won') : decidingTransition(written),
      });
  }
  for (const value of DECISIONS) {
    // The log loses its decision: in a crash (M-43), or when its garbage collection sends COLLECT (M-42).
    const forgets = (): Branch => ({ target: 'EMPTY', actions: [observe({ type: 'log.effective', value: 'EMPTY' })] });
    if (rules.log === 'volatile') handle(value, { CRASH: forgets() });
    if (rules.logGc === 'forget') handle(value, { COLLECT: forgets() });
    if (rules.logGc === 'tombstone') handle(value, { COLLECT: { target: `RETIRED_${value}` } });
  }
  if (rules.log === 'two_registers') at('').states = withSecondRegister(at('').states ?? {});
  return { role: 'decision-log', machine: log.machine(), alphabet: LOG_EVENTS.map((type) => ({ type })) };
}

/** Each node decides by itself, so a state is a pair of values, such as `COMMIT_ABORT_AT_REPLICA` (M-41). */
function withSecondRegister(states: Readonly<Record<string, ChartStateConfig>>): Record<string, ChartStateConfig> {
  const nameOf = (primary: string, replica: string): string =>
    replica === 'EMPTY' || primary.startsWith('RETIRED') ? primary : `${primary}_${replica}_AT_REPLICA`;
  const handlerOf = (event: string, primary: LogValue, replica: LogValue): Branch => {
    const isSecond = event.endsWith('.replica');
    const [original = {}] = branchesIn(structuredClone(states[isSecond ? replica : primary]?.on?.[event]));
    if (original.target === undefined) return original;
    if (!isSecond) return { ...original, target: nameOf(original.target, replica) };
    const written = observe({ type: 'log.effective', value: original.target as Decision, register: 'replica' });
    return { target: nameOf(primary, original.target), actions: [written, answer('CAS.won')] };
  };
  const pairs = VALUES.flatMap((primary) =>
    VALUES.map((replica) => {
      const on = Object.keys(states[primary]?.on ?? {}).map((event) => [event, handlerOf(event, primary, replica)]);
      return [nameOf(primary, replica), { ...states[primary], on: Object.fromEntries(on) }];
    }),
  );
  // The chart begins with one state for each value. The RETIRED states follow these, and are kept as they are.
  const retired = Object.entries(states).slice(VALUES.length);
  return Object.fromEntries([...pairs, ...retired]);
}
