CREATE TABLE stock (sku varchar(64) PRIMARY KEY, quantity integer NOT NULL);
CREATE TABLE moves (id varchar(128) PRIMARY KEY, sku varchar(64) NOT NULL, quantity integer NOT NULL);
INSERT INTO stock VALUES ('bolt', 100);
CREATE TABLE xa_log (xid varchar(64) PRIMARY KEY, outcome varchar(8) NOT NULL);
