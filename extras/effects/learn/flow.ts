/**
 * Sorts a client's requests, which `templates.ts` has generalized, into the *flow* of a draft: the steps of `given`, which only prepare, the actions, which get
 * faults, and the reads. For example, a login and `POST /carts` become steps, and `POST /carts/{cart}/checkout` an action. It also works out which action comes
 * after which, and what each *claims*: the state in which it leaves each effect. `sketch.ts` calls it.
 *
 * A template's `gives` are the values that later requests take from its response, and its `session` counts the client's sessions. It `isLookup` if it is a
 * POST that only asks, and `isNamed` if the user's file has an action of its name.
 */
import { isDeepStrictEqual } from 'node:util';
import type { WrittenAction, WrittenStep } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { EffectChange, EffectState } from '../../../conformance/harness/events/events.ts';
import { shortListOf } from './exchange.ts';
import type { Template } from './templates.ts';
import { appendUnder } from './text-index.ts';
import { type PlaceholderValue, UniqueNames } from './values.ts';
import { ABORTS, COMMITS, HOLDS, LOGS_IN, MAKES, REGISTERS, UNDOES } from './words.ts';

/** A request of the draft. It stands for all recorded requests with the same purpose, for whichever order. */
export interface FlowRequest {
  readonly name: string;
  readonly template: Template;
  readonly kind: 'step' | 'action' | 'read';
  /** All actions that must be done first, in their order. */
  readonly after: readonly FlowRequest[];
  /** Only for an action: the steps that it needs, and that can be taken only after another action. */
  readonly steps: readonly FlowRequest[];
  /** The values that later requests need from its response: for each name, where the response has the value. */
  readonly keep: Record<string, string>;
}

/** What each request has changed at the providers. */
export type ChangesByTemplate = ReadonlyMap<Template, readonly EffectChange[]>;

export interface Flow {
  readonly parts: readonly FlowRequest[];
  readonly actions: readonly FlowRequest[];
  /** The steps at the start. */
  readonly given: readonly FlowRequest[];
  readonly notes: readonly string[];
}

const resourcesOf = ({ uses }: Template) => [...uses].filter(({ namesResource }) => namesResource);
const namedBy = (template: Template) => [...template.gives, ...resourcesOf(template)];
export const isAboutResource = ({ template }: FlowRequest): boolean => resourcesOf(template).length > 0;

/** Returns, for each value, the index of the last write that sends it. */
function lastWritesOf(templates: readonly Template[]): ReadonlyMap<PlaceholderValue, number> {
  const usesOf = ({ isWrite, isLookup, uses }: Template) => (isWrite && !isLookup ? [...uses] : []);
  return new Map(templates.flatMap((template, index) => usesOf(template).map((value) => [value, index] as const)));
}

/**
 * Tracks which earlier requests a request depends on. Requests belong to one order if they name the same resource. One that names none belongs to all actions
 * of its session.
 */
class Predecessors {
  private readonly byValue = new Map<PlaceholderValue, Set<FlowRequest>>();
  private session: number | undefined;
  private readonly actionsOfSession = new Set<FlowRequest>();
  private readonly namelessActionsOfSession = new Set<FlowRequest>();

  of(template: Template, bySession: boolean): ReadonlySet<FlowRequest> {
    const naming = [...template.uses].flatMap((value) => [...(this.byValue.get(value) ?? [])]);
    if (!bySession || template.session !== this.session) return new Set(naming);
    const ofSession = resourcesOf(template).length === 0 ? this.actionsOfSession : this.namelessActionsOfSession;
    return new Set([...naming, ...ofSession]);
  }

  /** A request that names the same resource as a read comes after the actions that this read came after. */
  addRead(template: Template, earlierAction: FlowRequest): void {
    for (const value of namedBy(template)) this.link(value, earlierAction);
  }

  add(template: Template, part: FlowRequest): void {
    if (template.session !== this.session) {
      this.session = template.session;
      this.actionsOfSession.clear();
      this.namelessActionsOfSession.clear();
    }
    const named = namedBy(template);
    for (const value of named) this.link(value, part);
    if (part.kind !== 'action') return;
    this.actionsOfSession.add(part);
    if (named.length === 0) this.namelessActionsOfSession.add(part);
  }

  private link(value: PlaceholderValue, part: FlowRequest): void {
    this.byValue.set(value, (this.byValue.get(value) ?? new Set()).add(part));
  }
}

/** Returns those of the actions that no other one of them comes after. The actions must be in their order. */
function lastOf(actions: readonly FlowRequest[]): readonly FlowRequest[] {
  const covered = new Set<FlowRequest>();
  for (const part of actions.toReversed()) if (!covered.has(part)) for (const each of part.after) covered.add(each);
  return actions.filter((part) => !covered.has(part));
}

const isHold = ({ word, isWrite, isLogin }: Template): boolean => isWrite && !isLogin && HOLDS.test(word);

/**
 * A write is a step only if it logs in, or if it makes something that later requests name and changes nothing at a provider. Any other write is an action, so
 * that it gets faults.
 */
function kindOf(template: Template, changes: ChangesByTemplate, isNeeded: boolean): FlowRequest['kind'] {
  const { word, isWrite, gives, answer } = template;
  if (template.isNamed || (changes.get(template)?.length ?? Number(template.hasEffect)) > 0) return 'action';
  if (LOGS_IN.test(word) || (isWrite && REGISTERS.test(word))) return isWrite || gives.length > 0 ? 'step' : 'read';
  if (template.isLookup) return gives.length > 0 || isNeeded ? 'step' : 'read';
  if (!isWrite) return gives.length > 0 || (isNeeded && answer.headers?.['set-cookie'] !== undefined) ? 'step' : 'read';
  const isNamedLikeAction = isHold(template) || [MAKES, COMMITS, UNDOES, ABORTS].some((words) => words.test(word));
  return gives.length > 0 && !isNamedLikeAction && isNeeded ? 'step' : 'action';
}

const routeOf = ({ written, word }: Template): string => `${written.call} ${word}`;

export function flowOf(templates: readonly Template[], changes: ChangesByTemplate): Flow {
  const parts: FlowRequest[] = [];
  const places = new Map<FlowRequest, number>();
  const inOrder = (some: Iterable<FlowRequest>) =>
    [...new Set(some)].sort((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0));
  const partsByRoute = new Map<string, FlowRequest[]>();
  const predecessors = new Predecessors();
  const lastWrites = lastWritesOf(templates);
  const actionNames = new UniqueNames();
  const merged: string[] = [];
  for (const [index, template] of templates.entries()) {
    if (template.isWrite && /log.?out|sign.?out/i.test(template.word)) continue;
    const isNeeded = template.isWrite
      ? namedBy(template).some((value) => (lastWrites.get(value) ?? 0) > index)
      : template.session !== templates[index - 1]?.session;
    const kind = kindOf(template, changes, isNeeded);
    const bySession = kind !== 'step' || !template.isWrite;
    const earlier = inOrder(predecessors.of(template, bySession));
    const after = inOrder(
      lastOf(earlier).flatMap((part) => (part.kind === 'action' ? [...part.after, part] : part.after)),
    );
    const keep = Object.assign({}, ...template.gives.map((each) => each.keep));
    const isSame = (part: FlowRequest) => isDeepStrictEqual(part.template.written, template.written);
    const keepsSame = (part: FlowRequest) => Object.keys(keep).some((name) => name in part.keep);
    const keepsOther = (part: FlowRequest) =>
      Object.values(keep).some((source) => Object.values(part.keep).includes(String(source)));
    const sameRoute = kind === 'read' ? [] : (partsByRoute.get(routeOf(template)) ?? []);
    const sameAs = sameRoute.find((part) => {
      if (part.kind !== 'action') return keepsSame(part) || (isSame(part) && !keepsOther(part));
      /** The request is merged with an earlier action if it is the same request again, or has the same position in another order. */
      if (after.includes(part)) return isSame(part) || keepsSame(part) || MAKES.test(template.word);
      return after.length === part.after.length && after.every((each, place) => part.after[place] === each);
    });
    if (sameAs !== undefined && !isSame(sameAs)) merged.push(sameAs.name);
    const name = kind === 'action' && sameAs === undefined ? actionNames.take(template.word) : template.word;
    const steps = earlier.filter((each) => each.kind === 'step' && each.after.length > 0);
    const part = sameAs ?? { name, template, kind, after, steps, keep };
    if (sameAs === undefined) {
      places.set(part, parts.push(part));
      if (kind !== 'read') appendUnder(partsByRoute, routeOf(template), part);
    }
    Object.assign(part.keep, keep);
    if (part.kind !== 'read') predecessors.add(template, part);
    else for (const action of lastOf(after)) predecessors.addRead(template, action);
  }
  const lookUps = parts.filter(({ kind, template }) => template.isLookup && kind !== 'action').map(({ name }) => name);
  return {
    parts,
    actions: parts.filter(({ kind }) => kind === 'action'),
    given: parts.filter(({ kind, after }) => kind === 'step' && after.length === 0),
    notes: [
      ...(merged.length === 0 ? [] : [`left out: further requests with other values for ${shortListOf(merged)}`]),
      ...(lookUps.length === 0 ? [] : [`taken for look-ups, which get no faults: ${shortListOf(lookUps)}`]),
    ],
  };
}

/** Returns the requests that lead from the start to an action's end. */
export const requestsUpTo = ({ given }: Flow, action: FlowRequest): readonly FlowRequest[] => [
  ...given,
  ...[...action.after, action].flatMap((each) => [...each.steps, each]),
];

export type Claims = ReadonlyMap<Template, ReadonlyMap<string, EffectState>>;

/** Derives the claims from what the providers saw. An action that gives back only a part claims nothing. */
export const claimsByProviderChanges = ({ actions }: Flow, changes: ChangesByTemplate): Claims =>
  new Map(
    actions.map((part) => {
      const whole = (changes.get(part.template) ?? []).filter(({ isPart, isRest }) => !isPart && !isRest);
      return [part.template, new Map(whole.map(({ effect, to }) => [effect, to]))];
    }),
  );

/** Guesses the claims from the words of the routes. There is then one effect, by default with the name of the action that makes it. */
export function claimsByWords({ actions }: Flow, effect: string | undefined): Claims {
  const undoes = ({ name }: FlowRequest) => UNDOES.test(name) || ABORTS.test(name);
  /** A hold begins the effect only if something decides it, and if it does not follow a payment as its confirmation. */
  const isFirstHold = (part: FlowRequest) =>
    isHold(part.template) &&
    !part.after.some(({ name }) => MAKES.test(name)) &&
    actions.some((each) => each.after.includes(part) && (COMMITS.test(each.name) || undoes(each)));
  const isMaker = (part: FlowRequest) => (MAKES.test(part.name) || isFirstHold(part)) && !undoes(part);
  const makers = actions.filter(
    (part) =>
      isMaker(part) && !actions.some((each) => isMaker(each) && each.after.includes(part) && !COMMITS.test(each.name)),
  );
  const maker = makers[0] ?? actions.findLast((part) => !undoes(part)) ?? actions[0];
  const later = actions.filter(({ after }) => maker !== undefined && after.includes(maker));
  const commits = later.filter(({ name }) => COMMITS.test(name));
  /** What is confirmed and then captured is only held until the capture. */
  const commit =
    commits.find(({ name }) => /capture/i.test(name)) ??
    commits.find(({ name }) => !/confirm/i.test(name)) ??
    commits[0];
  const stateAfter = (part: FlowRequest): EffectState | undefined => {
    if (part === maker || part === commit) return part === (commit ?? maker) ? 'stands' : 'held';
    if (commits.includes(part) && commit?.after.includes(part)) return 'held';
    return later.includes(part) && undoes(part) ? 'gone' : undefined;
  };
  return new Map(
    actions.map((part) => [
      part.template,
      new Map([stateAfter(part) ?? []].flat().map((to) => [effect ?? maker?.name ?? '', to])),
    ]),
  );
}

export const stepOf = ({ template, keep }: FlowRequest): WrittenStep => ({
  ...template.written,
  ...(Object.keys(keep).length > 0 && { keep }),
});

const oneOrMore = (member: string, names: readonly string[]) =>
  names.length === 0 ? {} : { [member]: names.length === 1 ? names[0] : names };

function actionOf(part: FlowRequest, claims: ReadonlyMap<string, EffectState>, hasKeys: boolean): WrittenAction {
  const { after, template } = part;
  const named = (state: EffectState) => [...claims].flatMap(([effect, to]) => (to === state ? effect : []));
  const direct = lastOf(after);
  /** The harness sends its key with every action, but the server need not heed it where the client sent none. */
  const unkeyed: WrittenAction = claims.size === 0 ? { idempotent: false } : { without: ['other-payload'] };
  return {
    ...stepOf(part),
    ...oneOrMore(
      'after',
      direct.map(({ name }) => name),
    ),
    ...oneOrMore('holds', named('held')),
    ...oneOrMore('makes', named('stands')),
    ...oneOrMore('undoes', named('gone')),
    ...(template.answer.status === 202 && { pending: { status: 202 } }),
    ...(hasKeys && !template.hasKey && unkeyed),
  };
}

export function writtenFlow(
  { given, actions }: Flow,
  claims: Claims,
): { given: WrittenStep[]; actions: Record<string, WrittenAction> } {
  const hasKeys = actions.some(({ template }) => template.hasKey);
  return {
    given: [
      ...given.map(stepOf),
      ...actions.flatMap(({ name, steps }) => steps.map((step) => ({ ...stepOf(step), before: name }))),
    ],
    actions: Object.fromEntries(
      actions.map((part) => [part.name, actionOf(part, claims.get(part.template) ?? new Map(), hasKeys)]),
    ),
  };
}
