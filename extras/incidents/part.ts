/** Adds `finality check` and `finality saga`. */

import type { Part } from '../../bin/part.ts';
import * as json from './reports/json.ts';

export const INCIDENTS_PART: Part = {
  name: 'incidents',
  commands: () => [
    {
      name: 'check',
      description: 'say which rules a recorded trace breaks',
      load: async () => (await import('./commands/check.ts')).checkCommand(),
    },
    {
      name: 'saga',
      description: 'read saga journals: what is stuck, and what to do next',
      load: async () => (await import('./commands/saga.ts')).sagaCommand(),
    },
  ],
  schemas: () => [{ name: 'recovery', jsonSchema: () => json.recoveryJsonSchema() }],
};
