/** Adds `finality campaign`. */

import type { Part } from '../../bin/part.ts';

export const CAMPAIGNS_PART: Part = {
  name: 'campaigns',
  commands: () => [
    {
      name: 'campaign',
      description: 'share one long simulation between several machines',
      load: async () => (await import('./commands/campaign.ts')).campaignCommand(),
    },
  ],
};
