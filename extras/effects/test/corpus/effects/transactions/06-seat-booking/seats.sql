CREATE TABLE branches (id text PRIMARY KEY, state text NOT NULL);
CREATE TABLE flights (id text PRIMARY KEY, free integer NOT NULL, held integer NOT NULL, used integer NOT NULL);
INSERT INTO flights VALUES ('f1', 10, 0, 0);
