/** Version 2 has all fields of version 1, and differs in three defaults. This file writes those of version 1 out. */
import type { WrittenEffect } from '../schema.ts';
import { EVENTS_PATH, routeFrom, WEBHOOK_PATH } from '../spec.ts';
import type { OlderFile } from './older-schema.ts';

/** A variable whose whole value is the order or its id. */
const NAMES_ORDER = /^\{(order|id)\}$/;

export function fromVersion1(file: OlderFile): OlderFile {
  const { serve, env = {}, effects } = file;
  const migratedEffects = Object.entries(effects).map(([name, effect]) => [
    name,
    withOrderForList(withoutImpliedEvents(effect), env),
  ]);
  return {
    ...file,
    version: 2,
    // Each schedule has a server of its own.
    ...(serve?.run !== undefined && { serve: { ...serve, fresh: true } }),
    effects: Object.fromEntries(migratedEffects),
  };
}

/** A path such as `/stripe/events` is not taken for a webhook's. */
function withoutImpliedEvents(effect: WrittenEffect): WrittenEffect {
  const { at, list, commit, abort } = effect;
  if (at !== undefined || list === undefined || commit === undefined || abort === undefined) return effect;
  const paths = [routeFrom('commit', commit).path, routeFrom('abort', abort).path];
  if (!paths.some((path) => EVENTS_PATH.test(path) && !WEBHOOK_PATH.test(path))) return effect;
  const plain = (route: typeof commit) => ({ event: false, ...(typeof route === 'string' ? { call: route } : route) });
  return { ...effect, commit: plain(commit), abort: plain(abort) };
}

/** A variable that names the order tells the command of a `list` which order it is asked for. */
function withOrderForList(effect: WrittenEffect, env: Readonly<Record<string, string>>): WrittenEffect {
  const { list } = effect;
  if (typeof list !== 'object' || list.run === undefined) return effect;
  const exports = Object.entries(env).flatMap(([name, value]) =>
    NAMES_ORDER.test(value) ? `export ${name}=${value}; ` : [],
  );
  return { ...effect, list: { ...list, run: `${exports.join('')}${list.run}` } };
}
