/** The services of one run as the program meets them: each call is recorded, and gets the fault that is due. */
import type { ServerResponse } from 'node:http';
import { preciseTime } from '../../../process/clock.ts';
import { CouldNotRun } from '../../../process/could-not-run.ts';
import { CALL_FAULT_NAMES, CALL_FAULTS, type CallFault, type CallFaultName } from '../../../search/faults.ts';
import { type Lookups, nearestOf } from '../file/lookups.ts';
import { allowed, isFirst, isRead, routeText, type Service, type Spec } from '../file/spec.ts';
import { isNestedTooDeeply, MAX_NESTING } from '../file/values.ts';
import { type CallEvent, callsIn, type Event, heardFrom, type Phase, PROGRAM } from '../verdict/events.ts';
import { Backend } from './backend.ts';
import { lookUpConditions, lookUpFields, otherKeyIn } from './fields.ts';
import { Ledger } from './ledger.ts';
import { toolRequest } from './mcp.ts';
import {
  type Call,
  callOf,
  httpRequest,
  parametersOf,
  type RawReply,
  type RawRequest,
  type Reply,
  type Request,
} from './request.ts';

/** What the provider needs of the run. */
export interface Host {
  readonly spec: Spec;
  readonly nonce: string;
  readonly events: Event[];
  /** Aborted when the run is over. */
  readonly signal: AbortSignal;
  readonly life: number;
  readonly phase: Phase | undefined;
  readonly isFaultless: boolean;
  readonly lookups: Lookups;
  /** A fault is at work for so long from now. */
  disturbed(ms: number): void;
  faultAt(call: string, faults: readonly CallFaultName[]): CallFaultName | undefined;
  subjectOf(call: Call): string | undefined;
  kill(): Promise<void>;
  /** Resolves after the time, or when the run is over. */
  pause(ms: number): Promise<void>;
  /** The run cannot be judged. */
  refuse(error: CouldNotRun): void;
  flooded(): void;
}

const READ_FAULTS: readonly CallFaultName[] = [
  'reply-cut',
  'down',
  'kill-before',
  'request-lost',
  'error-before',
  'throttled',
];
/** Long enough for what a program writes in the background, such as a checkpoint. */
const KILL_LATER_MS = 400;
const NO_FAULT: CallFault = { effect: 'now', reply: 'true', text: '' };

const errorOf = (status: number, message: string): Reply => ({
  status,
  json: { error: { type: 'api_error', message } },
});

export class Provider {
  /** Reads that the file does not name, and that the mock could not answer. */
  readonly unknownReads = new Set<string>();
  /** While it is set, calls wait for it before they take effect. */
  gate: (() => Promise<void>) | undefined;
  private readonly host: Host;
  private readonly ledger: Ledger;
  private readonly backends: ReadonlyMap<string, Backend>;
  private readonly outages = new Map<
    string,
    { readonly fault: CallFaultName; readonly until: number; tries: number }
  >();
  private readonly late = new Set<() => Promise<void>>();
  private readonly open = new Set<Promise<void>>();
  private calls = 0;

  constructor(host: Host) {
    this.host = host;
    this.ledger = new Ledger(host.nonce, (call) => host.subjectOf(call));
    this.backends = new Map(host.spec.services.map((each) => [each.name, new Backend(each, this.ledger, host.signal)]));
  }

  receive(service: string, raw: RawRequest, response: ServerResponse): void {
    const backend = this.backends.get(service);
    /** A program that polls must not reach the limit only because the harness waits for it. */
    if (this.host.phase !== 'background' || raw.method !== 'GET') this.calls++;
    if (backend === undefined || this.calls > this.host.spec.limits.calls) {
      response.destroy();
      this.host.flooded();
      return;
    }
    this.track(this.answer(backend, raw, response), () => response.destroy());
  }

  endOutages(): void {
    this.outages.clear();
  }

  /** Resolves when every call that has arrived is dealt with. */
  async idle(): Promise<void> {
    while (this.open.size > 0) await Promise.all(this.open);
  }

  async deliverLate(): Promise<void> {
    for (const deliver of this.late) this.track(deliver());
    await this.idle();
  }

  private track(work: Promise<void>, failed?: () => void): void {
    const done = work
      .catch((error: unknown) => {
        failed?.();
        this.host.refuse(error instanceof CouldNotRun ? error : new CouldNotRun('harness', String(error)));
      })
      .finally(() => this.open.delete(done));
    this.open.add(done);
  }

  private async answer(backend: Backend, raw: RawRequest, response: ServerResponse): Promise<void> {
    const { service } = backend;
    if (isNestedTooDeeply(raw.body.toString()))
      throw new CouldNotRun('target', `the program sent JSON that is nested more than ${MAX_NESTING} deep`);
    const request = service.mcp === true ? toolRequest(raw) : httpRequest(raw);
    if (request === undefined) return send(response, await backend.protocol(raw));
    lookUpConditions(service, request, this.host.lookups);
    const call = callOf(service, request);
    if (call !== undefined) return this.answerCall(backend, call, response);
    const named = Object.entries(service.routes ?? {}).find(([route]) => {
      const [method = '', path = ''] = route.split(' ');
      return parametersOf({ method, path }, request) !== undefined;
    });
    const what = `${routeText(request)} at ${service.name}, which the file does not name${nearestOf(routeText(request), routesOf(service))}`;
    const unknown = errorOf(501, `the effects file does not name ${routeText(request)}`);
    if (named === undefined && !['GET', 'HEAD', 'OPTIONS'].includes(request.method)) {
      send(response, backend.encoded(raw, unknown));
      throw new CouldNotRun(
        'adapter',
        `the program called ${what}: add it to an effect, or to the "routes" of the service`,
      );
    }
    if (named === undefined && service.upstream === undefined) this.unknownReads.add(what);
    const faults = named === undefined ? [] : allowed(READ_FAULTS, this.host.spec);
    const event = this.record(backend, request, `${service.name} ${named?.[0] ?? 'other'}`, faults);
    const reply = () => backend.passed(raw, named === undefined ? unknown : { status: 200, json: named[1] });
    return this.reply(backend, raw, event, faultOf(event).effect === 'now' ? await reply() : unknown, response);
  }

  private async answerCall(backend: Backend, call: Call, response: ServerResponse): Promise<void> {
    const { effect, route, request } = call;
    const { events, isFaultless, lookups, spec } = this.host;
    const isBatch =
      isFaultless &&
      spec.run !== undefined &&
      callsIn(events).some((each) => each.effect === effect.name && isFirst(each.verb));
    lookUpFields(backend.service, call, isBatch, lookups);
    const kinds = isRead(route.verb)
      ? READ_FAULTS
      : CALL_FAULT_NAMES.filter((each) => each !== 'refused' || backend.canDecline(call));
    const subject =
      (isFirst(route.verb) ? undefined : this.ledger.target(call)?.subject) ?? this.host.subjectOf(call) ?? '';
    const about = { effect: effect.name, verb: route.verb, subject, key: backend.keyOf(call) };
    const event = this.record(
      backend,
      request,
      `${effect.name}.${route.verb}`,
      allowed(kinds, this.host.spec, effect),
      about,
    );
    const fault = faultOf(event);
    if (!isRead(route.verb)) await this.gate?.();
    if (fault.effect === 'late') this.postpone(backend, call, event);
    if (fault.effect === 'late' || fault.effect === 'never')
      return this.reply(backend, request.raw, event, errorOf(503, 'unavailable'), response);
    const { reply, changes, isReplay, failure } = await backend.carryOut(call, fault.effect === 'refusal');
    Object.assign(event, { changes, isReplay, failure });
    return this.reply(backend, request.raw, event, reply, response);
  }

  private record(
    { service }: Backend,
    request: Request,
    name: string,
    faults: readonly CallFaultName[],
    about: Pick<CallEvent, 'effect' | 'verb' | 'subject' | 'key'> = {
      effect: null,
      verb: null,
      subject: '',
      key: null,
    },
  ): CallEvent {
    const { events, life, phase, spec } = this.host;
    const place = `${name} ${about.subject}`;
    const outage = this.outages.get(place);
    const lasts = outage !== undefined && ++outage.tries <= spec.limits.outageTries && preciseTime() < outage.until;
    const due = this.host.faultAt(name, lasts ? [] : faults);
    if (due !== undefined && (CALL_FAULTS[due] as CallFault).lasts === true)
      this.outages.set(place, { fault: due, until: preciseTime() + spec.limits.outageMs, tries: 1 });
    const fault = (lasts ? outage.fault : due) ?? null;
    if (fault !== null) this.host.disturbed(CALL_FAULTS[fault].reply === 'slow' ? spec.limits.slowMs : 0);
    const unanswered = { changes: [], isReplay: false, heard: 'unknown', reply: '' } as const;
    const event: CallEvent = {
      type: 'call',
      from: PROGRAM,
      to: service.name,
      label: routeText(request),
      life,
      phase,
      otherKey: otherKeyIn(service, request),
      fault,
      ...about,
      ...unanswered,
    };
    events.push(event);
    return event;
  }

  private postpone(backend: Backend, call: Call, event: CallEvent): void {
    const deliver = async () => {
      if (!this.late.delete(deliver)) return;
      const { changes } = await backend.carryOut(call, false);
      this.host.events.push({ type: 'late', call: event, changes });
    };
    this.late.add(deliver);
    const { lateMs } = this.host.spec.limits;
    if (Number.isFinite(lateMs))
      void this.host.pause(lateMs).then(() => this.host.signal.aborted || this.track(deliver()));
  }

  private async reply(
    backend: Backend,
    raw: RawRequest,
    event: CallEvent,
    truth: Reply,
    response: ServerResponse,
  ): Promise<void> {
    const { host } = this;
    const how = faultOf(event).reply;
    const closed = () =>
      new Promise<void>((resolve) => (response.destroyed ? resolve() : response.once('close', resolve)));
    if (how === 'kill later') await host.pause(KILL_LATER_MS);
    if (how === 'slow') await Promise.race([host.pause(host.spec.limits.slowMs), closed()]);
    if ((how === 'kill' || how === 'kill later') && host.life === event.life) await host.kill();
    if (how === 'reset' || how === 'kill' || how === 'kill later') return void response.destroy();
    if (response.destroyed) {
      event.reply = 'the caller had hung up';
      return;
    }
    const reply = typeof how === 'number' ? errorOf(how, how === 429 ? 'too many requests' : 'try again') : truth;
    const encoded = backend.encoded(raw, reply);
    if (how === 'cut') return cut(response, encoded);
    event.heard = reply.status === 409 || event.fault === 'refused' ? 'refused' : heardFrom(reply.status);
    if (typeof how !== 'number')
      event.reply = `answered ${backend.service.mcp === true && reply.status < 500 ? (reply.status < 300 ? 'ok' : 'with an error') : reply.status}`;
    send(response, encoded);
  }
}

const routesOf = ({ effects, routes = {} }: Service): readonly string[] => [
  ...effects.flatMap((effect) => effect.routes.map(routeText)),
  ...Object.keys(routes),
];

const faultOf = ({ fault }: CallEvent): CallFault => (fault === null ? NO_FAULT : CALL_FAULTS[fault as CallFaultName]);

function send(response: ServerResponse, { status, headers, body }: RawReply): void {
  response.writeHead(status, { ...headers, 'content-length': body.length }).end(body);
}

function cut(response: ServerResponse, { status, headers, body }: RawReply): void {
  if (body.length === 0) return void response.destroy();
  response.writeHead(status, { ...headers, 'content-length': body.length });
  response.write(body.subarray(0, body.length >> 1), () => response.socket?.end());
}
