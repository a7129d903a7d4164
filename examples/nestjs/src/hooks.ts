import { NestFactory } from '@nestjs/core';
import type { Payment } from '@wallet/payment';
import { walletModule } from '@wallet/wallet.module';
import { WalletService } from '@wallet/wallet.service';
import type { CreateHooks } from 'composite-finality';

export const createHooks: CreateHooks<Payment> = async ({ databaseUrl = process.env.DATABASE_URL }) => {
  // Without `abortOnError: false`, NestJS ends the process if it cannot start, and the test cannot say why.
  const app = await NestFactory.createApplicationContext(walletModule(databaseUrl), {
    logger: false,
    abortOnError: false,
  });
  const wallet = app.get(WalletService);
  return {
    reserve: async ({ key, act }) => ((await wallet.reserve(key, act)) ? 'done' : 'refused'),
    post: async ({ key }) => ((await wallet.post(key)) ? 'done' : 'refused'),
    async release({ key }) {
      await wallet.release(key);
      return 'done';
    },
    lookup: async ({ key }) => ((await wallet.isPosted(key)) ? 'done' : 'absent'),
    close: () => app.close(),
  };
};
