CREATE TABLE accounts (id varchar(64) PRIMARY KEY, balance integer NOT NULL);
CREATE TABLE trades (id varchar(128) PRIMARY KEY, amount integer NOT NULL, state varchar(16) NOT NULL);
INSERT INTO accounts VALUES ('alice', 1000), ('shop', 0);
