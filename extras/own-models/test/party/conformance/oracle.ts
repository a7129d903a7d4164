/** The oracle of `test party`: a role's own machine under real XState must pass, and its mutants must fail. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { inProcessTarget } from '../../../../../conformance/harness/process/targets/in-process.ts';
import { DEFAULT_RUNS } from '../../../../../extras/own-models/library/party.ts';
import { adaptedParty } from '../../../../../extras/own-models/party/conformance/objects.ts';
import { PartyRun } from '../../../../../extras/own-models/party/conformance/run.ts';
import { comparedText } from '../../../../../extras/own-models/party/json-form.ts';
import { PartyMachine } from '../../../../../extras/own-models/party/model-party.ts';
import { TestedRole } from '../../../../../extras/own-models/party/tested-role.ts';
import { systemPieces } from '../../../../../model/system/compiler/pieces.ts';
import { systemModel } from '../../../../../model/system/compiler/system-model.ts';
import type { RoleDefinition, SystemDefinition } from '../../../../../model/system/definition.ts';
import { isSystem } from '../../../../../model/system/definition-schema.ts';
import { type BehaviourReaction, SystemRefused } from '../../../../../model/system/model.ts';
import type { ConformanceResult } from '../../../../../properties/results/result.ts';
import { DEFAULT_MAX_STATES } from '../../../../../runs/library/tester.ts';
import { xstateParty } from './xstate-party.ts';

const EXAMPLES = fileURLToPath(new URL('../../../../../examples/', import.meta.url));

export interface ExampleRole {
  /** Under `examples/`. */
  readonly file: string;
  readonly role: string;
  readonly system: SystemDefinition;
}

export async function rolesIn(folder: string): Promise<readonly ExampleRole[]> {
  const names = readdirSync(`${EXAMPLES}${folder}`, { recursive: true, encoding: 'utf8' });
  const roles: ExampleRole[] = [];
  for (const name of names.filter((each) => each.endsWith('.ts')).sort()) {
    const file = `${folder}/${name}`;
    const { default: system } = await import(`${EXAMPLES}${file}`);
    if (isSystem(system)) roles.push(...Object.keys(Object(system).roles).map((role) => ({ file, role, system })));
  }
  return roles;
}

export const testedRole = ({ system, role }: Omit<ExampleRole, 'file'>): TestedRole =>
  new TestedRole(system, role, { maxStates: DEFAULT_MAX_STATES, seed: '1' });

/** The default run. Unlike `testParty`, it searches the system once for all mutants. */
export async function resultUnderXState(tested: TestedRole, program: RoleDefinition): Promise<ConformanceResult> {
  let folders = 0;
  const run = new PartyRun(tested, {
    target: inProcessTarget('XState', adaptedParty(xstateParty(program) as never)),
    version: '0',
    responseTimeoutMs: 60_000,
    dataDir: () => String(++folders),
    origin: { target: 'XState', system: 'system', as: tested.name },
    seed: '1',
    runs: DEFAULT_RUNS,
    jobs: 1,
  });
  return (await run.suite()).result;
}

/** As `finality mutate` makes them, without those that change only when an event can happen. */
export function mutantsOf({ system, name }: TestedRole): ReadonlyMap<string, RoleDefinition> {
  const model = systemModel(system, 'system');
  if (!model.ok) throw new Error(model.problems[0]?.reason);
  const own = [...systemPieces(system, model.value)].filter(
    ([piece]) => piece.startsWith(`${name}.`) && !piece.startsWith(`${name}.when/`),
  );
  return new Map(own.map(([piece, without]) => [piece, without().roles[name] as RoleDefinition]));
}

/**
 * Whether the mutant reacts as the machine does on every sequence of the party's reachable transitions, however long. That includes
 * sequences which the whole system does not allow, so a mutant is never excused wrongly. It uses neither the suite nor the comparison.
 */
export function isEquivalent(tested: TestedRole, mutant: RoleDefinition): boolean {
  try {
    return tested.seats.every((seat) => reactAlike(tested, new PartyMachine(mutant, seat)));
  } catch (error) {
    if (error instanceof SystemRefused) return false;
    throw error;
  }
}

function reactAlike(tested: TestedRole, mutant: PartyMachine): boolean {
  const original = tested.machineOf(mutant.seat.id);
  const transitions = tested.searched.graph.transitions.filter(({ party }) => party === mutant.seat.index);
  const waiting: (readonly [number, unknown, unknown])[] = [[-1, undefined, undefined]];
  const seen = new Set<string>();
  for (const [number, right, wrong] of waiting)
    for (const { to, stimulus } of transitions.filter(({ from }) => from === number)) {
      const stepOf = (machine: PartyMachine, state: unknown) => {
        const waits = stimulus.kind === 'message' && machine.behaviour.defers?.(state, stimulus.event);
        const reaction: BehaviourReaction<unknown> = machine.reaction(state, stimulus) ?? { state, outputs: [] };
        const { value, context } = machine.behaviour.view(reaction.state);
        const outputs = reaction.outputs.map(comparedText).sort();
        return { next: reaction.state, text: comparedText([waits, value, { ...context }, outputs, reaction.invokes]) };
      };
      const [wanted, got] = [stepOf(original, right), stepOf(mutant, wrong)];
      if (wanted.text !== got.text) return false;
      const key = `${to} ${mutant.behaviour.key(got.next)}`;
      if (!seen.has(key)) waiting.push([to, wanted.next, got.next]);
      seen.add(key);
    }
  return true;
}
