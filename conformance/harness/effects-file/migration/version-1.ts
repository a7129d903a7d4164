/**
 * Converts an effects file of version 1 into one of version 2, for `migrated.ts`. Version 2 has all fields of version 1, but differs in three defaults. So the
 * conversion writes out the three defaults of version 1, and the file keeps its meaning.
 */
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
    // In version 1, each schedule starts the server anew.
    ...(serve?.run !== undefined && { serve: { ...serve, fresh: true } }),
    effects: Object.fromEntries(migratedEffects),
  };
}

/** Version 2 takes a `commit` and an `abort` at a path such as `/stripe/events` for webhooks. Version 1 does not, so both get `event: false`. */
function withoutImpliedEvents(effect: WrittenEffect): WrittenEffect {
  const { at, list, commit, abort } = effect;
  if (at !== undefined || list === undefined || commit === undefined || abort === undefined) return effect;
  const paths = [routeFrom('commit', commit).path, routeFrom('abort', abort).path];
  if (!paths.some((path) => EVENTS_PATH.test(path) && !WEBHOOK_PATH.test(path))) return effect;
  const plain = (route: typeof commit) => ({ event: false, ...(typeof route === 'string' ? { call: route } : route) });
  return { ...effect, commit: plain(commit), abort: plain(abort) };
}

/** In version 1, a variable with the value `{order}` or `{id}` tells the command of a `list` which order to list. So the command exports that variable. */
function withOrderForList(effect: WrittenEffect, env: Readonly<Record<string, string>>): WrittenEffect {
  const { list } = effect;
  if (typeof list !== 'object' || list.run === undefined) return effect;
  const exports = Object.entries(env).flatMap(([name, value]) =>
    NAMES_ORDER.test(value) ? `export ${name}=${value}; ` : [],
  );
  return { ...effect, list: { ...list, run: `${exports.join('')}${list.run}` } };
}
