/**
 * Runs `finality draft show FILE` for a user's system. It describes the roles, the network, the faults and the properties, and draws a chart of each role: as
 * Markdown (`text`), as JSON (`data`), and for Graphviz (`graphs`). The model's `happenings` are the events that no party sends: faults, and *spontaneous*
 * events. Its `claims` are its properties, `within` bounds its states, and `own.more` has the suffixes of its name, such as `+omit=PIECE`.
 */

import type { ShownModel } from '../../../bin/commands/kind-adapter.ts';
import type { RoleDefinition } from '../../../model/system/definition.ts';
import { machineDefinition, machineDot, machineMermaid } from '../../../model/system/drawing.ts';
import { tableText } from '../../../reports/index.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { type BuiltModel, buildModelWithOmissions, systemDefinitionIn } from '../library/own-system.ts';

export function describeOwnSystem(name: string): ShownModel | undefined {
  const own = systemDefinitionIn(name);
  return (
    own && {
      machines: Object.keys(own.definition.roles),
      shown: () => shownSystem(orThrow(name, buildModelWithOmissions(own, own.more))),
    }
  );
}

function shownSystem({ name, model, definition }: BuiltModel): ReturnType<ShownModel['shown']> {
  const written = Object.entries<RoleDefinition>(definition.roles);
  const roles = written.map(([role, { count = 1, symmetric = false, durable = [], atomic, unhandled }]) => {
    const own = model.happenings.filter(({ party }) => party === model.parties.find((each) => each.role === role)?.id);
    const spontaneous = own.flatMap(({ name, fault, when }) =>
      fault === undefined ? `${name}${when ? ' (when …)' : ''}` : [],
    );
    return { role, count, symmetric, durable, spontaneous, atomic, unhandled };
  });
  const contextOf = (role: string): object => {
    const behaviour = model.parties.find((each) => each.role === role)?.behaviour;
    return { ...behaviour?.view(behaviour.start().state).context };
  };
  const { order, loses, repeats, timely, partitions } = model.network;
  const faults = [...model.faults, ...(partitions > 0 ? [{ name: 'partition', times: partitions }] : [])];
  const data = {
    draft: name,
    roles,
    network: model.network,
    time: model.time,
    faults,
    isBounded: model.within !== undefined,
    properties: model.claims.map(({ id, kind, rule }) => ({
      id,
      kind,
      rule,
      within: definition.properties[id]?.within,
    })),
    charts: Object.fromEntries(written.map(([role, { machine }]) => [role, machineMermaid(machine)])),
    definitions: Object.fromEntries(
      written.map(([role, { machine }]) => [role, machineDefinition(machine, contextOf(role))]),
    ),
  };
  const table = (headings: readonly string[], rows: readonly (readonly string[])[]) => [
    '',
    '```text',
    tableText(headings, rows),
    '```',
  ];
  const text = [
    `# ${name}`,
    ...table(
      ['role', 'parties', 'durable', 'spontaneous'],
      roles.map(({ role, count, symmetric, durable, spontaneous, atomic, unhandled }) => [
        role,
        `${count}${symmetric ? ', symmetric' : ''}${atomic === false ? ', not atomic' : ''}${unhandled === 'wait' ? ', messages wait' : ''}`,
        durable === true ? 'everything' : durable.join(', ') || 'nothing',
        spontaneous.join(', '),
      ]),
    ),
    '',
    `Messages arrive ${order === 'fifo' ? 'in order on each link' : 'in any order'}, ${loses ? 'may be' : 'are never'} lost, and ${repeats ? 'may be' : 'are never'} repeated. Timers ${model.time ? `fire when due, with a drift of ${model.time.drift}, and a message takes up to ${model.time.latency} ms` : timely ? 'are never early' : 'fire at any moment'}.`,
    '',
    `Faults: ${faults.map(({ name, times }) => `${name} (${times === undefined ? 'any number of times' : `at most ${times}`})`).join(', ') || 'none'}.`,
    ...(data.isBounded ? ['', 'States outside `within` are left out.'] : []),
    ...table(
      ['property', 'kind', 'rule'],
      data.properties.map(({ id, kind, rule, within }) => [
        id,
        within === undefined ? kind : `${kind} within ${within} ms`,
        rule,
      ]),
    ),
    ...Object.entries(data.charts).flatMap(([role, chart]) => ['', `## ${role}`, '', '```mermaid', chart, '```']),
  ].join('\n');
  return { graphs: written.map(([role, { machine }]) => [role, machineDot(machine)]), data, text };
}
