/**
 * This file answers the question of each fault point from a seed or a saved choice sequence. It gives each fault point a function that makes
 * choices at a named choice point, and turns them into a fault. Several fault points of a party may share one choice point. Seeds and saved
 * failures depend on the names of the choice points, and on which choices are made in which order.
 */
import type { FaultKey, OutsideFaultClass } from '../../../composite/faults.ts';
import { FAULT_CLASSES } from '../../../composite/scenario.ts';
import { type Choices, TOTAL_WEIGHT } from '../../../run/choices.ts';
import { DrawnFaults } from '../../../simulator/faults.ts';
import type { Link } from '../../../simulator/parties.ts';
import { ROGUE_ACTS, ROGUE_MESSAGES } from '../plan-entries.ts';
import {
  type ClassSet,
  type Distribution,
  type Distributions,
  type DrawnFault,
  distributionsOf,
  faultAt,
} from './distributions.ts';
import type { OutsideFault } from './fault-points.ts';
import type { Composite, Instance, Process } from './parties.ts';
import type { CompositeRun, OutsideSource } from './run.ts';

const choicePointOfLink = (from: Process, to: Process): string => `message ${from.name}>${to.name}`;

/**
 * Returns the names of all choice points, which saved failures store. `swarm` chooses the classes of faults of a run, and `poke …` draws a
 * class of faults from outside.
 */
function choicePointsOf({
  coordinator,
  secondCoordinator,
  sinks,
  parties,
  outsideSources,
}: CompositeRun): readonly string[] {
  return [
    'swarm',
    ...[coordinator, secondCoordinator].flatMap((each) => [
      ...sinks.map((sink) => choicePointOfLink(each, sink)),
      ...sinks.map((sink) => choicePointOfLink(sink, each)),
    ]),
    ...['log', 'crash', 'clock'].flatMap((kind) => parties.map(({ name }) => `${kind} ${name}`)),
    ...sinks.map(({ name }) => `prepare ${name}`),
    'start',
    ...outsideSources.map(({ faultClass }) => `poke ${faultClass}`),
  ];
}

/** The base class's `answer` sets the function that is called whenever the run asks at a fault point. That function returns undefined for no fault. */
export class DrawnCompositeFaults extends DrawnFaults {
  /** These are the names of the choice points. A choice point is known by its index in this list. */
  readonly choicePoints: readonly string[];
  private readonly run: CompositeRun;
  private readonly distributions: Distributions;
  private readonly isSwarm: boolean;
  private choices: Choices = { pick: () => 0 };
  private classesOn: ClassSet = 0;

  constructor(run: CompositeRun) {
    super();
    this.run = run;
    this.choicePoints = choicePointsOf(run);
    this.distributions = distributionsOf(run.scenario, run.timing);
    this.isSwarm = run.scenario.swarm && Object.values(run.scenario.faults).some((weight) => weight > 0);
    for (const party of run.parties) this.answerForParty(party);
    for (const sink of run.sinks) this.answerForSink(sink);
    for (const source of run.outsideSources) this.answerForOutside(source);
    const start = this.choicePoints.indexOf('start');
    this.answer(run.laterStartPoint, () => ({ delayMs: this.drawDelay(start) }));
  }

  /** Begins a run. In swarm testing, the first choice of a run says which classes of faults it has, with one bit for each. */
  begin(choices: Choices): void {
    const subsets = 1 << FAULT_CLASSES.length;
    this.choices = choices;
    this.classesOn = this.isSwarm ? choices.pick(this.choicePoints.indexOf('swarm'), subsets) : subsets - 1;
  }

  isOn(faultClass: FaultKey): boolean {
    return (
      this.run.scenario.faults[faultClass] > 0 && (this.classesOn & (1 << FAULT_CLASSES.indexOf(faultClass))) !== 0
    );
  }

  private answerForParty(party: Process): void {
    const { distributions, choicePoints } = this;
    const log = choicePoints.indexOf(`log ${party.name}`);
    this.answer(party.logCallPoint, () => this.counted(this.draw(distributions.logCall, log)));
    /** A reply draws from the distribution of calls, and takes only a delay from it. */
    this.answer(party.logReplyPoint, () => {
      const drawn = this.draw(distributions.logCall, log);
      if (drawn?.fault.fault !== 'log request delayed') return undefined;
      this.counted(drawn);
      return drawn.fault;
    });
    const crash = choicePoints.indexOf(`crash ${party.name}`);
    const crashes = party.role === 'sink' ? distributions.childCrash : distributions.coordinatorCrash;
    this.answer(party.crashPoint, () => this.counted(this.draw(crashes, crash)));
    const clock = choicePoints.indexOf(`clock ${party.name}`);
    for (const point of party.timerPoints)
      this.answer(point, () => this.counted(this.draw(distributions.timer, clock)));
    /** The links of all composites between two parties have one point. */
    const first = party.instances[0] as Instance;
    for (const link of [first, ...first.legs].flatMap(({ links }) => links)) this.answerForLink(link);
  }

  private answerForLink(link: Link<Instance>): void {
    const choicePoint = this.choicePoints.indexOf(choicePointOfLink(link.from.party, link.to.party));
    this.answer(link.point, () => {
      const due = this.counted(this.draw(this.distributions.message, choicePoint));
      if (due?.fault !== 'message duplicated' || this.run.world.isCut(link)) return due;
      return { fault: due.fault, delayMs: this.drawDelay(choicePoint) };
    });
  }

  private answerForSink(sink: Process): void {
    const choicePoint = this.choicePoints.indexOf(`prepare ${sink.name}`);
    this.answer(sink.preparePoint, () => this.counted(this.draw(this.distributions.prepare, choicePoint)));
    /** A post draws from the distribution of prepares, and takes only a refusal from it. */
    this.answer(sink.postPoint, () => {
      const drawn = this.draw(this.distributions.prepare, choicePoint);
      if (drawn?.fault.fault !== 'prepare refused') return undefined;
      this.counted(drawn);
      return { fault: 'post refused' };
    });
  }

  /** The run counts these faults itself, since only it knows whether one has had an effect. */
  private answerForOutside({ faultClass, waitPoint, point }: OutsideSource): void {
    const { composites } = this.run;
    const choicePoint = this.choicePoints.indexOf(`poke ${faultClass}`);
    const waits = this.distributions.waitFor(faultClass);
    const pick = (count: number): number => this.choices.pick(choicePoint, count);
    this.answer(waitPoint, () => this.draw(waits, choicePoint)?.fault);
    this.answer(point, () => {
      const composite = composites.length === 1 ? 0 : pick(composites.length);
      const { fault, child } = drawOutsideFault(this.run, faultClass, composites[composite] as Composite, pick);
      return { fault, child, composite };
    });
  }

  private draw<Fault>(distribution: Distribution<Fault>, choicePoint: number): DrawnFault<Fault> | undefined {
    if ((distribution.classes & this.classesOn) === 0) return undefined;
    return faultAt(distribution, this.choices.pick(choicePoint, TOTAL_WEIGHT), this.classesOn);
  }

  /** Counts the fault as injected, for the report of a campaign, and returns it. */
  private counted<Fault>(drawn: DrawnFault<Fault> | undefined): Fault | undefined {
    if (drawn !== undefined) this.run.listeners.counters.countInjection(drawn.faultClass);
    return drawn?.fault;
  }

  private drawDelay(choicePoint: number): number {
    const { delays } = this.run.timing;
    return delays[this.choices.pick(choicePoint, TOTAL_WEIGHT) % delays.length] as number;
  }
}

/** Draws which fault of a class happens, and at which child. `pick(n)` makes one choice among `n`. */
function drawOutsideFault(
  run: CompositeRun,
  faultClass: OutsideFaultClass,
  composite: Composite,
  pick: (count: number) => number,
): OutsideFault {
  const children = run.sinks.length;
  const atChild = (fault: OutsideFault['fault'], index: number): OutsideFault => ({
    fault,
    child: run.sinks[index]?.name,
  });
  switch (faultClass) {
    case 'attack': {
      const choice = pick(2 * children);
      return atChild(choice % 2 === 0 ? 'undo with a used handle' : 'effect changed', Math.floor(choice / 2));
    }
    case 'revocation': {
      const choice = pick(1 + children);
      return choice === 0 ? { fault: 'composite handle revoked' } : atChild('child handle revoked', choice - 1);
    }
    case 'stop':
      return atChild('legal stop', pick(composite.preparing.length));
    case 'operator': {
      const target = pick(composite.preparing.length);
      const commits = run.haveEnoughPromised(composite) && pick(2) === 1;
      return atChild(commits ? 'operator decides' : 'operator aborts', target);
    }
    case 'impatience':
      return atChild('early abort', pick(children));
    case 'rogue': {
      const messages = ROGUE_MESSAGES.length * children;
      const choice = pick(messages + ROGUE_ACTS.length);
      if (choice >= messages) return { fault: ROGUE_ACTS[choice - messages] as OutsideFault['fault'] };
      return atChild(ROGUE_MESSAGES[Math.floor(choice / children)] as OutsideFault['fault'], choice % children);
    }
    case 'logRestart':
      return { fault: 'log restarts' };
    case 'collect':
      return { fault: 'log collects old decisions' };
  }
}
