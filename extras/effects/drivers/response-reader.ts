/**
 * Reads the response to one of the client's requests. It fills in the request's event, and updates what the client knows of the order: its outcome
 * over all tries, its ids, and the customer's cookies and kept values.
 *
 * A *matcher* is a rule of the effects file that says what a response means. `lookups.miss` reports a part of the file that fits no response, and if
 * its last argument is true, the test cannot pass.
 */

import type { Meanings } from '../../../conformance/harness/effects-file/answer-schema.ts';
import { nearestNameSuffix } from '../../../conformance/harness/effects-file/lookups.ts';
import {
  type EffectSpec,
  isCreating,
  needsId,
  ownServiceAt,
  type RouteSpec,
  routeOf,
  type WritingVerb,
} from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent, CallOutcome } from '../../../conformance/harness/events/events.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { stateOfListedItem } from '../../../conformance/io/listing.ts';
import { asText, leavesOf, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import type { ServerResponseData } from './client.ts';
import type { ClientOrder } from './client-order.ts';
import type { RequestBuilder } from './request-builder.ts';
import {
  type CompleteResponse,
  describeResponse,
  isRedirect,
  meaningOf,
  missingRequestPartIn,
  textAskingForMatcher,
} from './response-meanings.ts';
import { shapeOf } from './response-shapes.ts';
import type { RunContext } from './run-context.ts';

const OUTCOME_OF = { done: 'ok', failed: 'refused', pending: 'unknown', unknown: 'unknown' } as const;

/** These redirects ask for the same request at another path. */
const MOVED = [301, 307, 308];

export class ResponseReader {
  private readonly context: RunContext;
  private readonly requests: RequestBuilder;
  private readonly isMcp: boolean;

  constructor(context: RunContext, requests: RequestBuilder, isMcp: boolean) {
    this.context = context;
    this.requests = requests;
    this.isMcp = isMcp;
  }

  /** Returns the outcome of this one try. A variation, such as a try under another key, does not change the order's outcome. */
  read(order: ClientOrder, verb: WritingVerb, request: CallEvent, answer: ServerResponseData): CallOutcome {
    const { status } = answer;
    const isPending = status !== null && this.interpret(order, verb, request, { ...answer, status });
    if (request.variation === undefined) this.updateOutcome(order, verb, request, isPending);
    return request.outcome;
  }

  /** The matchers for the responses to this route: its own, and those that the file has for all. */
  matchersOf(route: RouteSpec): readonly Meanings[] {
    return [route, this.context.spec.answers ?? {}];
  }

  /** Gives the customer the values that the route is to `keep`. */
  saveValuesForCustomer({ customer, effect }: ClientOrder, route: RouteSpec, answer: ServerResponseData): void {
    const { lookups } = this.context;
    const missing = customer?.saveValuesFrom(route, answer) ?? [];
    for (const [name, source] of Object.entries(route.keep ?? {})) {
      const path = [...(effect.place ?? []), 'keep', name];
      if (missing.includes(name))
        lookups.noteMissed(path, `the answer has nothing at "${source}": ${excerpt(answer.text)}`, true);
      else lookups.noteFound(path);
    }
  }

  /** Completes the event. Returns whether the response leaves the outcome for later. */
  private interpret(
    order: ClientOrder,
    verb: WritingVerb,
    request: CallEvent,
    reply: ServerResponseData & CompleteResponse,
  ): boolean {
    const { route, values } = this.requests.message(order, verb);
    const meaning = meaningOf(reply, this.matchersOf(route), values);
    const outcome = meaning === undefined ? this.outcomeByStatus(order.effect, verb, reply) : OUTCOME_OF[meaning];
    const id = isCreating(verb) ? asText(valueAtJsonPointer(reply.json, route.id ?? '/id')) : undefined;
    const [isSuccess, isPending] = [outcome === 'ok', meaning === 'pending'];
    Object.assign(request, {
      outcome,
      status: reply.status,
      demands: missingRequestPartIn(reply),
      ...this.wordsFor(reply, isSuccess, id),
    });
    order.customer?.takeCookies(ownServiceAt(route.at, this.context.spec).name, reply);
    if (isSuccess) {
      Object.assign(request, { text: reply.text, id });
      if (meaning === undefined) this.noteUnmatchedSuccess(request, route, reply);
      if (isCreating(verb) && order.customer === undefined) this.lookUpId(order.effect, route, reply.json);
    }
    if (!isSuccess && !isPending) return false;
    request.shown = `${reply.text} ${reply.location ?? ''}`;
    if (request.variation === undefined) {
      this.saveValuesForCustomer(order, route, reply);
      if (id !== undefined && !order.ids.includes(id)) order.ids.push(id);
    }
    return isPending;
  }

  /** Combines this try with the earlier ones. A success is final, and a refusal gives way only to a success. */
  private updateOutcome(order: ClientOrder, verb: WritingVerb, { outcome, key }: CallEvent, isPending: boolean): void {
    const known = order.outcomes[verb];
    order.isPending = isPending && known !== 'ok';
    order.wasPending ||= isPending;
    /**
     * After a try with an unknown outcome, an error may only mean "done already", as when a second capture gets a 400. Such an
     * error settles nothing. The exception is a `do` or `prepare` over HTTP with a key, which must repeat its first response.
     */
    const mustRepeatFirstResponse = !this.isMcp && isCreating(verb) && key !== null;
    const mayMeanDoneAlready = known === 'unknown' && (outcome === 'busy' || !mustRepeatFirstResponse);
    const isSettled = known === 'ok' || known === 'refused';
    if (outcome === 'ok' || (!isSettled && !mayMeanDoneAlready)) order.outcomes[verb] = outcome;
  }

  /** The outcome if no matcher fits. */
  private outcomeByStatus(effect: EffectSpec, verb: WritingVerb, { status, json }: CompleteResponse): CallOutcome {
    const outcome = isRedirect(status) ? 'ok' : outcomeOfStatus(status);
    /** The error of a tool does not prove that nothing happened. */
    if (this.isMcp && outcome === 'refused') return 'unknown';
    /** A commit may get 200 with a body such as `{ "status": "voided" }`. By the words of the `list`, that is a refusal. */
    const list = routeOf(effect, 'list');
    const state = list?.state === undefined ? undefined : stateOfListedItem(list, json);
    const isOpposite = (verb === 'commit' && state === 'gone') || (verb === 'abort' && state === 'stands');
    return outcome === 'ok' && isOpposite ? 'refused' : outcome;
  }

  /** Describes the response for a report: "answered 201, id charge_1". */
  private wordsFor(
    reply: CompleteResponse,
    isSuccess: boolean,
    id: string | undefined,
  ): Pick<CallEvent, 'reply' | 'briefReply'> {
    const toolResult = reply.status === 200 ? 'ok' : 'with an error';
    const briefReply = `answered ${this.isMcp ? toolResult : describeResponse({ ...reply, text: '' })}`;
    if (!isSuccess) return { briefReply, reply: `${briefReply} ${excerpt(reply.text.replace(/\s+/g, ' '))}`.trimEnd() };
    return { briefReply, reply: id === undefined ? briefReply : `${briefReply}, id ${id}` };
  }

  /** Only the status says that this is a success. Where the file or the status casts doubt on that, the user must decide. */
  private noteUnmatchedSuccess(request: CallEvent, route: RouteSpec, reply: CompleteResponse): void {
    const { scrubbed, refuse } = this.context;
    request.shape = shapeOf(reply, scrubbed);
    const seen = `${request.label} was answered ${describeResponse(reply)}`;
    const ask = (why: string) => refuse(new CouldNotRun('adapter', textAskingForMatcher(`${seen}, ${why}`)));
    if (this.matchersOf(route).some(({ done }) => done !== undefined)) ask('which does not fit "done"');
    else if (MOVED.includes(reply.status))
      ask('and a redirect is not followed. Write the path that it leads to. If it is the outcome');
  }

  /**
   * Reports it if the first response has no id where the file expects one. Later requests would name nothing, and EFFECT-REPLAY
   * would compare nothing.
   */
  private lookUpId(effect: EffectSpec, { id, verb }: RouteSpec, json: unknown): void {
    const { lookups, spec } = this.context;
    const isUsedInRoutes = effect.routes.some(needsId);
    if (id === undefined && !isUsedInRoutes) return;
    const [path, pointer] = [['effects', effect.name, verb, 'id'], id ?? '/id'];
    const fields = leavesOf(json).map(([name]) => `/${name.replaceAll('.', '/')}`);
    const text = `no answer to the ${verb} of ${effect.name} had an id at "${pointer}"${nearestNameSuffix(pointer, fields)}`;
    if (valueAtJsonPointer(json, pointer) !== undefined) lookups.noteFound(path);
    else lookups.noteMissed(path, text, isUsedInRoutes || spec.key !== undefined);
  }
}
