-- Each service has these two tables: the messages that it has yet to publish, and the steps that it has done.
create table outbox (id serial primary key, queue text not null, message json not null);
create table steps (order_id text, step text, primary key (order_id, step));
