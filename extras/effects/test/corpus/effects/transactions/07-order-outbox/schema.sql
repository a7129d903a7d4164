CREATE TABLE orders (id text PRIMARY KEY, sku text NOT NULL, quantity integer NOT NULL);
CREATE TABLE outbox (id serial PRIMARY KEY, payload jsonb NOT NULL, sent boolean NOT NULL DEFAULT false);
CREATE TABLE shipments (order_id text PRIMARY KEY, sku text NOT NULL, quantity integer NOT NULL);
