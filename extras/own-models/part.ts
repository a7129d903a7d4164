/** Adds a user's own systems and protocols as a kind of model, and the role `party`. */

import type { Part } from '../../bin/part.ts';
import * as kind from './library/kind.ts';
import * as tester from './library/tester.ts';
import { OWN_MODELS } from './model-part.ts';
import * as difference from './party/difference.ts';

export const OWN_MODELS_PART: Part = {
  ...OWN_MODELS,
  kinds: () => [kind.OWN_KIND],
  testers: () => [tester.PARTY_TESTER],
  rules: () => [{ role: 'party', rules: difference.PARTY_RULES }],
  adapters: () => [
    {
      explore: async () => (await import('./commands/explore.ts')).OWN_EXPLORER,
      show: async () => (await import('./commands/shown-system.ts')).describeOwnSystem,
      mutate: async () => (await import('./commands/mutate-own.ts')).mutateOwn,
      starters: { party: async () => (await import('./commands/init-party.ts')).initParty },
    },
  ],
};
