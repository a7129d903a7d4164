/**
 * Runs `finality campaign enqueue`. It stores the plan of a campaign in the database, and adds a job for each *block*, which is a range of seeded runs. The
 * campaign is named after a digest of its plan, so enqueuing it twice adds nothing.
 */

import { print, printToStderr } from '../../../../bin/output/terminal.ts';
import { EXIT } from '../../../../runs/exit-code.ts';
import { normalFormOfCampaign } from '../../../../runs/fingerprints/campaign-form.ts';
import { integerFrom } from '../../../../runs/inputs/documents.ts';
import { resolveInputs } from '../../../../runs/library/given.ts';
import { type PlanOptions, planFrom } from '../../../../runs/library/simulate.ts';
import { recordNameOf } from '../../../../runs/store/new-record.ts';
import { headerOf } from '../../../../runs/store/run-header.ts';
import { enqueueCampaign } from '../../library/campaigns.ts';
import { type DatabaseChoice, withDatabase } from '../../library/database.ts';
import { install } from '../../library/tables.ts';

export interface EnqueueOptions extends PlanOptions, DatabaseChoice {
  readonly attempts: string;
  readonly retry?: boolean;
  readonly json?: boolean;
}

export async function enqueue(file: string, options: EnqueueOptions): Promise<number> {
  const attempts = integerFrom('--attempts', options.attempts, 1, 1_000);
  const asked = resolveInputs(file, options);
  const planned = planFrom(asked, options);
  const header = {
    ...headerOf('campaign', asked.files, planned.plan),
    test: normalFormOfCampaign(planned, options.faults),
  };
  const name = recordNameOf(header);
  const { added, retried } = await withDatabase(options, 3, async (database) => {
    await install(database);
    return enqueueCampaign(database, name, header, planned, { attempts, retry: options.retry === true });
  });
  printToStderr(
    added === 0
      ? `${name} is there already: nothing was added`
      : `${name}: ${added} ${added === 1 ? 'block is' : 'blocks are'} waiting`,
  );
  if (options.retry === true)
    printToStderr(
      retried === 1
        ? '1 block that was given up is tried again'
        : `${retried} blocks that were given up are tried again`,
    );
  print(options.json === true ? JSON.stringify({ campaign: name, added, retried }, null, 2) : name);
  return EXIT.held;
}
