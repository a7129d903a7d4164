/**
 * A `ScriptedFault` makes the next calls of one method of the log or the provider fail or wait. It counts its hits, because a check
 * proves nothing if its fault was never injected.
 */
import type { RpcError } from '../../kit/contract/errors.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';

export type Behaviour =
  /** The normal response. Such a fault only counts its hits, or runs `onHit` first. */
  | { readonly kind: 'plain' }
  /** Nothing happens, and the caller is told so. */
  | { readonly kind: 'unreachable' }
  /** Nothing happens, and the caller gets no answer. */
  | { readonly kind: 'request lost' }
  /** The caller is told that no answer came. The call takes effect later, once the fault is resumed. */
  | { readonly kind: 'arrives late' }
  /** The call takes effect, and the caller gets no answer. */
  | { readonly kind: 'reply lost' }
  /** Only for `log.cas`: the write is refused as too late, and the log does not say what it holds. */
  | { readonly kind: 'refused without value' }
  /** Only for the provider (`world.*`). The refusal is permanent if it is `final`. */
  | { readonly kind: 'refused'; readonly final: boolean }
  /** The call neither takes effect nor gets a response until the fault is resumed. */
  | { readonly kind: 'held back' }
  /** The call takes effect, and is answered once the fault is resumed. */
  | { readonly kind: 'reply held back' }
  /** Nothing happens, and the caller is told only once the fault is resumed that no answer comes. */
  | { readonly kind: 'lost late' }
  /** The caller gets this error. If `happens` is true, the call takes effect all the same. */
  | { readonly kind: 'error'; readonly error: RpcError; readonly happens: boolean }
  /** The log responds with this result, and not with what it holds. */
  | { readonly kind: 'says'; readonly result: object }
  /** The target is killed: when the call arrives, once it took effect, or on receipt of its reply. */
  | { readonly kind: 'crash'; readonly at: 'call' | 'effect' | 'reply' };

export class ScriptedFault {
  readonly method: HarnessMethod;
  readonly behaviour: Behaviour;
  /** If set, the fault hits only calls about the composite with this id. */
  readonly composite: string | undefined;
  /** How many calls have met this fault. */
  hits = 0;
  /** Runs at each hit, before the call takes effect. */
  onHit: (() => void) | undefined;
  private remainingHits: number;
  private readonly waiting: (() => void)[] = [];
  private isResumed = false;

  constructor(method: HarnessMethod, behaviour: Behaviour, times: number, composite?: string) {
    this.method = method;
    this.behaviour = behaviour;
    this.remainingHits = times;
    this.composite = composite;
  }

  /** If the fault applies to this call, counts a hit and returns true. */
  tryHit(method: HarnessMethod, composite: string | undefined): boolean {
    if (this.remainingHits <= 0 || method !== this.method) return false;
    if (this.composite !== undefined && composite !== this.composite) return false;
    this.remainingHits--;
    this.hits++;
    this.onHit?.();
    return true;
  }

  end(): void {
    this.remainingHits = 0;
    this.resume();
  }

  /** Lets the calls that are held back go on. Later calls are not held any more. */
  resume(): void {
    this.isResumed = true;
    for (const resume of this.waiting.splice(0)) resume();
  }

  heldBack(): Promise<void> {
    return this.isResumed ? Promise.resolve() : new Promise((resolve) => this.waiting.push(resolve));
  }
}
