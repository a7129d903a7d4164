/**
 * Faults that happen at some moment of the fault window, independent of what the parties are doing. The environment
 * causes them, and the draft's rules decide: a correct machine ignores or survives them.
 */
import { ROGUE_RECEIPTS } from '../../model/outputs.ts';
import type { EngineLetters } from '../composite/engine-letters.ts';
import { POKE_WORDS, type Poke } from '../composite/mishaps.ts';
import type { Choices } from '../run/choices.ts';
import type { Wiring } from './wiring.ts';

/** The part of the simulator that a poke may use. */
export interface Engine {
  readonly n: number;
  readonly preparing: number;
  readonly composites: number;
  readonly now: number;
  readonly choices: Choices;
  readonly wiring: Wiring;
  readonly letters: EngineLetters;
  readonly narrator: { stimulus(at: number, stimulus: string): void } | undefined;
  readonly childRevoked: Uint8Array;
  readonly handleRevoked: Uint8Array;
  /** Per composite: a promise was broken by force, so A4 does not hold. */
  readonly stopped: Uint8Array;
  readonly compiled: { readonly draft: { readonly rules: { readonly coordinator: 'honest' | 'rogue' } } };
  operatorTarget: number;
  /** Whether a coordinator is up; incarnation 0 or 1. */
  isUp(incarnation: 0 | 1): boolean;
  emit(letter: number, composite: number, child: number): void;
  stepHead(head: number, event: number): void;
  stepLeg(leg: number, event: number): void;
  stepChild(child: number, event: number): void;
  stepOperator(composite: number, event: number): void;
  stepLog(composite: number, event: number): number;
  runFolds(head: number): void;
  isChildUp(child: number): boolean;
  enoughPromised(composite: number): boolean;
}

/** False if the fault did not strike, because its target is down or the draft has no such act. */
export function applyPoke(engine: Engine, poke: Poke, site: number): boolean {
  const { n, choices, wiring, letters } = engine;
  const c = engine.composites === 1 ? 0 : choices.pick(site, engine.composites);
  engine.narrator?.stimulus(engine.now, POKE_WORDS[poke]);
  switch (poke) {
    case 'attack': {
      const choice = choices.pick(site, 2 * n);
      const child = choice >> 1;
      if (!engine.isChildUp(child)) return false;
      /** One choice stands for both wrong ways to undo, because a further one would change what stored tapes mean. */
      const events = (choice & 1) === 0 ? [wiring.childUndo, wiring.childUnverified] : [wiring.childEffectChanged];
      for (const event of events) engine.stepChild(c * n + child, event);
      return true;
    }
    case 'revocation': {
      const child = choices.pick(site, n + 1) - 1;
      if (child < 0) revokeCompositeHandle(engine, c);
      else {
        engine.emit(letters.childRevoked, c, child);
        engine.childRevoked[c * n + child] = 1;
        if (engine.isChildUp(child)) engine.stepChild(c * n + child, wiring.childRevoked);
      }
      return true;
    }
    case 'stop': {
      const child = choices.pick(site, engine.preparing);
      if (!engine.isChildUp(child)) return false;
      engine.stopped[c] = 1;
      engine.emit(letters.stopped, c, child);
      engine.stepChild(c * n + child, wiring.childStop);
      return true;
    }
    case 'operator': {
      engine.operatorTarget = choices.pick(site, engine.preparing);
      const commits = engine.enoughPromised(c) && choices.pick(site, 2) === 1;
      engine.stepOperator(c, commits ? wiring.interveneCommit : wiring.interveneAbort);
      return true;
    }
    case 'impatience': {
      const child = choices.pick(site, n);
      if (!engine.isChildUp(child)) return false;
      engine.stepChild(c * n + child, wiring.childImpatient);
      return true;
    }
    case 'rogue':
      return actAsRogue(engine, c, site);
    case 'logRestart':
      for (let each = 0; each < engine.composites; each++) {
        engine.emit(letters.logCrashed, each, -1);
        engine.stepLog(each, wiring.logCrash);
      }
      return true;
    case 'collect':
      engine.stepLog(c, wiring.logCollect);
      return true;
  }
}

function revokeCompositeHandle(engine: Engine, c: number): void {
  engine.emit(engine.letters.handleRevoked, c, -1);
  engine.handleRevoked[c] = 1;
  for (const incarnation of [0, 1] as const) {
    if (!engine.isUp(incarnation)) continue;
    const head = incarnation * engine.composites + c;
    engine.stepHead(head, engine.wiring.headHandleRevoked);
    engine.runFolds(head);
  }
}

/** Only for drafts with a rogue coordinator; the machine of an honest one has no such events. */
function actAsRogue(engine: Engine, c: number, site: number): boolean {
  const { n, wiring } = engine;
  const choice = engine.choices.pick(site, 3 * n + 2 + ROGUE_RECEIPTS.length);
  if (engine.compiled.draft.rules.coordinator !== 'rogue' || !engine.isUp(0)) return false;
  if (choice < 3 * n) engine.stepLeg(c * n + (choice % n), wiring.legRogue[Math.floor(choice / n)] as number);
  else engine.stepHead(c, wiring.headRogue[choice - 3 * n] as number);
  return true;
}
