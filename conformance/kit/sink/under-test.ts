/**
 * Extends the kit by the methods that only the harness may call. They set the kit's keys and its time, switch its consume store off, and list its
 * effects and reservations. The reference sink is built on this class. A sink in production has none of these methods.
 */
import type { VerificationKey } from '../../../model/json/signature.ts';
import type { Capabilities, SinkParams } from '../contract/sink-methods.ts';
import { type ChildEntry, isReserved } from './journal.ts';
import { Kit } from './kit.ts';

/** The params of `initialize` that the kit uses. */
export interface Start {
  readonly now: number;
  readonly keys: readonly { readonly jwk: VerificationKey }[];
}

const listItemOf = ({ compositeId, childId, actDigest }: ChildEntry): object => ({ compositeId, childId, actDigest });

export class KitUnderTest extends Kit {
  /** Whether the hooks call the provider that the harness simulates. */
  hasSimulatedProvider = true;

  protected override async serve(method: string, params: never): Promise<object> {
    const { journal, clock } = this;
    switch (method) {
      case 'initialize':
        return this.initialize(params);
      case 'sink.effects':
        return { effects: this.effectuated(await journal.rows.everyValue(journal.entries)).map(listItemOf) };
      case 'sink.reservations':
        return {
          reservations: journal
            .all()
            // An entry with a `parent` is that of a compensation, which reserves nothing.
            .filter((each) => isReserved(each) && each.parent === undefined)
            .map(listItemOf),
        };
      case 'fault.set':
        this.handles.consumeStore = (params as SinkParams<'fault.set'>).consumeStore;
        return {};
      case 'clock.advance':
        if (!clock.isVirtual) return super.serve(method, params);
        await this.timers.advanceTo(clock.now() + (params as SinkParams<'clock.advance'>).ms);
        return { now: clock.now() };
      case 'shutdown':
        return {};
      default:
        return super.serve(method, params);
    }
  }

  async initialize({ now, keys }: Start): Promise<object> {
    this.clock.set(now);
    this.handles.keys = keys.map(({ jwk }) => jwk);
    const resumed = this.resume();
    if (this.clock.isVirtual) await resumed;
    return this.initializeResponse();
  }

  override capabilities(): Capabilities {
    const simulated = { virtualClock: this.clock.isVirtual, world: this.hasSimulatedProvider };
    const capabilities = { ...super.capabilities(), ...simulated };
    return this.canReserve ? { ...capabilities, callTimeoutMs: 1000, faults: ['consumeStore'] } : capabilities;
  }

  effectuated(entries: readonly ChildEntry[]): readonly ChildEntry[] {
    return entries.filter(({ state }) => state === 'EFFECTUATED');
  }
}
