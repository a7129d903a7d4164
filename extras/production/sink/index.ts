/**
 * Implements `composite-finality/sink`, which makes a whole sink of a vendor's four hooks. This file converts the hooks from their public form to the kit's
 * (`adaptVendorHooks`), and open.ts does the rest. docs/extras/production/sidecar.md is the manual.
 */

import { adaptVendorHooks, type SinkHooks } from '../../../conformance/kit/sink/hook-names.ts';
import type { AnyAct, Hooks } from '../../../conformance/kit/sink/hooks.ts';
import type { SinkOptions as KitOptions, Sink } from '../../../conformance/kit/sink/options.ts';
import { type OwnOptions as OwnKitOptions, openSink, openSinkUnderTest } from './open.ts';

export type { HookFields, SinkHooks } from '../../../conformance/kit/sink/hook-names.ts';
export type { HookAnswer, HookCall, Outcome } from '../../../conformance/kit/sink/hooks.ts';
export type { Alert, JournalStore, Row, Sink, SinkClock } from '../../../conformance/kit/sink/options.ts';
export type { VerificationKey } from '../../../model/json/signature.ts';
export { openJournal } from '../journals/open-journal.ts';

type WithHooks<Options, Act> = Omit<Options, 'hooks'> & { readonly hooks: SinkHooks<Act> };

export type SinkOptions<Act = AnyAct> = WithHooks<KitOptions, Act>;
/** The options of a sink under test, which gets its log, keys and clock from the harness. */
export type OwnOptions<Act = AnyAct> = WithHooks<OwnKitOptions, Act>;

/** The sink owns its journal, so the journal is closed if the hooks are refused. */
async function kitHooksOf({ hooks, journal }: OwnOptions): Promise<Hooks> {
  try {
    return adaptVendorHooks(hooks);
  } catch (error) {
    await journal?.close?.();
    throw error;
  }
}

/** Reads the journal, and resumes the work that the previous process has left. */
export function createSink<Act = AnyAct>(options: SinkOptions<Act>): Promise<Sink>;
export function createSink(options: SinkOptions): Promise<Sink>;
export async function createSink(options: SinkOptions): Promise<Sink> {
  return openSink({ ...options, hooks: await kitHooksOf(options) });
}

/**
 * The same sink for `finality test sink` or `finality test system`. Whoever calls `initialize` names its log and its
 * keys, and for `sink` drives its clock. So it must never run in production.
 */
export function sinkUnderTest<Act = AnyAct>(options: OwnOptions<Act>, role: 'sink' | 'system'): Promise<Sink>;
export function sinkUnderTest(options: OwnOptions, role: 'sink' | 'system'): Promise<Sink>;
export async function sinkUnderTest(options: OwnOptions, role: 'sink' | 'system'): Promise<Sink> {
  return openSinkUnderTest({ ...options, hooks: await kitHooksOf(options) }, role);
}
