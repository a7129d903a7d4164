// An ordinary configuration of Vendure with its Stripe plugin. It knows nothing of the harness.
const { DefaultLogger, LogLevel } = require('@vendure/core');
const { StripePlugin } = require('@vendure/payments-plugin/package/stripe');

exports.config = {
  apiOptions: { hostname: '127.0.0.1', port: Number(process.env.PORT ?? 3000) },
  authOptions: { tokenMethod: 'bearer' },
  dbConnectionOptions: { type: 'postgres', url: process.env.DATABASE_URL, synchronize: false },
  paymentOptions: { paymentMethodHandlers: [] },
  logger: new DefaultLogger({ level: LogLevel.Warn }),
  plugins: [StripePlugin.init({})],
};
