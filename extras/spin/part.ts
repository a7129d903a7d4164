/** Adds `finality export`. */

import type { Part } from '../../bin/part.ts';

export const SPIN_PART: Part = {
  name: 'spin',
  commands: () => [
    {
      name: 'export',
      description: 'write a draft for Spin, or a counterexample as ITF',
      load: async () => (await import('./commands/export.ts')).exportCommand(),
    },
  ],
};
