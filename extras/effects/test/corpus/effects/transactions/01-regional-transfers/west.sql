CREATE TABLE accounts (id text PRIMARY KEY, balance integer NOT NULL);
CREATE TABLE entries (transfer_id text PRIMARY KEY, account text NOT NULL, amount integer NOT NULL);
INSERT INTO accounts VALUES ('bob', 1000);
