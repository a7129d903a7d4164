CREATE TABLE purchases (id text PRIMARY KEY, member text NOT NULL, amount integer NOT NULL);
CREATE TABLE outbox (id serial PRIMARY KEY, payload jsonb NOT NULL, sent boolean NOT NULL DEFAULT false);
CREATE TABLE awards (purchase_id text PRIMARY KEY, member text NOT NULL, points integer NOT NULL);
CREATE TABLE members (id text PRIMARY KEY, points integer NOT NULL);
INSERT INTO members VALUES ('alice', 0);
