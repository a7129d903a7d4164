CREATE TABLE branches (id text PRIMARY KEY, state text NOT NULL);
CREATE TABLE picks (order_id text PRIMARY KEY, sku text NOT NULL, quantity integer NOT NULL);
