/**
 * Renders `docs/generated/sink-methods.md`; `npm run generate -- pages` writes it. `tableFromSources` (page-tables.ts) makes each table from the comments and
 * descriptions of a constant in the sink's contract, which `FILE#NAME` names.
 */
import { tableFromSources } from './page-tables.ts';

const CONTRACT = 'conformance/kit/contract';

export async function sinkMethodsPage(): Promise<string> {
  return `# The methods of a sink

[The adapter contract](../adapter.md) has the duties behind these methods, and \`finality schema adapter\` prints their JSON Schema.

## What you are asked

${await tableFromSources('methods', `${CONTRACT}/sink-methods.ts#SINK_METHODS`)}

## What you ask

${await tableFromSources('methods', `${CONTRACT}/harness-methods.ts#HARNESS_METHODS`)}

## Capabilities

Declare these in your response to \`initialize\`. Only \`prepare\` is required.

${await tableFromSources('fields', `${CONTRACT}/sink-methods.ts#capabilitiesSchema`)}

## What a probe is asked

${await tableFromSources('methods', `${CONTRACT}/probe-methods.ts#PROBE_METHODS`)}
`;
}
