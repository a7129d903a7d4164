/** The entry to this folder. It creates the message broker of the kind that an effects file names. */
import type { Broker, BrokerSetting } from './broker.ts';
import { Nats } from './nats.ts';
import { RabbitMq } from './rabbitmq.ts';

export { whyNatsIgnoresClock } from './nats.ts';

export function newBroker(kind: 'rabbitmq' | 'nats', setting: BrokerSetting): Broker {
  return kind === 'rabbitmq' ? new RabbitMq(setting) : new Nats(setting);
}
