create table if not exists coordination_outbox_timer (
    id varchar(32) not null primary key,
    scope_id varchar(32) not null,
    due_at bigint not null,
    stamp varchar(32) not null,
    topic varchar(128) not null,
    timer_id varchar(255) not null,
    tenant varchar(256) not null,
    headers text not null,
    payload text /*! (100000) */ not null,
    unique (scope_id, due_at, stamp)
) /*! character set utf8mb4 collate utf8mb4_bin */;
