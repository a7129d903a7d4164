/**
 * Tracks the state of one AMQP channel for `amqp-wire.ts`, which shows it every command in both directions. It has two jobs: to label publications,
 * deliveries and acknowledgements, so that they can be fault points, and to know whether the channel still holds a message, in which case the broker
 * cannot be reset between runs.
 */
import { bodyOf, type Command, Fields } from './amqp-frames.ts';
import { type BrokerMessageLabel, GENERATED_NAME } from './relayed-connection.ts';

/** RabbitMQ's own names, and those that aio-pika and Spring make up in their place. */
const GENERATED = /^(amq\.gen-|amq\.rabbitmq\.reply-to|amq_[0-9a-fx]{12}|spring\.gen-)/;

const shown = (name: string): string => (GENERATED.test(name) ? GENERATED_NAME : name);

/** AMQP cannot list what a broker has. But every declaration passes the harness, which notes it here. */
export interface BrokerDeclarations {
  /** Some queue or message has been given a lifetime, or is of a kind that has timers of its own. */
  hasTimers?: boolean;
  hasDeadLetterRoute?: boolean;
  readonly queues: Set<string>;
  readonly exchanges: Set<string>;
}

interface Source {
  readonly queue: string;
  readonly needsAck: boolean;
}

export class AmqpChannel {
  isClosed = false;
  /** How many publications there have been since the client asked for confirms. Undefined if it has not. */
  publishedCount: number | undefined;
  private readonly declared: BrokerDeclarations;
  private readonly exclusiveQueues: Set<string>;
  /** The queue of each consumer, by its tag. One that was cancelled may still get deliveries that were on their way. */
  private readonly consumers = new Map<string, Source & { isCancelled?: boolean }>();
  /** The deliveries that await an acknowledgement, by their tags. */
  private readonly unacknowledged = new Map<number, BrokerMessageLabel>();
  /** The requests that await a response, the oldest first. */
  private readonly consumeRequests: Source[] = [];
  private readonly declareRequests: { readonly isExclusive: boolean }[] = [];
  private lastGet: Source | undefined;
  /** An empty name stands for this queue. */
  private lastDeclared = '';
  /** The subjects of what the next commit would make final. Undefined unless the channel has transactions. */
  private uncommitted: Set<string> | undefined;

  /** `exclusiveQueues` are those of the channel's connection. */
  constructor(declared: BrokerDeclarations, exclusiveQueues: Set<string>) {
    this.declared = declared;
    this.exclusiveQueues = exclusiveQueues;
  }

  /** True if the channel holds no message that could still get into a queue. */
  get isSettled(): boolean {
    return this.isClosed || (this.unacknowledged.size === 0 && (this.uncommitted?.size ?? 0) === 0);
  }

  consumes(queue: string): boolean {
    return !this.isClosed && [...this.consumers.values()].some((each) => each.queue === queue && !each.isCancelled);
  }

  /** Returns the label of a client's command, or undefined if the command is no publication, commit or acknowledgement. */
  labelOf({ method, bytes }: Command): BrokerMessageLabel | undefined {
    const fields = new Fields(bytes);
    switch (method) {
      case 'basic.publish': {
        const names = [fields.leadingName(), fields.shortString()].filter((name) => name !== '');
        return {
          sort: 'publish',
          verb: 'publish',
          subject: names.map(shown).join(' '),
          isRedelivery: false,
          content: bodyOf(bytes),
        };
      }
      case 'tx.commit':
        return {
          sort: 'publish',
          verb: 'commit',
          subject: [...(this.uncommitted ?? [])].join(', '),
          isRedelivery: false,
        };
      case 'basic.ack':
      case 'basic.nack':
      case 'basic.reject': {
        const delivery = this.unacknowledged.get(fields.longLong() || this.lastUnacknowledgedTag);
        const { subject = '', isRedelivery = false, content = '' } = delivery ?? {};
        return { sort: 'ack', verb: method.slice('basic.'.length), subject, isRedelivery, content };
      }
      default:
        return undefined;
    }
  }

  /** Takes a command of the client as it is passed on. */
  noteSent(command: Command): void {
    const fields = new Fields(command.bytes);
    const subject = this.uncommitted && this.labelOf(command)?.subject;
    if (subject !== undefined) this.uncommitted?.add(subject);
    switch (command.method) {
      case 'basic.publish':
        if (this.publishedCount !== undefined) this.publishedCount++;
        break;
      case 'basic.ack':
      case 'basic.nack':
        this.settle(fields.longLong(), fields.flags()[0] === true);
        break;
      case 'basic.reject':
        this.settle(fields.longLong(), false);
        break;
      case 'basic.recover':
        this.unacknowledged.clear();
        break;
      case 'basic.consume':
        this.noteConsume(fields);
        break;
      case 'basic.cancel':
        this.noteCancel(fields);
        break;
      case 'basic.get':
        this.lastGet = { queue: fields.leadingName() || this.lastDeclared, needsAck: !fields.flags()[0] };
        break;
      case 'queue.declare':
        this.noteQueueDeclare(fields);
        this.declared.hasDeadLetterRoute ||= command.bytes.includes('x-dead-letter-exchange');
        break;
      case 'exchange.declare':
        this.declared.exchanges.add(fields.leadingName());
        break;
      case 'confirm.select':
        this.publishedCount ??= 0;
        break;
      case 'tx.select':
      case 'tx.commit':
      case 'tx.rollback':
        this.uncommitted = new Set();
        break;
    }
  }

  /** Takes a command of the server as it arrives, and returns its label if it is a delivery. */
  noteReceived({ method, bytes }: Command): BrokerMessageLabel | undefined {
    const fields = new Fields(bytes);
    switch (method) {
      case 'basic.deliver':
        return this.noteDelivery('deliver', this.consumers.get(fields.shortString()), fields, bytes);
      case 'basic.get-ok':
        return this.noteDelivery('get', this.lastGet, fields, bytes);
      case 'basic.consume-ok': {
        const source = this.consumeRequests.shift();
        const tag = fields.shortString();
        if (source !== undefined && !this.consumers.has(tag)) this.consumers.set(tag, source);
        break;
      }
      case 'basic.cancel':
        this.noteCancel(fields);
        break;
      case 'queue.declare-ok':
        this.noteQueue(fields.shortString(), this.declareRequests.shift()?.isExclusive === true);
        break;
      case 'channel.close':
      case 'channel.close-ok':
        this.isClosed = true;
        break;
    }
    return undefined;
  }

  private get lastUnacknowledgedTag(): number {
    return [...this.unacknowledged.keys()].at(-1) ?? 0;
  }

  /** With `isMultiple`, the tag 0 means all deliveries. */
  private settle(tag: number, isMultiple: boolean): void {
    this.unacknowledged.delete(tag);
    if (!isMultiple) return;
    for (const each of this.unacknowledged.keys()) if (each < tag || tag === 0) this.unacknowledged.delete(each);
  }

  private noteDelivery(verb: string, source: Source | undefined, fields: Fields, bytes: Buffer): BrokerMessageLabel {
    const tag = fields.longLong();
    const [isRedelivery = false] = fields.flags();
    const [_exchange, routingKey] = [fields.shortString(), fields.shortString()];
    const content = `${shown(routingKey)} ${bodyOf(bytes)}`;
    const label: BrokerMessageLabel = {
      sort: 'deliver',
      verb,
      subject: shown(source?.queue ?? ''),
      isRedelivery,
      content,
    };
    if (source?.needsAck !== false) this.unacknowledged.set(tag, label);
    return label;
  }

  private noteConsume(fields: Fields): void {
    const queue = fields.leadingName() || this.lastDeclared;
    const tag = fields.shortString();
    const [_noLocal, noAck, _isExclusive, noWait] = fields.flags();
    const source = { queue, needsAck: !noAck };
    if (tag !== '') this.consumers.set(tag, source);
    if (!noWait) this.consumeRequests.push(source);
  }

  private noteCancel(fields: Fields): void {
    const consumer = this.consumers.get(fields.shortString());
    if (consumer !== undefined) consumer.isCancelled = true;
  }

  private noteQueueDeclare(fields: Fields): void {
    const name = fields.leadingName();
    const [isPassive, _isDurable, asksExclusive = false, _autoDelete, noWait] = fields.flags();
    const isExclusive = asksExclusive && !isPassive;
    if (!noWait) this.declareRequests.push({ isExclusive });
    if (name !== '') this.noteQueue(name, isExclusive);
  }

  private noteQueue(name: string, isExclusive: boolean): void {
    this.lastDeclared = name;
    this.declared.queues.add(name);
    if (isExclusive) this.exclusiveQueues.add(name);
  }
}
