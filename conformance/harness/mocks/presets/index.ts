/**
 * The table of the presets, by the names that an effects file may write under `preset`. A new preset also needs its name in `effects-file/provider-schema.ts`.
 */
import type { PresetName } from '../../effects-file/schema.ts';
import { A2A } from './a2a.ts';
import { ADYEN } from './adyen.ts';
import { PAYPAL } from './paypal.ts';
import type { Preset } from './preset.ts';
import { STRIPE } from './stripe.ts';

export const PRESETS: Readonly<Record<PresetName, Preset>> = { stripe: STRIPE, paypal: PAYPAL, adyen: ADYEN, a2a: A2A };

/**
 * Returns the preset that a file gets without naming it, if it creates an effect at this path. Only Stripe is implied, since files that describe another
 * provider by hand must keep their meaning.
 */
export const presetAt = (path: string): PresetName | undefined =>
  path === STRIPE.kinds[0].path ? 'stripe' : undefined;

export const isLiveHost = (name: string): boolean =>
  Object.values(PRESETS).some(({ liveHost }) => liveHost?.test(name.toLowerCase().replace(/\.?(:\d*)?$/, '')));
