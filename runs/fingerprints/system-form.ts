/**
 * Makes the normal form of the test in a user's system, protocol or draft: its faults, bounds and properties, but not its machines, which are what is tested.
 * Policies store these names and digests, so a change here makes the gate refuse users' runs.
 */

import type { Draft } from '../../model/composite/draft.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { isObjectPrototype } from '../../model/json/plain-object.ts';
import { isOfXState } from '../../model/machine/written-parts.ts';
import type { RoleDefinition, SystemDefinition } from '../../model/system/definition.ts';
import { defaultNetworkCapacity, partyIdsOfRole } from '../../model/system/model.ts';
import { parametersOf } from '../../model/system/parameters.ts';
import { IN_DEPTH, OR_ITS_SOURCE, pathsLike, type TestForm } from '../../properties/results/test-form.ts';
import { digestedFiles, digestOfAll, filesOfOptions } from './asked-files.ts';
import { digestibleValueOf } from './closure.ts';
import { readHiddenParts } from './in-depth.ts';
import { scriptsOf } from './internals.ts';
import { normalFormOf, shortDigest } from './test-form.ts';

/** These paths are left out: the machines and what follows from them, names, and a symmetry that the engine tests. */
export const LEFT_OUT = pathsLike('(name|names|charts|pieces|unchecked|spare)', 'roles.*.(machine|durable|symmetric)');

type Invariant = Readonly<Record<'stands' | 'without', readonly string[]>>;

type Entry = readonly [name: string, digest: string];

/**
 * Returns the value's digest, and a second one if the first does not cover all of it. The second one's name ends in `IN_DEPTH` if the hidden parts could be
 * read, and in `OR_ITS_SOURCE` if the source files are digested instead. `file` is the name of the system or draft.
 */
function entriesOf(name: string, value: unknown, file: string): readonly Entry[] {
  const plain: Entry = [name, shortDigest(digestibleValueOf(value))];
  const deep = readHiddenParts(value);
  if (deep.kind === 'plain') return [plain];
  const shortName = name.slice(0, 100);
  if (deep.kind === 'read') return [plain, [shortName + IN_DEPTH, shortDigest(deep.meaning)]];
  /** A definition that was given as a value has no file. */
  const source = digestOfAll(digestedFiles(filesOfOptions({ draft: file }))) ?? scriptsOf(deep.functions);
  return [plain, [shortName + OR_ITS_SOURCE, shortDigest(source)]];
}

/** Items under their names, so that their order does not count. Undefined if there are none. */
export function digestsByName<Item>(
  items: readonly Item[],
  entryOf: (item: Item, index: number) => readonly [string, unknown],
  file = '',
) {
  const all = new Map<string, readonly string[]>();
  for (const [name, value] of items.map(entryOf))
    for (const [key, digest] of entriesOf(name.replace(/[^\w -]/g, '_'), value, file))
      all.set(key, [...(all.get(key) ?? []), digest]);
  return all.size === 0 ? undefined : Object.fromEntries(all);
}

/** Drops the field `readsOthers` from an event or a fault, since it only turns a warning off. */
export const withoutReadsOthers = (event: object): object =>
  'when' in event ? Object.fromEntries(Object.entries(event).filter(([field]) => field !== 'readsOthers')) : event;

/** The role of a draft learns the number of children, which is no part of the draft. So its input is digested for this one. */
const COMPOSITE = { children: 2 };

function ofRole(
  name: string,
  role: RoleDefinition<RoleDefinition['machine'], never, [typeof COMPOSITE]>,
  file: string,
): object {
  const { count = 1, input, spontaneous = [], faults = [] } = role;
  const byType = (each: object) =>
    [String(Object(each).type ?? Object(each).event?.type), withoutReadsOthers(each)] as const;
  return {
    ...role,
    count,
    input: digestsByName(
      partyIdsOfRole(name, role),
      (id, index) => [`${index + 1}`, input?.(index, id, COMPOSITE)],
      file,
    ),
    invokes: digestsByName(Object.entries(role.invokes ?? {}), (entry) => entry, file),
    spontaneous: digestsByName(spontaneous, byType, file),
    faults: digestsByName(faults, byType, file),
    ends: typeof role.ends === 'function' ? digestsByName([role.ends], (ends) => ['where', ends], file) : role.ends,
  };
}

/** XState's own actions and guards stand for what they were given, since their code differs between its versions. */
function asWritten(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(asWritten);
  const fields = Object.entries(Object(part));
  const isBuiltIn = fields.some(([name]) => isOfXState(part, name));
  if (!isBuiltIn && (Object(part) !== part || !isObjectPrototype(Object.getPrototypeOf(part)))) return part;
  const own = fields.filter(([name]) => !isOfXState(part, name)).map(([name, value]) => [name, asWritten(value)]);
  /** Only their names tell `and` from `or`, and a bundler may add digits to those. */
  return [isBuiltIn ? Object(part).name.replace(/\d+$/, '') : '', Object.fromEntries(own)];
}

/** Unlike the machine of a role, an observer is a part of the test. */
function ofObserver({ config, implementations }: RoleDefinition['machine']): unknown {
  const { description: _, ...chart } = config;
  return asWritten([chart, implementations.actions, implementations.guards]);
}

/** `isLossy`: whether messages are lost and repeated if the network does not say. */
export function normalFormOfDefinition(definition: SystemDefinition, file = '', isLossy = false): TestForm {
  const { roles, network: { order = 'none', capacity, ...network } = {}, faults = {}, within, properties } = definition;
  const { loses = isLossy, repeats = isLossy, timely = false } = network;
  const extraCapacity = capacity === undefined ? 0 : capacity - defaultNetworkCapacity(order);
  const fields = {
    ...definition,
    parameters: parametersOf(definition),
    roles: Object.fromEntries(Object.entries(roles).map(([name, role]) => [name, ofRole(name, role, file)])),
    network: { ...network, loses, repeats, timely, reorders: order === 'none', extraCapacity },
    faults: Object.fromEntries(Object.entries(faults).filter(([, times]) => JSON.stringify(times) !== '{}')),
    ...(within && Object.fromEntries(entriesOf('within', within, file))),
    properties: digestsByName(Object.entries(properties), (entry) => entry, file),
    observers: digestsByName(
      Object.entries(definition.observers ?? {}),
      ([name, machine]) => [name, ofObserver(machine)],
      file,
    ),
  };
  return normalFormOf(fields, LEFT_OUT);
}

/**
 * Makes the form for a draft and the document that it runs. With a draft file, the draft is what is tested, so the document and the switches are the test.
 * With a built-in draft, the document is what is tested, and only its invariants count.
 */
export function normalFormOfDraft(draft: Draft | FamilyDraft, document?: unknown): TestForm | undefined {
  const { invariants: all, ...rest }: { readonly invariants?: readonly Invariant[] } = Object(document);
  const invariants =
    all &&
    normalFormOf({
      invariants: digestsByName(all, (each) => [
        [...each.stands, 'without', ...each.without].join(' ').slice(0, 128),
        each,
      ]),
    });
  const { written } = draft;
  if (written === undefined) return invariants;
  const open = 'open' in draft ? draft.open : {};
  const own = normalFormOfDefinition({ roles: {}, properties: {}, ...open } as SystemDefinition, draft.name, true);
  return { ...normalFormOf({ 'extends or switches': written.from, document: rest }), ...invariants, ...own };
}
