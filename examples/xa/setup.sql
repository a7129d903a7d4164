create table debit (id varchar(99) primary key);
create table decision (xid varchar(99) primary key, outcome varchar(9));
create database partner;
create table partner.credit (id varchar(99) primary key);
