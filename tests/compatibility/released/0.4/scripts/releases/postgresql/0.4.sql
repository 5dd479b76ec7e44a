-- Updates the tables of Coordination for release 0.4.

create table if not exists coordination_outbox_timer (
    id varchar(32) not null primary key,
    scope_id varchar(32) not null,
    due_at bigint not null,
    stamp varchar(32) not null,
    topic varchar(128) not null,
    timer_id varchar(255) not null,
    tenant varchar(256) not null,
    headers text not null,
    payload text not null,
    unique (scope_id, due_at, stamp)
);

-- Changes coordination_fence, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_fence''::regclass and attname = ''used_at'') = 0 then alter table coordination_fence add column used_at bigint; end if; end';

-- Changes coordination_outbox, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_outbox''::regclass and attname = ''headers'') = 0 then alter table coordination_outbox add column headers text; end if; end';

-- Changes coordination_outbox_log, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_outbox_log''::regclass and attname = ''headers'') = 0 then alter table coordination_outbox_log add column headers text; end if; end';

-- Changes coordination_outbox_dead_letter, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_outbox_dead_letter''::regclass and attname = ''headers'') = 0 then alter table coordination_outbox_dead_letter add column headers text; end if; end';
