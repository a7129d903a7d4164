/** The presets, by the names that the schema of an effects file allows. */
import type { PresetName } from '../../effects-file/schema.ts';
import { A2A } from './a2a.ts';
import { ADYEN } from './adyen.ts';
import { PAYPAL } from './paypal.ts';
import type { Preset } from './preset.ts';
import { STRIPE } from './stripe.ts';

export const PRESETS: Readonly<Record<PresetName, Preset>> = { stripe: STRIPE, paypal: PAYPAL, adyen: ADYEN, a2a: A2A };

/** The preset that a first request to this path implies. Files describe the other providers by hand too, and keep their meaning. */
export const presetAt = (path: string): PresetName | undefined =>
  path === STRIPE.kinds[0].path ? 'stripe' : undefined;

export const isLiveHost = (name: string): boolean =>
  Object.values(PRESETS).some(({ liveHost }) => liveHost?.test(name.toLowerCase().replace(/\.?(:\d*)?$/, '')));
