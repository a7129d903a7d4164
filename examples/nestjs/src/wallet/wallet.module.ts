import { type DynamicModule, Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { WalletService } from './wallet.service';

@Module({ providers: [WalletService] })
class WalletModule {}

export const walletModule = (url: string | undefined): DynamicModule => ({
  module: WalletModule,
  imports: [TypeOrmModule.forRoot({ type: 'postgres', url, entities: [`${__dirname}/*.entity.{ts,js}`] })],
});
