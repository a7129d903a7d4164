/**
 * Answers a run's questions from a seed or a saved tape. A tape has one list of choices for each *site*. Seeds and saved failures depend
 * on the names of the sites, and on which choices are made in which order.
 */
import type { OutsideFaultClass } from '../../../composite/faults.ts';
import { FAULT_CLASSES } from '../../../composite/scenario.ts';
import { type Choices, TOTAL_WEIGHT } from '../../../run/choices.ts';
import { DrawnFaults } from '../../../simulator/faults.ts';
import type { Link } from '../../../simulator/parties.ts';
import { ROGUE_ACTS, ROGUE_MESSAGES } from '../plan-entries.ts';
import type { OutsideFault } from './fault-points.ts';
import { type ClassBits, itemAt, type Menu, type MenuItem, type Menus, menusOf } from './menus.ts';
import type { Composite, Instance, Process } from './parties.ts';
import type { OutsideSource, Run } from './run.ts';

const siteOfLink = (from: Process, to: Process): string => `message ${from.name}>${to.name}`;

function sitesOf({ coordinator, secondCoordinator, sinks, parties, outsideSources }: Run): readonly string[] {
  return [
    'swarm',
    ...[coordinator, secondCoordinator].flatMap((each) => [
      ...sinks.map((sink) => siteOfLink(each, sink)),
      ...sinks.map((sink) => siteOfLink(sink, each)),
    ]),
    ...['log', 'crash', 'clock'].flatMap((kind) => parties.map(({ name }) => `${kind} ${name}`)),
    ...sinks.map(({ name }) => `prepare ${name}`),
    'start',
    ...outsideSources.map(({ faultClass }) => `poke ${faultClass}`),
  ];
}

export class DrawnCompositeFaults extends DrawnFaults {
  readonly sites: readonly string[];
  private readonly run: Run;
  private readonly menus: Menus;
  private readonly isSwarm: boolean;
  private choices: Choices = { pick: () => 0 };
  private classesOn: ClassBits = 0;

  constructor(run: Run) {
    super();
    this.run = run;
    this.sites = sitesOf(run);
    this.menus = menusOf(run.scenario, run.timing);
    this.isSwarm = run.scenario.swarm && Object.values(run.scenario.faults).some((weight) => weight > 0);
    for (const party of run.parties) this.answerForParty(party);
    for (const sink of run.sinks) this.answerForSink(sink);
    for (const source of run.outsideSources) this.answerForOutside(source);
    const start = this.sites.indexOf('start');
    this.answer(run.laterStartPoint, () => ({ delayMs: this.drawDelay(start) }));
  }

  /** In a swarm, the first choice of a run says which classes of faults it has. */
  begin(choices: Choices): void {
    const subsets = 1 << FAULT_CLASSES.length;
    this.choices = choices;
    this.classesOn = this.isSwarm ? choices.pick(this.sites.indexOf('swarm'), subsets) : subsets - 1;
  }

  private answerForParty(party: Process): void {
    const { menus, sites } = this;
    const log = sites.indexOf(`log ${party.name}`);
    this.answer(party.logCallPoint, () => this.counted(this.draw(menus.logCall, log)));
    this.answer(party.logReplyPoint, () => {
      const item = this.draw(menus.logCall, log);
      if (item?.fault.fault !== 'log request delayed') return undefined;
      this.counted(item);
      return item.fault;
    });
    const crash = sites.indexOf(`crash ${party.name}`);
    const crashes = party.role === 'sink' ? menus.childCrash : menus.coordinatorCrash;
    this.answer(party.crashPoint, () => this.counted(this.draw(crashes, crash)));
    const clock = sites.indexOf(`clock ${party.name}`);
    for (const point of party.timerPoints) this.answer(point, () => this.counted(this.draw(menus.timer, clock)));
    /** The links of all composites between two parties have one point. */
    const first = party.instances[0] as Instance;
    for (const link of [first, ...first.legs].flatMap(({ links }) => links)) this.answerForLink(link);
  }

  private answerForLink(link: Link<Instance>): void {
    const site = this.sites.indexOf(siteOfLink(link.from.party, link.to.party));
    this.answer(link.point, () => {
      const due = this.counted(this.draw(this.menus.message, site));
      if (due?.fault !== 'message duplicated' || this.run.world.isCut(link)) return due;
      return { fault: due.fault, delayMs: this.drawDelay(site) };
    });
  }

  private answerForSink(sink: Process): void {
    const site = this.sites.indexOf(`prepare ${sink.name}`);
    this.answer(sink.preparePoint, () => this.counted(this.draw(this.menus.prepare, site)));
    this.answer(sink.postPoint, () => {
      const item = this.draw(this.menus.prepare, site);
      if (item?.fault.fault !== 'prepare refused') return undefined;
      this.counted(item);
      return { fault: 'post refused' };
    });
  }

  /** The run counts these faults itself, since only it knows whether one has had an effect. */
  private answerForOutside({ faultClass, waitPoint, point }: OutsideSource): void {
    const { composites } = this.run;
    const site = this.sites.indexOf(`poke ${faultClass}`);
    const waits = this.menus.waitFor(faultClass);
    const pick = (count: number): number => this.choices.pick(site, count);
    this.answer(waitPoint, () => this.draw(waits, site)?.fault);
    this.answer(point, () => {
      const composite = composites.length === 1 ? 0 : pick(composites.length);
      const { fault, child } = drawOutsideFault(this.run, faultClass, composites[composite] as Composite, pick);
      return { fault, child, composite };
    });
  }

  private draw<Fault>(menu: Menu<Fault>, site: number): MenuItem<Fault> | undefined {
    if ((menu.classes & this.classesOn) === 0) return undefined;
    return itemAt(menu, this.choices.pick(site, TOTAL_WEIGHT), this.classesOn);
  }

  /** Counts the item's fault as injected, for the report of a campaign. */
  private counted<Fault>(item: MenuItem<Fault> | undefined): Fault | undefined {
    if (item !== undefined) this.run.listeners.counters.strike(item.faultClass);
    return item?.fault;
  }

  private drawDelay(site: number): number {
    const { delays } = this.run.timing;
    return delays[this.choices.pick(site, TOTAL_WEIGHT) % delays.length] as number;
  }
}

function drawOutsideFault(
  run: Run,
  faultClass: OutsideFaultClass,
  composite: Composite,
  pick: (count: number) => number,
): OutsideFault {
  const children = run.sinks.length;
  const atChild = (fault: OutsideFault['fault'], place: number): OutsideFault => ({
    fault,
    child: run.sinks[place]?.name,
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
