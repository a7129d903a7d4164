/**
 * Renders `docs/generated/plan-entries.md`; `npm run generate -- pages` writes it. A fault plan is a list of faults and settings for the simulator, which a
 * test writes down or fast-check draws. The names and fields of the entries come from the tables by which plans are read. Their meanings are here, and the
 * compiler demands one for each name.
 *
 * An `EntryKind` lists the `names` of the entries that have the same `fields`. Its `key` is `fault` for a fault, and `with` for a setting.
 */
import { readFileSync } from 'node:fs';
import { readCompositeDocument } from '../model/composite/composite-document.ts';
import { orThrow } from '../runs/input-error.ts';
import { actOfDocument } from '../sims/composite/act-of-document.ts';
import type { EntryKind } from '../sims/simulator/plan-language.ts';
import {
  type CompositeSetting,
  type CountedFault,
  compositeEntryKinds,
  type TimedFault,
} from '../sims/systems/composite/plan-entries.ts';
import { TASK_ENTRY_KINDS, type TaskPlanEntry } from '../sims/systems/delegation/plan-entries.ts';
import { markdownTable } from './page-tables.ts';

const MESSAGE_FAULTS = {
  'message lost': 'The `nth` message on the link never arrives.',
  'message delayed': 'The `nth` message on the link arrives late.',
  'message duplicated': 'The `nth` message on the link arrives a second time.',
} as const;

const COMPOSITE_FAULTS: Readonly<Record<(CountedFault | TimedFault)['fault'], string>> = {
  ...MESSAGE_FAULTS,
  crash: 'The party crashes after `afterStep` reactions to a start, a message, a timer or a reply of the log.',
  partition: 'From the `nth` message on, the sender is cut off from all parties, but not from the log.',
  'clock skew':
    'The `nth` time that the party starts the timer, such as `reservation` or `deadline`, the timer lasts `factor` times as long: 0.1, 0.5 or 2.',
  'log request lost': "The party's `nth` call to the log has no effect, and gets no reply.",
  'log reply lost': "The party's `nth` call to the log takes effect, but gets no reply.",
  'log request delayed': "The party's `nth` request to the log is late.",
  'log reply delayed': "The log's reply to the party's `nth` call is late. This needs `split log access`.",
  'log unreachable': 'From its `nth` call on, this party cannot reach the log.',
  'log down': "From this party's `nth` call on, no party can reach the log.",
  'log gone': 'The party never reaches the log again, so the composite need not end.',
  'log refuses without value': 'The log refuses a write without saying which decision it holds.',
  'log replica answers': "The log's other node serves the call.",
  'log restarts': 'The log restarts. A correct log keeps its decision.',
  'log collects old decisions': 'The log tidies up. A correct log keeps its decision.',
  'prepare refused': "The child's `nth` prepare meets a refusal.",
  'store down': "The child's `nth` prepare meets an outage of the store of used handles.",
  'provider posts at once': "The child's `nth` prepare meets a provider that cannot reserve.",
  'other effect presented': "The child's `nth` prepare does not match its handle: it presents another effect.",
  'other list presented': "The child's `nth` prepare does not match its handle: it presents another list of children.",
  'composite handle presented': "The child's `nth` prepare presents the composite's handle in place of its own.",
  'post refused': 'The provider refuses a compensation, or a post that had no prepare.',
  'child handle revoked': 'The child loses its handle.',
  'legal stop': 'The child may no longer post what it has promised.',
  'early abort': 'The child writes ABORT before its timer expires.',
  'effect changed': 'An attacker tries to change the effect at the sink.',
  'undo with a used handle': 'An attacker tries to undo the effect with a used handle.',
  'composite handle revoked': 'The coordinator loses its handle.',
  'operator aborts': 'An operator writes ABORT. `child` matters if a draft lets the operator bypass the log.',
  'operator decides':
    'An operator commits if enough children have promised, and aborts otherwise. `child` matters if a draft lets the operator bypass the log.',
  'rogue sends prepare': 'A dishonest coordinator sends a prepare to `child`.',
  'rogue sends COMMIT': 'A dishonest coordinator sends COMMIT to `child`.',
  'rogue sends ABORT': 'A dishonest coordinator sends ABORT to `child`.',
  'rogue writes COMMIT': 'A dishonest coordinator writes COMMIT.',
  'rogue writes ABORT': 'A dishonest coordinator writes ABORT.',
  'rogue reports EFFECTUATED': 'A dishonest coordinator reports the outcome EFFECTUATED.',
  'rogue reports ABORTED': 'A dishonest coordinator reports the outcome ABORTED.',
  'rogue reports COMPENSATING': 'A dishonest coordinator reports the outcome COMPENSATING.',
};

const COMPOSITE_SETTINGS: Readonly<Record<CompositeSetting['with'], string>> = {
  children:
    '`count` children must prepare: the first ones of the document, and then copies of the first child, such as `pay-4`.',
  'optional last child': 'The join rule is ALL_THEN_OPTIONAL.',
  'patient coordinator': "The coordinator's deadline comes long after the timers of the children.",
  'no restart of the coordinator': 'The coordinator stays down after a crash, whatever `forMs` says.',
  'split log access': 'The request, the effect and the reply of a call to the log are three steps.',
  'second coordinator': 'A second coordinator begins at `atMs`.',
  'second composite': 'A second composite begins at `atMs`. A fault with `atMs` concerns the first composite.',
  'second composite with the same id': "This is like `second composite`, but with the first composite's id.",
};

const AT_DELEGATOR = 'A person or a job does this at the delegator.';
const FORGERY = 'Evidence arrives that is not bound to this task. `flaw` says why, such as `other task`.';

const TASK_FAULTS: Readonly<Record<TaskPlanEntry['fault'], string>> = {
  ...MESSAGE_FAULTS,
  cancel: 'The delegator revokes the task.',
  crash: 'The party crashes after it has reacted to `afterMessage` messages.',
  partition: 'From the `nth` message on, the sender is cut off. Messages that are sent meanwhile are not counted.',
  'organization gone':
    'The organization is silent until nothing else is left to happen in the run. `atMs` must be a multiple of 60, up to 420.',
  'work delayed': 'A call, an approval or the end of the work takes `delayMs` longer.',
  'call has no effect': 'Inside the organization, a call has no effect.',
  'message to a delegate lost': 'Inside the organization, a message to a delegate is lost.',
  'undo refused': 'The `nth` cancel or compensation is impossible.',
  'undo refused in part': 'The `nth` undo is possible only in part. Only a compensation can be refused in part.',
  'task fails': 'The organization ends the task as failed.',
  'task rejected': 'The organization ends the task as rejected.',
  'run repeats': 'The organization runs the task again.',
  'late answer': 'The result of a canceled task is sent after all.',
  'answer follows the end':
    "The result of a canceled task is sent right after the task's end, if one call both cancels and compensates.",
  'release requested': AT_DELEGATOR,
  'archive job': AT_DELEGATOR,
  reconciliation: AT_DELEGATOR,
  'unasked write-off': AT_DELEGATOR,
  'identity revoked': AT_DELEGATOR,
  'forged acknowledgement': FORGERY,
  'forged declaration': FORGERY,
  'wrong approval': 'An approval arrives that is not bound to this call. `flaw` says why, such as `of another call`.',
};

/** The names and fields of the entries are the same for every document. */
function kindsOfComposite(): readonly EntryKind[] {
  const file = 'examples/invoice-strict.composite.json';
  const document = orThrow(file, readCompositeDocument(readFileSync(file)));
  return compositeEntryKinds(orThrow(file, actOfDocument(document)), [], true);
}

function tableOfEntries(
  kinds: readonly EntryKind[],
  key: EntryKind['key'],
  meanings: Readonly<Record<string, string>>,
): string {
  const rowsOf = ({ names, fields }: EntryKind) => {
    const fieldNames = Object.keys(fields).map((field) => `\`${field}\``);
    return names.map((name): [string, string, string] => [name, fieldNames.join(', ') || 'none', meanings[name] ?? '']);
  };
  const rows = kinds.filter((kind) => kind.key === key).flatMap(rowsOf);
  return markdownTable([`\`${key}\``, 'Fields', 'Meaning'], rows);
}

export function planEntriesPage(): string {
  const ofComposite = kindsOfComposite();
  return `# The entries of a fault plan

A [fault plan](../reference/fast-check.md#a-model) is a list of these entries. An entry must have all fields of its row.

## A composite

[The reference](../reference/fast-check.md#entries-for-a-composite) says how to name a party or a link, and which times are allowed. The faults whose
names begin with \`rogue\` need a draft with \`coordinator=rogue\`.

${tableOfEntries(ofComposite, 'fault', COMPOSITE_FAULTS)}

These entries change the set-up of the run:

${tableOfEntries(ofComposite, 'with', COMPOSITE_SETTINGS)}

## A delegated task

[The reference](../reference/fast-check.md#entries-for-a-delegated-task) has the parties and the times.

${tableOfEntries(TASK_ENTRY_KINDS, 'fault', TASK_FAULTS)}
`;
}
