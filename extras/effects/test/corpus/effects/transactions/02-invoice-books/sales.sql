CREATE TABLE invoices (id text PRIMARY KEY, customer text NOT NULL, amount integer NOT NULL);
CREATE TABLE xa_log (xid text PRIMARY KEY, outcome text NOT NULL);
