CREATE TABLE readings (id text PRIMARY KEY, meter text NOT NULL, units integer NOT NULL);
CREATE TABLE meters (id text PRIMARY KEY, units integer NOT NULL);
INSERT INTO meters VALUES ('m1', 0);
