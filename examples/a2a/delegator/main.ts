/** The delegator as a command. See ../README.md. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { Delegator, type Trust } from './delegator.ts';
import { isBudgetHeld, Records } from './records.ts';

const USAGE = `node main.ts delegate http://127.0.0.1:4100 https://supplier.example 500 "100 screws" [--read-only]
node main.ts cancel ID
node main.ts settle
node main.ts write-off ID "Ann Lee" "refunded on the statement of May"
node main.ts list

--db FILE      the records (delegator.db)
--trust FILE   card keys by organization, as the agent prints them when it starts (trust.json)
`;

/** Returns the id of the delegation that the command is about; undefined if it is about all. */
async function run(delegator: Delegator, records: Records, words: readonly string[], isReadOnly: boolean) {
  const [command, first = '', second = '', third = '', fourth = ''] = words;
  switch (command) {
    case 'delegate':
      return delegator.delegate({
        agent: first,
        organization: second,
        budget: Number(third),
        text: fourth,
        isReadOnly,
      });
    case 'cancel':
      await delegator.cancel(first);
      return first;
    case 'write-off':
      delegator.writeOff(first, second, third);
      return first;
    case 'settle':
      for (const each of records.all()) if (isBudgetHeld(each)) await delegator.settle(each.id);
      return undefined;
    case 'list':
      return undefined;
    default:
      throw new Error('Say delegate, cancel, settle, write-off or list');
  }
}

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      db: { type: 'string', default: 'delegator.db' },
      trust: { type: 'string', default: 'trust.json' },
      'read-only': { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) process.stdout.write(USAGE);
  else {
    const trust = JSON.parse(readFileSync(values.trust, 'utf8')) as Trust;
    const records = new Records(values.db);
    const id = await run(new Delegator(records, trust), records, positionals, values['read-only']);
    for (const each of id === undefined ? records.all() : [records.get(id)])
      process.stdout.write(`${JSON.stringify({ ...each, budgetHeld: isBudgetHeld(each) })}\n`);
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
  process.exitCode = 1;
}
