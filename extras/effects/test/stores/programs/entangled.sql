-- Two databases that refer to each other, by foreign keys, views and a trigger.
create database partner;
create table partner.kind (name varchar(9) primary key);
insert into partner.kind values ('plain');
create table entry (id varchar(99) primary key, kind varchar(9) default 'plain', foreign key (kind) references partner.kind (name));
create table partner.mirror (id varchar(99) primary key, seen int);
create trigger partner.marks before insert on partner.mirror for each row set new.seen = 1;
create trigger mirrors after insert on entry for each row insert into partner.mirror (id) values (new.id);
create view partner.matched as select mirror.id from entry join partner.mirror on mirror.id = entry.id where seen = 1;
create view all_matched as select id from partner.matched;
