CREATE TABLE branches (id text PRIMARY KEY, state text NOT NULL);
CREATE TABLE wallets (id text PRIMARY KEY, free integer NOT NULL, held integer NOT NULL, used integer NOT NULL);
INSERT INTO wallets VALUES ('alice', 1000, 0, 0);
