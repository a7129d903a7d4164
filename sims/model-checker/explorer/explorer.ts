/** What a user sees after some steps of an exploration: how it came to this, and what may happen next. */

import type { Message } from '../../../model/outputs.ts';
import { halvesOf } from '../../../properties/other-half.ts';
import { withNames } from '../../../properties/party-names.ts';
import { hasProperty, NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { ExploredPlace, GoodEnd, Underway } from '../../../properties/results/exploration.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { noReturnInTimeline } from '../../run/timeline/no-return.ts';
import { observationsOf, stepName, stepParts, stepWords } from '../counterexamples/step-words.ts';
import { pathTimeline, withMessageNames } from '../counterexamples/timeline.ts';
import { GoodEnds } from '../no-return/good-ends.ts';
import { lostAlong } from '../no-return/point-of-no-return.ts';
import type { FollowedStep } from '../no-return/trace-matching.ts';
import type { Channel } from '../state/channel.ts';
import type { Successor } from '../successors/successors.ts';
import { judgedWalk } from './checked-path.ts';
import { StepChoices } from './choices.ts';
import type { Explorable } from './explorable.ts';

/** That are looked at for one place, to know whether a good end is left. */
const MOST_STEPS = 30_000;

export class Explorer {
  readonly explorable: Explorable;
  readonly walks: StepChoices;
  private readonly ends: GoodEnds;

  constructor(explorable: Explorable) {
    this.explorable = explorable;
    this.walks = new StepChoices(explorable.scene);
    this.ends = new GoodEnds(explorable.scene, this.walks.successors, MOST_STEPS);
  }

  /** `taken`: the numbers of the steps. Undefined if one of them is not possible. */
  at(taken: readonly number[]): ExploredPlace | undefined {
    const steps = this.walks.along(taken);
    if (steps === undefined) return undefined;
    const { scene, system, subject } = this.explorable;
    const state = steps.at(-1)?.next ?? this.walks.start;
    const violated = steps.reduce((bits, step) => bits | step.violated, NO_PROPERTIES);
    this.ends.allow(MOST_STEPS);
    const named = (text: string) => withNames(text, system.names);
    const trace = steps.flatMap((step) => observationsOf(scene, step));
    const namedParts = (step: Successor): ReturnType<typeof stepParts> => {
      const { party, lead, follows, accessesLog } = stepParts(scene, step, trace);
      return { party: party && named(party), lead: named(lead), follows: named(follows), accessesLog };
    };
    const isLost = (violated & scene.required) !== NO_PROPERTIES;
    return {
      subject,
      draft: system.name,
      taken,
      timeline: this.timelineOf(steps),
      violated: this.named(violated),
      goodEnd: isLost ? 'lost' : inWords(this.ends.isOpen(state)),
      next: this.walks.choicesAt(state).map(({ step }) => ({
        step: named(stepName(step, scene.nameOf)),
        text: named(stepWords(scene, step, trace)),
        ...namedParts(step),
        isDelivery: step.delivers !== 0,
        isMishap: step.fault || scene.isLuck(step),
        violates: this.named(step.violated & ~violated),
        goodEnd: isLost ? 'lost' : inWords(this.ends.isKeptBy(step)),
      })),
      underway: this.underwayAt(state).map(({ party, what }) => ({ party: named(party), what: what.map(named) })),
    };
  }

  private timelineOf(steps: readonly Successor[]): Timeline {
    const { system } = this.explorable;
    const { way, trace, violations } = judgedWalk(this.explorable, steps);
    if (way.path === undefined) throw new RangeError('a walk without states');
    const [first] = violations;
    const property = system.properties.find(({ id }) => id === first?.property);
    const witnesses = halvesOf(property, trace.slice(0, (first?.at ?? -1) + 1)).map((each) => trace.indexOf(each));
    const timeline = withMessageNames(pathTimeline(way.path, way, system), way);
    const noReturn = lostAlong(this.withPlaces(steps), trace, {
      scene: this.explorable.scene,
      successors: this.walks.successors,
      ends: this.ends,
    });
    /** As long as nothing is lost there is nothing to say. */
    return {
      ...timeline,
      witnesses,
      ...('seq' in noReturn ? { noReturn: noReturnInTimeline(timeline.events, noReturn) } : {}),
    };
  }

  private withPlaces(steps: readonly Successor[]): readonly FollowedStep[] {
    /** The first observation is that the act begins. */
    let from = 1;
    return steps.map((step, index) => {
      const taken = { step, before: steps[index - 1]?.next ?? this.walks.start, from };
      from += step.said.length;
      return taken;
    });
  }

  private named(set: PropertySet): readonly string[] {
    const { properties } = this.explorable.scene.rows.assembly.observer ?? { properties: [] };
    return properties.filter((_, index) => hasProperty(set, index));
  }

  private underwayAt(state: Int32Array): readonly Underway[] {
    const { rows, nameOf } = this.explorable.scene;
    const { reactions, assembly } = rows;
    const timers = (armed: number) =>
      assembly.timers.filter((_, index) => (armed & (1 << index)) !== 0).map((timer) => `timer ${timer}`);
    const access = (pending: number) => (pending === 0 ? [] : ['its access to the log']);
    const messages = (link: Channel, bits: number) => link.messagesOf(bits).map(messageWords);
    const { heads } = rows.wholeOf(state[0] as number);
    const tuples = [...state.slice(1)].map((number) => rows.tupleOf(number));
    const toCoordinator = tuples.flatMap(({ toLeg }, place) =>
      messages(reactions.toLeg, toLeg).map((message) => `${message} from ${nameOf(place)}`),
    );
    return [
      ...heads.map((head, which) => ({
        party: which === 0 ? 'coordinator' : (assembly.called?.second ?? 'second coordinator'),
        what: [...(which === 0 ? toCoordinator : []), ...access(head.pending), ...timers(head.timers)],
      })),
      ...tuples.map((tuple, place) => ({
        party: nameOf(place),
        what: [...messages(reactions.toChild, tuple.toChild), ...access(tuple.pending), ...timers(tuple.timers)],
      })),
    ].filter(({ what }) => what.length > 0);
  }
}

const inWords = (isOpen: boolean | undefined): GoodEnd =>
  isOpen === undefined ? 'unknown' : isOpen ? 'ahead' : 'lost';

/** `DECISION ABORT`, `VOTE PREPARED` */
const messageWords = ({ type, ...rest }: Message): string =>
  [type, ...Object.values(rest).filter((value) => typeof value !== 'boolean')].join(' ');
