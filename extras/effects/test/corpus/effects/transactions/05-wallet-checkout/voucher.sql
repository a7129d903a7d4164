CREATE TABLE branches (id text PRIMARY KEY, state text NOT NULL);
CREATE TABLE vouchers (id text PRIMARY KEY, free integer NOT NULL, held integer NOT NULL, used integer NOT NULL);
INSERT INTO vouchers VALUES ('alice', 100, 0, 0);
