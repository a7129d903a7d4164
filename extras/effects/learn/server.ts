/**
 * `finality learn` for a server. It gets a recording, or makes one by watching a client. It then looks for the server's webhook route, repeats the requests to
 * learn their effects (`sketch.ts`), declines each call once to find the undos, and writes the effects file. Without a command for the server nothing is run,
 * and the effects are guessed from the words in the routes.
 *
 * A sketch's `doubts` say why the draft may not do what the client did, and its `matchers` recognize a provider's failure that the server passes on.
 * `refused(pointer, reason, remedy)` makes the failed form of a `Parsed` result.
 */

import { PAYMENT_PRESETS } from '../../../conformance/harness/effects-file/provider-schema.ts';
import { FORMAT } from '../../../conformance/harness/effects-file/schema.ts';
import type { EffectsFile, WrittenOwnService } from '../../../conformance/harness/effects-file/system-schema.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { bookOf } from './books.ts';
import { withoutSecretValues } from './client.ts';
import { withClock } from './clock.ts';
import type { Recording } from './exchange.ts';
import { claimsByProviderChanges, claimsByWords } from './flow.ts';
import type { GuessedProviders } from './guess.ts';
import { pathPrefixesOf, probeForWebhookPath, usualWebhookPaths, withWebhook } from './hooks.ts';
import { commandOf, Learner, type LearnOptions, problemsIn, runDraft, SERVER, settingsOf } from './learner.ts';
import {
  type DraftRunner,
  fileFieldsOf,
  recordClient,
  type Sketch,
  sketchOf,
  sketchProvenByReplay,
  whySessionWorkFails,
} from './sketch.ts';
import { MAILS } from './words.ts';

export interface ServerOptions extends LearnOptions {
  /** How the server is started. Without it, nothing is run. */
  readonly serve: WrittenOwnService | undefined;
  /** The client's requests. Without a recording, `command` is run as the client. */
  readonly recording: Recording | undefined;
  /** The path at which the server takes webhooks. Without it, the usual ones are tried. */
  readonly webhook?: string | undefined;
}

const UNKNOWN_SERVER = { run: 'npm start', port: 'env:PORT' };
/** This stands in for a book that was not found. It fails, so no run gets a verdict until the user has replaced it. */
const NO_BOOKS = {
  run: 'echo "write here how to count this effect: see docs/extras/effects/applications.md" >&2; exit 1',
};

/** Writes the file. What the actions claim comes from their changes at providers if there were any, and otherwise from their words. */
function fileOf(
  sketch: Sketch,
  { services, effects, guessed }: GuessedProviders,
  serve: WrittenOwnService,
): EffectsFile {
  const { templates, flow, changes, samples, matchers } = sketch;
  const hasProviderChanges = [...changes.values()].flat().length > 0;
  const claims = hasProviderChanges
    ? claimsByProviderChanges(flow, changes)
    : claimsByWords(flow, Object.keys(effects)[0]);
  const claimed = [...new Set([...claims.values()].flatMap((each) => [...each.keys()]))];
  const found = claimed
    .filter((name) => !MAILS.test(name) || !hasProviderChanges)
    .slice(0, 1)
    .map((name) => [name, bookOf(name, claims, samples)] as const);
  const books = Object.fromEntries(
    found.flatMap(([name, book]) => (book === undefined && name in effects ? [] : [[name, book ?? NO_BOOKS]])),
  );
  const optionalEffects = Object.keys(effects).filter(
    (name) => !claimed.includes(name) || (MAILS.test(name) && claimed.length > 1),
  );
  const { serve: server, ...members } = fileFieldsOf(sketch, claims, {
    serve,
    ...(Object.keys(books).length > 0 && { books }),
  });
  const relaying = flow.actions.filter(
    ({ template }) => Object.keys(matchers.get(template) ?? {}).length > 0 && Boolean(claims.get(template)?.size),
  );
  for (const { name, template } of relaying)
    members.actions[name] = { ...matchers.get(template), ...members.actions[name] };
  const claimTexts = Object.entries(members.actions).flatMap(([name, action]) =>
    (['holds', 'makes', 'undoes'] as const).flatMap((verb) =>
      action[verb] === undefined ? [] : `${name} ${verb} ${[action[verb]].flat().join(' and ')}`,
    ),
  );
  return {
    format: FORMAT,
    version: 3,
    guessed: [
      ...guessed,
      ...(hasProviderChanges ? [] : [`by the words in their routes, ${claimTexts.join(', ')}`]),
      ...relaying.map(
        ({ name }) => `${name} answers with its provider's answer, and its clients heed the status there`,
      ),
      ...optionalEffects.map((name) => `${name} is optional: it may be missing, but must not happen twice`),
      ...found.map(([name, book]) =>
        book === undefined
          ? `no read showed ${name}: say under "books" how to read the server's own record of it`
          : `${book.call} is the server's own record of ${name}`,
      ),
      ...(members.key === undefined
        ? []
        : [
            'a repeat under a new key must do nothing either; if it asks for a second effect, give the action "without": ["new-key"]',
          ]),
      'any number of customers may succeed; give "atMost": 1 to an action that only one may take',
      ...Object.keys(templates.secrets)
        .filter((name) => JSON.stringify([server, members]).includes(`{env.${name}}`))
        .map((name) => `${name} stands for a secret that was sent: set it when you run the test`),
      ...templates.notes,
      ...flow.notes,
      ...sketch.doubts,
    ],
    services: { [SERVER]: server, ...services },
    effects: Object.fromEntries(
      Object.entries(effects).map(([name, effect]) => [
        name,
        optionalEffects.includes(name) ? { ...effect, optional: true } : effect,
      ]),
    ),
    ...members,
  };
}

export async function learnServer(options: ServerOptions): Promise<Parsed<EffectsFile>> {
  const { serve = UNKNOWN_SERVER, env = {}, passEnv = [] } = options;
  const isRun = options.serve !== undefined;
  const learner = new Learner(options, true);
  let hook = options.webhook;
  const providers = () => withWebhook(learner.providers, hook, options);
  const withSettings = (members: Partial<EffectsFile>): EffectsFile => {
    const secrets = Object.entries(members.env ?? {}).filter(([name]) => !passEnv.includes(name));
    const found = providers();
    return {
      format: FORMAT,
      version: 3,
      ...found,
      services: { [SERVER]: serve, ...found.services },
      ...settingsOf(options),
      ...members,
      env: { ...Object.fromEntries(secrets), ...env },
    };
  };
  const run: DraftRunner = (members, open) => learner.runUntilStable(() => withSettings(members), { open });
  let isUp = false;
  /** The probes bypass the learner, since what such requests make the server call says nothing about its providers. */
  const lookForHook = (folders: readonly string[], ends: readonly string[]) =>
    whySessionWorkFails(
      (members, open) => runDraft(options, withSettings(members), { open }),
      {},
      async (session) => {
        isUp = true;
        hook ??= await probeForWebhookPath(session, folders, ends);
      },
    );
  if (isRun) {
    const names = [...Object.keys(learner.providers.services), ...PAYMENT_PRESETS];
    const why = await lookForHook(['', '/api'], [...(options.recording?.hooks ?? []), ...usualWebhookPaths(names)]);
    if (!isUp && !/tried to reach|does not name/.test(`${why}`))
      return refused(
        '',
        `${why}`,
        'The server must listen at the port in its variable PORT, or at the one that --port says. Its database: --allow.',
      );
  }
  const recording =
    options.recording === undefined ? await recordClient(run, commandOf(options)) : parsed(options.recording);
  if (!recording.ok) return recording;
  if (isRun && hook === undefined)
    await lookForHook(pathPrefixesOf(recording.value), usualWebhookPaths(Object.keys(learner.providers.services)));
  const sketch = isRun
    ? await sketchProvenByReplay(run, recording.value, { serve })
    : sketchOf(recording.value, 'orders and users', { serve });
  if (sketch.flow.actions.length === 0)
    return refused('', sketch.doubts.join('; '), 'Record a whole order, from the login to the payment.');
  const { secrets } = sketch.templates;
  const draft = () => fileOf(sketch, providers(), serve);
  const { notes } =
    isRun && sketch.doubts.length === 0
      ? await learner.runWithRefusals(() => withSettings({ ...draft(), env: secrets }))
      : { notes: [] };
  const unfound = isRun
    ? ['the server called no provider; if it takes the URL of one from a variable, name that with --url']
    : ['the command of the server is made up, and no provider is known: give it with --serve, which finds them'];
  const isUsed = (name: string) => JSON.stringify(draft()).includes(`{env.${name}}`);
  const file = {
    ...draft(),
    ...settingsOf({ ...options, passEnv: [...new Set([...passEnv, ...Object.keys(secrets).filter(isUsed)])] }),
  };
  const guessed = [
    ...(Object.keys(file.effects).length === 0 ? unfound : []),
    ...(file.guessed ?? []),
    ...recording.value.notes,
    ...notes,
    ...problemsIn(file),
  ];
  const whole = { ...file, guessed: guessed.map((line) => withoutSecretValues(line, secrets)) };
  return parsed(isRun ? await withClock(options, whole, secrets) : whole);
}
