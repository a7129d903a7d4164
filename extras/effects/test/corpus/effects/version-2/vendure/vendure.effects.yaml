# Vendure's checkout with Stripe, and a refund of a part of the payment. README.md says what the search finds.
format: composite-finality/effects
version: 2
env: { VENDURE_DISABLE_TELEMETRY: "true" }
serve: { run: node server.js, port: "env:PORT", headers: { Authorization: "Bearer {session}" } }
database: { kind: postgres, env: DATABASE_URL, setup: node seed.js }
services:
  stripe:
    preset: stripe
    host: api.stripe.com
    webhook: { to: POST /payments/stripe, secret: "env:STRIPE_WEBHOOK_SECRET", events: [payment_intent.succeeded] }
effects:
  refund: { at: stripe, do: POST /v1/refunds }
  pay: { at: stripe, customer: true }
answers: { failed: { /data/it/errorCode: "*" } }
given:
  - call: POST /admin-api
    once: true
    graphql: 'mutation { it: login(username: "superadmin", password: "superadmin") { ... on ErrorResult { errorCode } } }'
    keep: { admin: "header:vendure-auth-token" }
  - call: POST /shop-api
    graphql: "mutation { it: addItemToOrder(productVariantId: 1, quantity: 1) { ... on Order { id code } } }"
    keep: { session: "header:vendure-auth-token", cart: /data/it/id, code: /data/it/code }
  - call: POST /shop-api
    graphql: |
      mutation ($email: String!) {
        setCustomerForOrder(input: { emailAddress: $email, firstName: "A", lastName: "B" }) { __typename }
        setOrderShippingMethod(shippingMethodId: [1]) { __typename }
        it: transitionOrderToState(state: "ArrangingPayment") { ... on ErrorResult { errorCode } } }
    body: { email: "{order}@shop.test" }
  - { before: refund, sql: 'select id from payment where "orderId" = {cart}', keep: { payment: /0/id } }
actions:
  pay: # The customer then pays at Stripe, whose webhook books the payment.
    call: POST /shop-api
    graphql: "mutation { createStripePaymentIntent }"
    failed: { /errors/0/extensions/code: USER_INPUT_ERROR }
  refund:
    after: pay
    call: POST /admin-api
    headers: { Authorization: "Bearer {admin}" }
    graphql: |
      mutation ($id: ID!) { it: refundOrder(input: { paymentId: $id, amount: 500, shipping: 0, adjustment: 0 }) {
        ... on Refund { state } ... on ErrorResult { errorCode } } }
    body: { id: "{payment}" }
    retry: unless-booked
    done: { /data/it/state: Settled }
    failed: { /data/it/state: Failed }
books:
  pay: # A payment that has lost its order counts too.
    sql: select amount from payment where coalesce("orderId", {cart}) = {cart} and state = 'Settled'
    amount: /amount
  refund:
    sql: select total from refund, payment p where "paymentId" = p.id and "orderId" = {cart} and refund.state = 'Settled'
    amount: /total
