/**
 * A draft of sagas is data, like one of composites or of the gate: switches, at most one mutation, and the rules that
 * follow. Its name is `saga-reference` or `saga-published`, followed by any number of `+switch=value`, and by one `+M-nn`.
 */
import { PUBLISHED_SWITCHES, REFERENCE_SWITCHES, SWITCHES, type Switches } from '../composite/switches.ts';
import type { FamilyDraft } from '../family/family.ts';
import { type Parsed, parsed, refused } from '../input.ts';
import { SAGA_MUTATIONS, type SagaMutation } from './mutations.ts';
import { SAGA_SWITCHES, type SagaRules, type SagaSwitches, type SagaSwitchName, sagaRulesOf } from './rules.ts';

export interface SagaDraft extends FamilyDraft {
  /** Canonical name, as of any draft. */
  readonly name: string;
  readonly base: keyof typeof BASES;
  readonly switches: SagaSwitches;
  readonly mutation?: SagaMutation;
  readonly rules: SagaRules;
}

const ofSagas = (all: Switches): SagaSwitches =>
  Object.fromEntries(SAGA_SWITCHES.map((name) => [name, all[name]])) as unknown as SagaSwitches;

const BASES = { 'saga-reference': ofSagas(REFERENCE_SWITCHES), 'saga-published': ofSagas(PUBLISHED_SWITCHES) } as const;

const isBase = (text: string): text is SagaDraft['base'] => Object.hasOwn(BASES, text);
const isSagaSwitch = (name: string): name is SagaSwitchName => (SAGA_SWITCHES as readonly string[]).includes(name);

function build(base: SagaDraft['base'], switches: SagaSwitches, mutation?: SagaMutation): SagaDraft {
  const changed = SAGA_SWITCHES.filter((name) => switches[name] !== BASES[base][name]);
  const parts = [base, ...changed.map((each) => `${each}=${switches[each]}`), ...(mutation ? [mutation.id] : [])];
  const rules = sagaRulesOf(switches, mutation?.change);
  return { name: parts.join('+'), base, switches, rules, ...(mutation === undefined ? {} : { mutation }) };
}

/** The same draft without its mutation. */
export const withoutSagaMutation = ({ base, switches }: SagaDraft): SagaDraft => build(base, switches);

export const isSagaDraftName = (text: string): boolean => text.startsWith('saga-');

export function parseSagaDraft(text: string): Parsed<SagaDraft> {
  const [base = '', ...parts] = text.split('+');
  if (!isBase(base))
    return refused(
      text,
      `"${base}" is no draft of sagas`,
      'start with "saga-reference" or "saga-published", or name a file',
    );
  let switches: SagaSwitches = BASES[base];
  let mutation: SagaMutation | undefined;
  for (const part of parts) {
    const [name = '', value] = part.split('=');
    if (value !== undefined) {
      if (!isSagaSwitch(name))
        return refused(part, `sagas have no switch "${name}"`, `use one of ${SAGA_SWITCHES.join(', ')}`);
      const values: readonly string[] = SWITCHES[name].values;
      if (!values.includes(value))
        return refused(part, `"${value}" is no value of ${name}`, `use one of ${values.join(', ')}`);
      switches = { ...switches, [name]: value };
      continue;
    }
    const found = SAGA_MUTATIONS.find(({ id }) => id === part);
    const known = SAGA_MUTATIONS.map(({ id }) => id).join(', ');
    if (found === undefined) return refused(part, `no mutation "${part}" of sagas`, `use one of ${known}`);
    if (mutation !== undefined)
      return refused(part, 'a draft has at most one mutation', `drop ${mutation.id} or ${found.id}`);
    mutation = found;
  }
  return parsed(build(base, switches, mutation));
}
