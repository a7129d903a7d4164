// One request by an official SDK that reads XML, loaded from the folder SDKS. Exit codes: 0 done, 1 failed, 3 a person must decide.
// MUTANT=repeats sends it again after an error, although neither provider has idempotency keys.
import { createRequire } from 'node:module';

const { PROVIDER, MUTANT, SDKS, BASE_URL } = process.env;
const load = createRequire(`${SDKS}/`);
const order = process.argv[2];

const SENDERS = {
  async braintree() {
    const { BraintreeGateway, Environment } = load('braintree');
    const environment = Object.assign(Object.create(Environment.Development), {
      server: '127.0.0.1',
      port: new URL(BASE_URL).port,
    });
    const gateway = new BraintreeGateway({
      environment,
      merchantId: 'shop',
      publicKey: 'made-up',
      privateKey: 'made-up',
    });
    const { success, transaction } = await gateway.transaction.sale({ amount: '9.00', orderId: order });
    return success && transaction.orderId === order;
  },
  async ses() {
    const { SESClient, SendEmailCommand } = load('@aws-sdk/client-ses');
    const credentials = { accessKeyId: 'made-up', secretAccessKey: 'made-up' };
    const client = new SESClient({ endpoint: BASE_URL, region: 'eu-west-1', credentials, maxAttempts: 1 });
    const mail = { Source: 'shop@shop.test', Destination: {}, Message: { Subject: { Data: order }, Body: {} } };
    const rejected = (error) => (error.name === 'MessageRejected' ? {} : Promise.reject(error));
    return (await client.send(new SendEmailCommand(mail)).catch(rejected)).MessageId !== undefined;
  },
};

const send = SENDERS[PROVIDER];
process.exit((await send().catch(() => (MUTANT === 'repeats' ? send() : process.exit(3)))) ? 0 : 1);
