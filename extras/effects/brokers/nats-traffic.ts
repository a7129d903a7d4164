/**
 * Labels the messages of all connections to one NATS server. On the wire, a response of the server itself looks like any other
 * message. So a message counts as a delivery only if it comes from a stream, or if a program has published to its subject.
 */
import type { NatsOperation } from './nats-frames.ts';
import { type BrokerMessageLabel, GENERATED_NAME } from './relayed-connection.ts';

const ACK_PREFIX = '$JS.ACK.';
/** Requests to the server itself, and its flow control. */
const OF_SERVER = /^\$(JS|SYS)\./;
/** A consumer that is still at work sends this, which settles nothing. */
const IN_PROGRESS = '+WPI';

/** The subject to which a message from a stream is acknowledged. */
export const ackSubjectOf = ({ name, replyTo }: NatsOperation): string | undefined =>
  name === 'MSG' && replyTo?.startsWith(ACK_PREFIX) ? replyTo : undefined;

/** The subject of an acknowledgement counts the deliveries. In its longer form, a domain and an account come before the stream. */
function isRedelivered(ackSubject: string): boolean {
  const tokens = ackSubject.split('.');
  const SHORT_FORM = 9;
  return Number(tokens[tokens.length === SHORT_FORM ? 4 : 6]) > 1;
}

function verbOfAck(payload: string): string {
  if (payload.startsWith('-NAK')) return 'nack';
  return payload.startsWith('+TERM') ? 'reject' : 'ack';
}

export class NatsTraffic {
  /** How far the clock has jumped since the last message with an id. A stream remembers such ids for minutes, in order to drop duplicates. */
  sinceMessageIdMs = Infinity;
  private readonly publishedSubjects = new Set<string>();
  private readonly replySubjects = new Set<string>();
  /** The subjects of the messages from streams, by the subjects of their acknowledgements. */
  private readonly deliveredSubjects = new Map<string, string>();

  /** Returns the label of a program's operation, or undefined if it is no publication or acknowledgement. */
  labelOf({ name, words: [subject = ''], payload }: NatsOperation): BrokerMessageLabel | undefined {
    if (name !== 'PUB') return undefined;
    if (!OF_SERVER.test(subject))
      return {
        sort: 'publish',
        verb: 'publish',
        subject: this.shown(subject),
        isRedelivery: false,
        content: payload.toString('latin1'),
      };
    if (!subject.startsWith(ACK_PREFIX) || payload.toString().startsWith(IN_PROGRESS)) return undefined;
    const delivered = this.deliveredSubjects.get(subject) ?? '';
    return {
      sort: 'ack',
      verb: verbOfAck(payload.toString()),
      subject: delivered,
      isRedelivery: isRedelivered(subject),
    };
  }

  /** Takes an operation of a program as it is passed on. */
  noteSent({ name, words: [subject = ''], replyTo, headers }: NatsOperation): void {
    if (name !== 'PUB' || OF_SERVER.test(subject)) return;
    this.publishedSubjects.add(subject);
    if (replyTo !== undefined) this.replySubjects.add(replyTo);
    if (/^Nats-Msg-Id:/im.test(headers)) this.sinceMessageIdMs = 0;
  }

  /** Takes an operation of the server as it arrives, and returns its label if it is a delivery. */
  noteReceived(operation: NatsOperation): BrokerMessageLabel | undefined {
    const [subject = ''] = operation.words;
    const ackSubject = ackSubjectOf(operation);
    const isFromProgram = operation.name === 'MSG' && this.publishedSubjects.has(subject);
    if (ackSubject === undefined && !isFromProgram) return undefined;
    if (ackSubject !== undefined) this.deliveredSubjects.set(ackSubject, this.shown(subject));
    const isRedelivery = ackSubject !== undefined && isRedelivered(ackSubject);
    const content = operation.payload.toString('latin1');
    return { sort: 'deliver', verb: 'deliver', subject: this.shown(subject), isRedelivery, content };
  }

  /** Resets all state. Call it only while no message is under way. */
  forget(): void {
    this.sinceMessageIdMs = Infinity;
    this.publishedSubjects.clear();
    this.replySubjects.clear();
    this.deliveredSubjects.clear();
  }

  private shown(subject: string): string {
    return subject.startsWith('_INBOX.') || this.replySubjects.has(subject) ? GENERATED_NAME : subject;
  }
}
