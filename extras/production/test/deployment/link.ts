/** The network between the parties and one endpoint of their log. */
import type { Socket } from 'node:net';
import { type ChunkForwarder, TcpProxy } from '../../../../extras/production/conformance/tcp-proxy.ts';

export class Link extends TcpProxy {
  /** While it is down, every new connection is closed at once. */
  isDown = false;
  /** By how long answers are held up. They keep their order. */
  delayMs = 0;

  constructor(port: number) {
    super({ host: '127.0.0.1', port });
  }

  protected override join(client: Socket): void {
    if (this.isDown) client.destroy();
    else super.join(client);
  }

  protected override relay(client: Socket): ChunkForwarder {
    let last: Promise<unknown> = Promise.resolve();
    return (bytes, into) => {
      if (into !== client) return void into.write(bytes);
      const due = this.delayMs > 0 ? new Promise((resolve) => setTimeout(resolve, this.delayMs)) : undefined;
      last = Promise.all([last, due]).then(() => client.writable && client.write(bytes));
    };
  }
}
