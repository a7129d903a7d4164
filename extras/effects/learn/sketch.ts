/**
 * Turns a recording into a *sketch*, which has the steps and actions of a draft, for `server.ts` and `client.ts`. `templates.ts` generalizes the requests, and
 * `flow.ts` sorts them. `sketchProvenByReplay` also proves that the harness can send them in the client's place, and learns what each changes at the providers.
 *
 * A template's `flaws` say why the harness cannot send it as the client did. `key` says where a request has its idempotency key, and `keyForm` how that is
 * spelt. A run's `unjudged` says why it has no verdict, or is null.
 */
import { isDeepStrictEqual } from 'node:util';
import type { EffectsFile } from '../../../conformance/harness/effects-file/system-schema.ts';
import { isObject, leavesOf, placeholdersIn } from '../../../conformance/io/values.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { RunSummary } from '../search/run.ts';
import {
  driverOfWork,
  type ReplayFindings,
  recordThroughProxy,
  replayRequests,
  type SessionWork,
} from './draft-runs.ts';
import type { Recording } from './exchange.ts';
import { type Claims, type Flow, flowOf, isAboutResource, requestsUpTo, stepOf, writtenFlow } from './flow.ts';
import {
  NAME_REPLACEMENT_LEVELS,
  type NameReplacementLevel,
  type Templates,
  templatesOf,
  type UserWrittenFields,
} from './templates.ts';

export interface Sketch extends ReplayFindings {
  readonly templates: Templates;
  readonly flow: Flow;
  /** Why the draft may not do what the client did. */
  readonly doubts: readonly string[];
}

/** Runs the server once, under a file that has these fields too. `open` makes the driver of the run. */
export type DraftRunner = (
  members: Partial<EffectsFile>,
  open: ReturnType<typeof driverOfWork>,
) => Promise<RunSummary | undefined>;

/** Does the work in one run. Returns why it could not be done, or null if it could. */
export const whySessionWorkFails = async (
  run: DraftRunner,
  members: Partial<EffectsFile>,
  work: SessionWork,
): Promise<string | null> => ((await run(members, driverOfWork(work))) ?? { unjudged: 'it was interrupted' }).unjudged;

export async function recordClient(run: DraftRunner, command: string): Promise<Parsed<Recording>> {
  let recording: Recording | undefined;
  const why = await whySessionWorkFails(run, {}, async (session) => {
    recording = { exchanges: await recordThroughProxy(session, command), notes: [], order: session.context.order };
  });
  const remedy =
    'The client must send its requests to the URL in the variable BASE_URL, start no server of its own, and exit with 0.';
  if (why !== null || recording === undefined) return refused('', `${why}`, /^the client/.test(`${why}`) ? remedy : '');
  return recording.exchanges.length === 0
    ? refused('', 'the client sent no request to the server', remedy)
    : parsed(recording);
}

const MAX_READS = 8;

export const readsOf = ({ parts }: Flow) => parts.filter((part) => part.kind === 'read' && isAboutResource(part));

function doubtsAbout(flow: Flow): readonly string[] {
  const sent = flow.parts.filter(({ kind }) => kind !== 'read');
  const isPersonal = sent.some(
    ({ template, keep }) =>
      (template.isWrite && Object.keys(keep).length > 0) ||
      template.answer.headers?.['set-cookie'] !== undefined ||
      placeholdersIn(JSON.stringify(template.written)).some((name) => /^order(\.|$)/.test(name)),
  );
  return [
    ...sent.flatMap(({ template }) =>
      template.flaws.map((flaw) => `the harness cannot send ${template.written.call} as the client did: ${flaw}`),
    ),
    ...(flow.actions.length === 0 ? ['no request but a login has written anything and got a success'] : []),
    ...(isPersonal || flow.actions.length === 0
      ? []
      : ['nothing in the requests tells two customers apart: put {order} where they name the order']),
  ];
}

/** Makes a sketch without running the server, so the recording's own responses are all that is known. */
export function sketchOf(recording: Recording, own: NameReplacementLevel, file: UserWrittenFields): Sketch {
  const templates = templatesOf(recording, own, file);
  const flow = flowOf(templates.all, new Map());
  const samples = readsOf(flow).map(({ template, after }) => ({
    read: template,
    done: after,
    json: template.answer.json,
  }));
  return { templates, flow, changes: new Map(), matchers: new Map(), samples, doubts: doubtsAbout(flow) };
}

/**
 * Sends each action, with all before it, to a new server. If one fails, it tries again with fewer of the client's names replaced by `{order}`
 * (`NAME_REPLACEMENT_LEVELS`).
 */
export async function sketchProvenByReplay(
  run: DraftRunner,
  recording: Recording,
  file: UserWrittenFields,
): Promise<Sketch> {
  const sketches: Sketch[] = [];
  for (const own of NAME_REPLACEMENT_LEVELS) {
    const { templates, flow } = sketchOf(recording, own, file);
    const writtenIn = ({ all }: Templates) => all.map(({ written }) => written);
    if (sketches.some((each) => isDeepStrictEqual(writtenIn(each.templates), writtenIn(templates)))) continue;
    const { key, keyForm, secrets } = templates;
    const reads = [
      ...new Map(readsOf(flow).map(({ template }) => [JSON.stringify(template.written), template])).values(),
    ];
    const found: ReplayFindings = { changes: new Map(), matchers: new Map(), samples: [] };
    const failures = new Set<string>();
    for (const last of flow.actions.filter((action) => !flow.actions.some(({ after }) => after.includes(action)))) {
      const path = requestsUpTo(flow, last);
      const members = { key, keyForm, env: secrets, given: path.map(stepOf) };
      const why = await whySessionWorkFails(run, members, (session) =>
        replayRequests(session, path, reads.slice(0, MAX_READS), found),
      );
      if (why !== null) failures.add(`when the harness sent the requests by itself, ${why}`);
    }
    /** A step that has turned out to have an effect is an action. */
    const known = flowOf(templates.all, found.changes);
    const sketch = { ...found, templates, flow: known, doubts: [...doubtsAbout(known), ...failures] };
    if (failures.size === 0) return sketch;
    sketches.push(sketch);
  }
  return sketches.reduce((best, each) => (each.changes.size > best.changes.size ? each : best));
}

/** Returns the fields of the effects file. A header that all actions have moves to the server, `serve`, where books and invariants get it too. */
export function fileFieldsOf(
  { templates: { key, keyForm }, flow }: Sketch,
  claims: Claims,
  file: Pick<UserWrittenFields, 'serve'> & Pick<EffectsFile, 'books'>,
) {
  const [first, ...others] = flow.actions.map(({ template }) => template.written.headers ?? {});
  const common = Object.entries(first ?? {}).filter(
    ([name, value]) => name !== 'content-type' && others.every((each) => each[name] === value),
  );
  const without = <Part>(part: Part): Part => {
    if (!isObject(part) || !isObject(part.headers)) return part;
    const own = Object.entries(part.headers).filter(
      (header) => !common.some((each) => isDeepStrictEqual(each, header)),
    );
    return { ...part, headers: own.length === 0 ? undefined : Object.fromEntries(own) };
  };
  const each = <Part>(parts: Readonly<Record<string, Part>>) =>
    Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, without(part)]));
  const { given, actions } = writtenFlow(flow, claims);
  const headers = { ...Object.fromEntries(common), ...file.serve?.headers };
  return {
    serve: { ...file.serve, ...(leavesOf(headers).length > 0 && { headers }) },
    ...(flow.actions.some(({ template }) => template.hasKey) && { key, keyForm }),
    ...(given.length > 0 && { given: given.map(without) }),
    actions: each(actions),
    ...(file.books !== undefined && { books: each(file.books) }),
  };
}
