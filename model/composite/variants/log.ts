/** The decision log under the rules of any draft. A correct log answers alike on both of its nodes. */
import type { AnyStateMachine } from 'xstate';
import { type Branch, branchesIn, type NewState } from '../../machine/redraw.ts';
import { answer, later, observe, type RoleMachine } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import type { Decision, LogValue } from '../../names.ts';
import { decides, LOG_EVENTS, referenceLog, replies } from '../decision-log.ts';
import type { LogRules } from '../rules.ts';

const DECISIONS = ['COMMIT', 'ABORT'] as const;
const VALUES = ['EMPTY', ...DECISIONS] as const;

export function decisionLogMachine(rules: LogRules, chart: AnyStateMachine = referenceLog()): RoleMachine {
  const log = new Variant(chart);
  const { at, change, handle, nest } = log;
  const own = (value: LogValue, event: string): Branch => ({ ...branchesIn(at(value).on?.[event])[0] });
  /** M-44: the log has read EMPTY and will write later, whatever the register holds by then. */
  if (rules.log === 'read_then_write') {
    for (const value of DECISIONS) change('EMPTY', `CAS.${value}`, () => ({ actions: [later(value)] }));
    change('EMPTY', 'CAS.COMMIT.unproven', () => own('EMPTY', 'CAS.COMMIT'));
  }
  /** AMB-05, AMB-21 */
  if (rules.commitGuard === 'log_checks_votes')
    change('EMPTY', 'CAS.COMMIT.unproven', () => replies('CAS.refused_no_value'));
  if (rules.commitWriters === 'any_participant')
    change('EMPTY', 'CAS.COMMIT.participant', () => own('EMPTY', 'CAS.COMMIT'));

  for (const value of VALUES) {
    const atReplica = {
      /** M-40: the other node never catches up. */
      'READ.replica': own(rules.log === 'stale_replica' ? 'EMPTY' : value, 'READ'),
      'CAS.COMMIT.replica': own(value, 'CAS.COMMIT'),
      'CAS.ABORT.replica': own(value, 'CAS.ABORT'),
    };
    handle(value, atReplica, 'CAS.COMMIT.revoked');
    /** AMB-23: RETIRED is not empty. It answers like the value that it replaced. */
    if (rules.logGc === 'tombstone' && value !== 'EMPTY')
      nest('', { [`RETIRED_${value}`]: structuredClone(at(value)) });
    for (const written of DECISIONS)
      handle(value, { [`WRITE.${written}`]: written === value ? replies('CAS.won') : decides(written) });
  }
  for (const value of DECISIONS) {
    /** M-42, M-43: the log loses its value. */
    const forgets = (): Branch => ({ target: 'EMPTY', actions: [observe({ type: 'log.effective', value: 'EMPTY' })] });
    if (rules.log === 'volatile') handle(value, { CRASH: forgets() });
    if (rules.logGc === 'forget') handle(value, { COLLECT: forgets() });
    if (rules.logGc === 'tombstone') handle(value, { COLLECT: { target: `RETIRED_${value}` } });
  }
  if (rules.log === 'two_registers') at('').states = withSecondRegister(at('').states ?? {});
  return { role: 'decision-log', machine: log.machine(), alphabet: LOG_EVENTS.map((type) => ({ type })) };
}

/** Each node decides by itself, so a state is a pair of values. */
function withSecondRegister(states: Readonly<Record<string, NewState>>): Record<string, NewState> {
  const nameOf = (primary: string, replica: string): string =>
    replica === 'EMPTY' || primary.startsWith('RETIRED') ? primary : `${primary}_${replica}_AT_REPLICA`;
  const handlerOf = (event: string, primary: LogValue, replica: LogValue): Branch => {
    const isSecond = event.endsWith('.replica');
    const [own = {}] = branchesIn(structuredClone(states[isSecond ? replica : primary]?.on?.[event]));
    if (own.target === undefined) return own;
    if (!isSecond) return { ...own, target: nameOf(own.target, replica) };
    const written = observe({ type: 'log.effective', value: own.target as Decision, register: 'replica' });
    return { target: nameOf(primary, own.target), actions: [written, answer('CAS.won')] };
  };
  const pairs = VALUES.flatMap((primary) =>
    VALUES.map((replica) => {
      const on = Object.keys(states[primary]?.on ?? {}).map((event) => [event, handlerOf(event, primary, replica)]);
      return [nameOf(primary, replica), { ...states[primary], on: Object.fromEntries(on) }];
    }),
  );
  return Object.fromEntries([...pairs, ...Object.entries(states).slice(VALUES.length)]);
}
