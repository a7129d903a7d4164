CREATE TABLE accounts (id text PRIMARY KEY, balance integer NOT NULL);
CREATE TABLE entries (transfer_id text PRIMARY KEY, account text NOT NULL, amount integer NOT NULL);
CREATE TABLE xa_log (xid text PRIMARY KEY, outcome text NOT NULL);
CREATE TABLE xa_ended (branch text PRIMARY KEY);
INSERT INTO accounts VALUES ('alice', 1000);
