// Makes Vendure's tables, one product and the payment method, with Vendure's own `populate`.
const { bootstrap } = require('@vendure/core');
const { populate } = require('@vendure/core/cli');
const { config } = require('./config.js');

const stripe = { apiKey: 'sk_test_example', webhookSecret: process.env.STRIPE_WEBHOOK_SECRET };
const data = {
  defaultLanguage: 'en',
  defaultZone: 'Europe',
  countries: [{ name: 'Austria', code: 'AT', zone: 'Europe' }],
  taxRates: [{ name: 'Standard Tax', percentage: 20 }],
  shippingMethods: [{ name: 'Post', price: 500 }],
  paymentMethods: [
    {
      name: 'Stripe',
      handler: { code: 'stripe', arguments: Object.entries(stripe).map(([name, value]) => ({ name, value })) },
    },
  ],
  collections: [],
};

const withTables = { ...config, dbConnectionOptions: { ...config.dbConnectionOptions, synchronize: true } };
populate(() => bootstrap(withTables), data, 'products.csv').then((app) => app.close());
