import { readVerdictTable, type VerdictTable } from '../../../../scripts/verdict-table.ts';

export const TABLE: VerdictTable = readVerdictTable(new URL('table.json', import.meta.url));
