/**
 * Completes an effects file that has the field `client`, which is a script or a test of the user's. Before the search, `withClientPlayed` watches that client
 * once, repeats its requests to prove that the harness can send them, and writes them as `given` steps and `actions`. Fields that the user has written win over
 * derived ones.
 *
 * A *sketch* has the steps and actions that were derived, and its `doubts` say why they may not do what the client did. `refused(pointer, reason, remedy)`
 * makes the failed form of a `Parsed` result. The *front* is the first service, which gets the requests.
 */

import { readSpec, withProblemsInSource } from '../../../conformance/harness/effects-file/reader/read.ts';
import { routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type EffectsFile, isOwnService } from '../../../conformance/harness/effects-file/system-schema.ts';
import { type Parsed, parsed, pointerOf, refused } from '../../../model/input.ts';
import { type Claims, claimsByProviderChanges, claimsByWords } from './flow.ts';
import { type DraftRunSettings, runDraft } from './learner.ts';
import { type DraftRunner, fileFieldsOf, recordClient, type Sketch, sketchProvenByReplay } from './sketch.ts';

const REMEDY =
  'Name a fixed header under "headers" of the server, and a signature under its "sign". Or write "given" and "actions" in place of "client": finality learn --serve drafts them.';

/** Derives what each action claims from what it changed at the providers. A refund that gives nothing back is a failure, so it claims to undo all the same. */
function claimsOf({ flow, changes }: Sketch, { effects, books }: Spec): Claims {
  if (effects.length === 0) return books.length === 1 ? claimsByWords(flow, books[0]?.name) : new Map();
  const seen = new Map(claimsByProviderChanges(flow, changes));
  for (const part of flow.actions.filter(
    ({ name, template }) => /refund/i.test(name) && changes.get(template)?.length === 0,
  )) {
    const made = effects.filter(
      (effect) => routeOf(effect, 'undo') && part.after.some((each) => seen.get(each.template)?.has(effect.name)),
    );
    const isUndone = flow.actions.some((each) =>
      made.some(({ name }) => seen.get(each.template)?.get(name) === 'gone'),
    );
    if (!isUndone) seen.set(part.template, new Map(made.map(({ name }) => [name, 'gone'])));
  }
  return seen;
}

/** Returns the completed file. The secrets that the client has sent are under `env` of the result. */
export async function withClientPlayed(spec: Spec, place: DraftRunSettings): Promise<Parsed<Spec>> {
  const { written } = spec;
  if (written.client === undefined) return parsed(spec);
  const { client, actions: added = {}, ...file } = written;
  const [{ name: front }] = spec.ownServices;
  const writtenFront = file.services[front] ?? {};
  const serve = isOwnService(writtenFront) ? writtenFront : {};
  const run: DraftRunner = (members, open) =>
    runDraft(place, { ...file, ...members, env: { ...members.env, ...file.env } }, { open });
  const recording = await recordClient(run, client);
  if (!recording.ok) return recording;
  const sketch = await sketchProvenByReplay(run, recording.value, { serve, actions: added });
  const { templates, flow, doubts } = sketch;
  if (doubts.length > 0) return refused('/client', withoutSecretValues(doubts.join('; '), templates.secrets), REMEDY);
  const { serve: server, ...members } = fileFieldsOf(sketch, claimsOf(sketch, spec), { ...file, serve });
  /** Tests that run side by side send their requests in any order, and all shards must have the same plan. */
  const names = Object.keys(members.actions).sort();
  const [unknown] = Object.keys(added).filter((name) => !names.includes(name));
  if (unknown !== undefined)
    return refused(
      pointerOf(['actions', unknown]),
      'The client has no such action.',
      `Write one of: ${names.join(', ')}.`,
    );
  const actions = Object.fromEntries(names.map((name) => [name, { ...members.actions[name], ...added[name] }]));
  const derived: EffectsFile = {
    ...members,
    ...file,
    services: { ...file.services, [front]: server },
    actions,
    env: { ...templates.secrets, ...file.env },
  };
  const { source, lineOf } = spec;
  const read = withProblemsInSource(source, readSpec(JSON.parse(JSON.stringify(derived)), lineOf));
  const notes = [...new Set([...templates.notes, ...flow.notes])];
  return read.ok ? parsed({ ...read.value, source, client, clientNotes: notes }) : read;
}

/** Replaces the secrets in a text by `***`, since a server's error may quote what it was sent. */
export const withoutSecretValues = (text: string, secrets: Readonly<Record<string, string>>): string =>
  Object.values(secrets).reduce((now, secret) => now.replaceAll(placesOf(secret), '***'), text);

/** A few letters are in every sentence, so they count only where a value stands: in quotes, in a path, or after `=` or `:`. */
const placesOf = (secret: string): string | RegExp =>
  /^[a-z]{1,3}$/i.test(secret) ? new RegExp(`(?<=["'=:/])${secret}\\b`, 'g') : secret;
