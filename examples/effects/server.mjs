// A payment endpoint behind express-idempotency, which frees the key of a request that has failed.
import express from 'express';
import { getSharedIdempotencyService, idempotency } from 'express-idempotency';

const { BANK_URL, PORT } = process.env;

express()
  .use(express.json())
  .post('/payments', idempotency(), async (request, response) => {
    const keys = getSharedIdempotencyService();
    if (keys.isHit(request)) return;
    try {
      const charged = await fetch(`${BANK_URL}/charges`, { method: 'POST', body: JSON.stringify(request.body) });
      if (charged.status >= 429) throw new Error(`bank: ${charged.status}`);
      const charge = await charged.json();
      response.status(charged.ok ? 201 : charged.status).json(charge);
    } catch {
      await keys.reportError(request);
      response.status(502).end();
    }
  })
  .listen(Number(PORT), '127.0.0.1');
