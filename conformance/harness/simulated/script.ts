/**
 * What the harness does with a call if a case wants another answer than the plain one. A rule counts how often its
 * point was reached, because a check proves nothing if it never was.
 */
import type { RpcError } from '../../kit/contract/errors.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';

export type Behaviour =
  /** The plain answer: for a rule that only counts, or does something first. */
  | { readonly kind: 'plain' }
  /** Nothing happens, and the caller is told so. */
  | { readonly kind: 'unreachable' }
  /** Nothing happens, and the caller gets no answer. */
  | { readonly kind: 'request lost' }
  /** The caller is told that no answer came. The call takes effect later, once the rule is let go. */
  | { readonly kind: 'arrives late' }
  /** It happens, and the caller gets no answer. */
  | { readonly kind: 'reply lost' }
  /** `log.cas` only: too late, and the log does not say what it holds. */
  | { readonly kind: 'refused without value' }
  /** `world.*` only. `final`: for good. */
  | { readonly kind: 'refused'; readonly final: boolean }
  /** Nothing is answered until the rule is let go. */
  | { readonly kind: 'held back' }
  /** It happens, and is answered once the rule is let go. */
  | { readonly kind: 'reply held back' }
  /** Nothing happens, and the caller is told only once the rule is let go that no answer comes. */
  | { readonly kind: 'lost late' }
  /** The caller gets this error; `happens`: the call takes effect all the same. */
  | { readonly kind: 'error'; readonly error: RpcError; readonly happens: boolean }
  /** The log says this instead of what it holds. */
  | { readonly kind: 'says'; readonly result: object }
  /** The plug is pulled: when the call arrives, once it took effect, or on receipt of its reply. */
  | { readonly kind: 'crash'; readonly at: 'call' | 'effect' | 'reply' };

export class ScriptedFault {
  readonly method: HarnessMethod;
  readonly behaviour: Behaviour;
  /** Only for this composite. */
  readonly composite: string | undefined;
  /** How often its point was reached. */
  hits = 0;
  /** Done in the moment in which its point is reached, before anything takes effect. */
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

  /** Whether it is about this call; takes one off. */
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

  /** Of calls held back: they are answered now, and later ones at once. */
  resume(): void {
    this.isResumed = true;
    for (const resume of this.waiting.splice(0)) resume();
  }

  heldBack(): Promise<void> {
    return this.isResumed ? Promise.resolve() : new Promise((resolve) => this.waiting.push(resolve));
  }
}
