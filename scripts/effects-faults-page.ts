/**
 * Renders `docs/generated/effects-faults.md`; `npm run generate -- pages` writes it. Each table comes from the comments on the entries of a constant in
 * `FAULTS`. page-tables.ts reads a selection: `only` and `without` filter the names, and ` + ` joins two sources.
 */
import { tableFromSources } from './page-tables.ts';

const FAULTS = 'conformance/harness/search/faults.ts';

const faults = (selection: string): Promise<string> => tableFromSources('faults', `${FAULTS}#${selection}`);

export const effectsFaultsPage = async (): Promise<string> => `# The faults of \`test effects\`

These are the names for \`--only\`, \`without\` and \`has\`. [The faults and rules](../extras/effects/effects-checks.md) say where each is injected.

## At a call

${await faults(`CALL_FAULTS + ${FAULTS}#CLIENT_FAULTS only kill-at-exit`)}

## Of the client

${await faults('CLIENT_FAULTS without kill-at-exit')}

## A second request

${await faults('FLOW_FAULTS')}

## At a webhook

${await faults('DELIVERY_FAULTS')}

## Of some providers

${await faults('QUIRK_FAULTS without task-stalls falls-silent cancel-leaves')}

## Of an A2A agent

${await faults('QUIRK_FAULTS only task-stalls falls-silent cancel-leaves')}
`;
