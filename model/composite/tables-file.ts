/**
 * The file that `finality prove --tables` writes: the machines of a draft as plain transition tables, so that a checker
 * which shares no code with our engines can prove the claims again. docs/reference/tables.md gives the file's meaning.
 */
import { initialTransition, transition } from 'xstate';
import * as z from 'zod';
import { type CompleteTable, eventOfRow, isCompleteTable, stateOfRow } from '../machine/complete-table.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { OUTPUT_TYPES } from '../outputs.ts';
import { foldsOfDraft } from './coordinator.ts';
import type { Draft } from './draft.ts';
import type { JoinRule } from './join-rule.ts';
import { type MachineKind, machineOf } from './machines.ts';
import { hasPlaceholderSender } from './unnamed-senders.ts';

const index = z.int().min(0);
const event = z.looseObject({ type: z.string() });
const tags = z.array(z.string());

const tableSchema = z
  .strictObject({
    source: z
      .enum(['xstate', 'draft file'])
      .describe(
        "`xstate`: XState's own `transition` has computed the table. `draft file`: it is the finished table of an edited machine.",
      ),
    events: z.array(event).describe('Every event that the machine can get.'),
    states: z.array(z.strictObject({ name: z.string(), tags })).describe('The first state is the initial one.'),
    transitions: z
      .array(
        z.strictObject({
          from: index,
          event: index,
          to: index,
          outputs: z.array(z.looseObject({ type: z.enum(OUTPUT_TYPES) })),
        }),
      )
      .describe('A state ignores each event for which it has no transition.'),
  })
  .meta({ id: 'Table' });
type Table = z.infer<typeof tableSchema>;

const foldSchema = z.strictObject({
  event,
  over: z.literal('preparing').optional(),
  tags: tags.readonly(),
  quantifier: z.union([
    z.strictObject({ kind: z.literal('all'), except: index }),
    z.strictObject({ kind: z.literal('some') }),
    z.strictObject({ kind: z.enum(['at_least', 'fewer_than']), count: z.number() }),
  ]),
  needs: tags.readonly().optional(),
  least: z.strictObject({ tags: tags.readonly(), count: z.number() }).optional(),
  optionalTags: tags.readonly().optional(),
});

/** What the composite's document adds to the draft. */
export interface TabledComposite {
  readonly joinRule: JoinRule;
  readonly hasUnpreparedChild: boolean;
  /** The draft's file adds roles, of which the tables show at most the calls. */
  readonly hasRoles?: boolean;
}

/**
 * The ways in which a draft or a composite can differ from the plain model, and that no table shows. A sweeper is an operator that
 * keeps trying to abort. A6 and A7 are assumptions of closure: the log answers in the end, and a child prepares or a coordinator
 * tries to decide. Composites interact if the log's key (`cdlKey`) is their id alone, or if a decision may end another composite's
 * promise.
 */
const HAS_FEATURE = {
  'dishonest coordinator': ({ rules }) => rules.coordinator === 'rogue',
  sweeper: ({ rules }) => rules.abortWriters === 'and_sweeper',
  'mitigation profile': ({ rules }) => rules.profile !== 'strict',
  'no A7': ({ switches }) => switches.A7 === 'off',
  'no A6 for children': ({ switches }) => switches.A6_scope === 'global',
  'no log': ({ rules }) => rules.profile === 'mitigation_nocdl',
  'children that cannot prepare': (_, { hasUnpreparedChild }) => hasUnpreparedChild,
  'interacting composites': ({ rules }) => rules.cdlKey === 'id' || rules.decisionFor === 'whatever_is_pending',
  firstChild: ({ written }) => written?.starts?.firstChild !== undefined,
  lastChild: ({ written }) => written?.starts?.lastChild !== undefined,
  'messages to all children': ({ written }) => written?.machines.child?.alphabet.some(hasPlaceholderSender) === true,
  roles: (_, { hasRoles }) => hasRoles === true,
} as const satisfies Readonly<Record<string, (draft: Draft, composite: TabledComposite) => boolean>>;

const FORMAT = 'composite-finality/tables';

const tablesFileSchema = z.strictObject({
  format: z.literal(FORMAT),
  version: z.literal(1),
  draft: z.string().describe('The name of the draft.'),
  features: z
    .array(z.string())
    .describe(
      'The ways in which this draft differs from the plain model. A checker must refuse a feature that it does not cover.',
    ),
  starts: z
    .strictObject({ firstChild: index.optional(), lastChild: index.optional() })
    .optional()
    .describe("The initial state of the first and of the last required child, in the child's table."),
  folds: z.array(foldSchema).describe('The conditions on all children that the head can wait for.'),
  machines: z.strictObject({
    head: tableSchema,
    leg: tableSchema,
    child: tableSchema,
    log: tableSchema,
    operator: tableSchema,
  }),
});
export type TablesFile = z.infer<typeof tablesFileSchema>;

export const tablesJsonSchema = (): object => z.toJSONSchema(tablesFileSchema, { target: 'draft-2020-12' });

export function tablesFileOf(draft: Draft, composite: TabledComposite): TablesFile {
  function tableOf(kind: MachineKind): Table {
    const source = machineOf(draft, kind);
    const table = isCompleteTable(source) ? tableOfEditedMachine(source) : tableOfBuiltInMachine(source);
    const hasEffect = ({ from, to, outputs }: Table['transitions'][number]): boolean =>
      from !== to || outputs.length > 0;
    return { ...table, transitions: table.transitions.filter(hasEffect) };
  }
  const features = Object.entries(HAS_FEATURE).flatMap(([name, has]) => (has(draft, composite) ? name : []));
  const { starts = {} } = draft.written ?? {};
  return {
    format: FORMAT,
    version: 1,
    draft: draft.name,
    features,
    ...(Object.keys(starts).length > 0 && { starts }),
    folds: foldsOfDraft(draft, composite.joinRule).map((fold) => foldSchema.parse(fold)),
    machines: {
      head: tableOf('head'),
      leg: tableOf('leg'),
      child: tableOf('child'),
      log: tableOf('log'),
      operator: tableOf('operator'),
    },
  };
}

/** Drafts whose rules agree share their machines, and so their tables. */
const tablesByMachine = new WeakMap<RoleMachine, Table>();

function tableOfBuiltInMachine(role: RoleMachine): Table {
  return tablesByMachine.getOrInsertComputed(role, () => tableByXState(role));
}

/** An output of a machine is an XState action with the output's type and fields. */
interface NamedAction {
  readonly type: string;
  readonly params: object | undefined;
}

/** Explores the chart with nothing but XState's pure functions, so that the table does not rest on our compiled ones. */
function tableByXState({ machine, alphabet }: RoleMachine): Table {
  const [initial] = initialTransition(machine);
  const nameOf = ({ value, context }: typeof initial): string => JSON.stringify([value, context]);
  const snapshots = [initial];
  const indexByName = new Map([[nameOf(initial), 0]]);
  const transitions: Table['transitions'] = [];
  for (const [from, snapshot] of snapshots.entries()) {
    for (const [eventIndex, each] of alphabet.entries()) {
      const [next, actions] = transition(machine, snapshot, each);
      const to = indexByName.get(nameOf(next)) ?? snapshots.push(next) - 1;
      indexByName.set(nameOf(next), to);
      const outputs = actions.flatMap(({ type, params }: NamedAction) => {
        const outputType = OUTPUT_TYPES.find((known) => known === type);
        return outputType === undefined ? [] : { type: outputType, ...params };
      });
      transitions.push({ from, event: eventIndex, to, outputs });
    }
  }
  const states = snapshots.map((snapshot) => ({ name: nameOf(snapshot), tags: [...snapshot.tags] }));
  return { source: 'xstate', events: alphabet.map((each) => ({ ...each })), states, transitions };
}

const tableOfEditedMachine = (table: CompleteTable): Table => ({
  source: 'draft file',
  events: table.alphabet.map((each) => ({ ...each })),
  states: table.states.map(({ key, tags: own }) => ({ name: key, tags: [...own] })),
  transitions: table.rows.map(([row, to, outputs]) => ({
    from: stateOfRow(table, row),
    event: eventOfRow(table, row),
    to,
    outputs: outputs.map((each) => ({ ...each })),
  })),
});
