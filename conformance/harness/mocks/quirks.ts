/** The faults that only some providers have: at which calls each of them is tried. */
import { type FaultName, QUIRKS, type Quirk } from '../../harness/search/faults.ts';
import { allowed, isCreating, type Spec } from '../effects-file/spec.ts';
import type { Backend } from './backend.ts';
import { returnsAtOnce } from './presets/a2a.ts';
import { PRESETS } from './presets/index.ts';
import type { Call } from './request.ts';

interface Place {
  /** It is a harder form of this fault, so a file that leaves out the one leaves out both. */
  readonly sharpens?: FaultName;
  /** It can be played before a sandbox, whose state the harness cannot bend. */
  readonly isAtKeys?: true;
  fits(call: Call, backend: Backend): boolean;
}

const hasKey: Place['fits'] = (call, backend) => backend.keyOf(call) !== null;

const takesEffect: Place['fits'] = (call, backend) =>
  isCreating(call.route.verb) &&
  backend.dialect.initialState(call, {
    ...(call.id === undefined ? {} : backend.target(call)?.fields),
    ...call.fields,
  }) !== 'created';

const isHarmless = ({ route, effect }: Call): boolean => route.verb === 'prepare' && effect.harmlessHold === true;

const canWait: Place['fits'] = (call, backend) =>
  call.route.verb === 'commit' ||
  (takesEffect(call, backend) && !isHarmless(call) && !backend.dialect.awaitsCustomer(call));

const PLACES: Readonly<Record<Quirk, Place>> = {
  'error-stored': { sharpens: 'error-after', isAtKeys: true, fits: hasKey },
  'key-busy': { sharpens: 'reply-lost', isAtKeys: true, fits: hasKey },
  'search-lags': {
    sharpens: 'kill-after',
    fits: ({ route, effect }) => isCreating(route.verb) && effect.routes.some(({ lags }) => lags),
  },
  'key-forgotten': { fits: hasKey },
  pending: { fits: canWait },
  'pending-fails': { fits: canWait },
  'needs-action': { fits: (call, backend) => takesEffect(call, backend) && !isHarmless(call) },
  'task-stalls': { fits: returnsAtOnce },
  'falls-silent': { fits: returnsAtOnce },
  'cancel-leaves': { fits: ({ route }) => route.verb === 'undo' },
  'refund-fails': { fits: ({ route }) => route.verb === 'undo' && route.unchecked !== true },
  'hold-expired': { fits: ({ route }) => route.verb === 'commit' },
};

export const isQuirk = (fault: FaultName | null): fault is Quirk => fault !== null && Object.hasOwn(PLACES, fault);

/** Those that the file asks for, and those that the preset or a lagging list brings with it. */
export function quirksAt(call: Call, backend: Backend, spec: Spec): readonly Quirk[] {
  const [{ service }, { effect }] = [backend, call];
  const implied = [...(service.preset === undefined ? [] : PRESETS[service.preset].quirks), 'search-lags'];
  const isImplied = (name: Quirk) => {
    const { sharpens = name } = PLACES[name];
    return implied.includes(name) && (spec.isSelected === true || allowed([sharpens], spec, effect).length > 0);
  };
  return allowed(QUIRKS, spec, effect)
    .filter((name) => service.has?.includes(name) === true || isImplied(name))
    .filter((name) => service.upstream === undefined || PLACES[name].isAtKeys === true)
    .filter((name) => PLACES[name].fits(call, backend) && backend.isNew(call));
}
