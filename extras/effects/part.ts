/** Adds `finality test effects` and `finality learn`. */

import type { Part } from '../../bin/part.ts';
import * as rules from './check/rules/index.ts';
import * as tester from './library/tester.ts';

export const EFFECTS_PART: Part = {
  name: 'effects',
  testers: () => [tester.EFFECTS_TESTER],
  rules: () => [{ role: 'effects', rules: rules.EFFECTS_RULES }],
  commands: () => [
    {
      name: 'learn',
      description: 'draft an effects file from a run, Compose, HAR or OpenAPI',
      load: async () => (await import('./commands/learn.ts')).learnCommand(),
    },
  ],
};
