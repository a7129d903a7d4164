/** This file reads the option `--faults` of `finality sim` for a composite, and turns it into the scenarios of the campaign. */
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { BASE_SCENARIO, MAIN_SCENARIOS, SCENARIOS, scenario, USUAL_WEIGHTS } from './built-in-scenarios.ts';
import { FAULTS, type FaultKey, SIMULATED_FAULTS, whyNotSimulated } from './faults.ts';
import { type CompositeScenario, type Faults, NO_FAULTS } from './scenario.ts';

/** The text is `main` for the default scenarios, the name of a scenario, `none`, or a list of faults such as `loss,child-crash`. */
export function faultsFrom(text: string): Parsed<readonly CompositeScenario[]> {
  if (text === 'main') return parsed(MAIN_SCENARIOS);
  const named = scenario(text === 'none' ? 'calm' : text);
  if (named !== undefined) return parsed([named]);
  const asked = text.split(',').map((item) => item.trim());
  const chosen = SIMULATED_FAULTS.filter(({ name }) => asked.includes(name));
  const unknown = asked.find((item) => !chosen.some(({ name }) => item === name));
  if (unknown !== undefined) {
    const scenarios = SCENARIOS.map((each) => each.name).join(', ');
    const faults = SIMULATED_FAULTS.map(({ name }) => name).join(', ');
    return refused('--faults', whyUnknown(unknown), `use main, ${scenarios}, none, or ${faults}`);
  }
  const faults: Faults = { ...NO_FAULTS };
  for (const { key } of chosen) faults[key] = weightIfNamed(key);
  const name = chosen.map((each) => each.name).join('+');
  return parsed([{ ...BASE_SCENARIO, name, about: 'only the faults of its name', faults }]);
}

/** A fault whose usual weight is 0 gets the highest weight that any built-in scenario gives it. */
function weightIfNamed(key: FaultKey): number {
  return USUAL_WEIGHTS[key] || Math.max(...SCENARIOS.map((each) => each.faults[key]));
}

function whyUnknown(item: string): string {
  const [name, times] = item.split('=');
  const row = FAULTS.find((each) => each.name === name);
  if (row === undefined) return `"${item}" is neither a scenario nor a fault`;
  if (!('weight' in row)) return `"${name}" is only for finality verify; here: ${whyNotSimulated(row)}`;
  return `"=${times}" after ${name} is only for finality verify, which counts faults; a scenario file has weights`;
}
