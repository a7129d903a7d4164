/** The presets, by the names that `file/schema.ts` allows. */
import type { PresetName } from '../file/schema.ts';
import type { Preset } from './preset.ts';
import { STRIPE } from './stripe.ts';

export const PRESETS: Readonly<Record<PresetName, Preset>> = { stripe: STRIPE };

/** The preset that a first request to this path implies. */
export const presetAt = (path: string): PresetName | undefined =>
  (Object.keys(PRESETS) as PresetName[]).find((name) => PRESETS[name].kinds[0].path === path);
