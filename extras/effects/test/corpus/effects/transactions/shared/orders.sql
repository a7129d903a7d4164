CREATE TABLE orders (id text PRIMARY KEY, state text NOT NULL, request jsonb NOT NULL, updated_at timestamptz NOT NULL DEFAULT now());
