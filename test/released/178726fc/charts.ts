/**
 * Digests of the charts that rules give. Draft files edit guards by name and branches by position, so even their order is
 * released. `charts.json` holds the release's digests: for the reference, for each other value of a rule, and for mixtures.
 */
import { createHash } from 'node:crypto';

const digest = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);

/** `load` imports a file of `model/`. A chart is named `machine; rule=value; …`. */
export async function digestsOf(load: (file: string) => Promise<unknown>) {
  const files = [
    'composite/machines',
    'composite/draft',
    'delegation/machines',
    'delegation/draft',
    'machine/table',
    'plain/pruned',
  ];
  const model = Object.assign({}, ...(await Promise.all(files.map(load))));
  const roleOf = (name: string) => {
    const [kind = '', ...settings] = name.split('; ');
    const changed = Object.fromEntries(settings.map((each) => each.split('=')));
    if (kind !== 'delegator') return model.MACHINE_BUILDERS[kind]({ ...model.REFERENCE.rules, ...changed });
    return model.delegationMachineFromRules(
      { ...model.GATE_FAMILY.reference.rules, ...changed },
      { ...model.ANY_TASK, ...changed },
      kind,
    );
  };
  return {
    roleOf,
    chart: (name: string) => {
      const { machine, alphabet } = roleOf(name);
      const { guards, actions } = machine.implementations;
      return digest([machine.config, alphabet, Object.keys(guards).sort(), Object.keys(actions).sort()]);
    },
    /** Every reaction in every state, and the `definitions` of `draft show --json`. */
    behaviour: (name: string) => {
      const role = roleOf(name);
      return digest([new model.MachineTable(role).toCompleteTable(), model.chartWithoutUnreachableParts(role)]);
    },
  };
}
