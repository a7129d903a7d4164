CREATE TABLE receivables (invoice_id text PRIMARY KEY, customer text NOT NULL, amount integer NOT NULL);
CREATE TABLE customers (id text PRIMARY KEY, last_invoiced_at timestamptz);
INSERT INTO customers VALUES ('acme', NULL);
