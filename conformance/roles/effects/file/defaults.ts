/** Fills in what an effects file leaves to defaults and presets. */
import { PRESETS, presetAt } from '../presets/index.ts';
import { type EffectsFile, type PresetName, SUBJECT_KINDS, type WrittenEffect } from './schema.ts';
import {
  type Effect,
  isFirst,
  LIMITS,
  type Route,
  routeFrom,
  routeText,
  type Service,
  type Spec,
  TOOL,
  VERBS,
} from './spec.ts';

const firstPaths = (routes: readonly Route[]): readonly string[] =>
  routes.filter(({ verb }) => isFirst(verb)).map(({ path }) => path);

const impliedBy = (routes: readonly Route[]): PresetName | undefined =>
  firstPaths(routes)
    .map(presetAt)
    .find((name) => name !== undefined);

function effectFrom(name: string, written: WrittenEffect, named: PresetName | undefined): Effect {
  const own = VERBS.flatMap((verb) => (written[verb] === undefined ? [] : [routeFrom(verb, written[verb])]));
  const preset = written.at === undefined ? undefined : (named ?? impliedBy(own));
  const paths = firstPaths(own);
  const kind = preset && PRESETS[preset].kinds.find(({ path }) => paths.length === 0 || paths.includes(path));
  const added = (kind?.routes ?? []).filter((route) => !own.map(routeText).includes(routeText(route)));
  return { ...written, name, routes: [...own, ...added] };
}

export function specOf(file: EffectsFile): Spec {
  const effects = Object.entries(file.effects).map(([name, written]) =>
    effectFrom(name, written, file.services?.[written.at ?? '']?.preset),
  );
  const services = Object.entries(file.services ?? {}).map(([name, written]): Service => {
    const own = effects.filter(({ at }) => at === name);
    const routes = own.flatMap((effect) => effect.routes);
    const preset = written.preset ?? impliedBy(routes);
    return {
      ...(preset === undefined ? {} : { preset, key: PRESETS[preset].key }),
      mcp: routes.some(({ method }) => method === TOOL),
      ...written,
      ...(written.host === undefined ? {} : { host: written.host.toLowerCase() }),
      name,
      effects: own,
    };
  });
  const kind = SUBJECT_KINDS.find((each) => file[each] !== undefined) ?? 'run';
  const program = file[kind];
  const server = typeof program === 'object' ? program : undefined;
  return {
    ...file,
    kind,
    server,
    services,
    effects,
    limits: { ...LIMITS, ...(file.limits as Partial<typeof LIMITS>) },
  };
}
