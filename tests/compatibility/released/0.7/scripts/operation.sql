create table if not exists coordination_operation (
    id varchar(38) not null primary key,
    call_id varchar(38) not null unique,
    scope_id varchar(16) not null,
    state varchar(8) not null,
    due_at bigint not null,
    owner varchar(20) not null,
    tries bigint not null,
    crashes bigint not null,
    problem varchar(2000) not null,
    attempt_id varchar(38) not null,
    name varchar(1536) not null,
    operation_id varchar(1600) not null,
    operation_key varchar(1536) not null,
    node varchar(768) not null,
    started_at bigint not null,
    has_rollback bigint not null,
    rollback_timeout bigint not null,
    fingerprint varchar(64) not null,
    locks text /*! (100000) */ not null,
    arguments text /*! (100000) */ not null,
    unique (scope_id, state, due_at, id)
) /*! character set ascii collate ascii_bin */;

create table if not exists coordination_operation_end (
    id varchar(38) not null primary key,
    outcome varchar(8) not null,
    excluded text /*! (100000) */ not null,
    result text /*! (100000) */ not null
) /*! character set ascii collate ascii_bin */;

create table if not exists coordination_operation_lock (
    id varchar(70) not null primary key,
    scope_id varchar(16) not null,
    lock_id varchar(32) not null,
    root_id varchar(38) not null,
    lock_name varchar(3072) not null,
    unique (scope_id, lock_id, id)
) /*! character set ascii collate ascii_bin */;

create table if not exists coordination_operation_owner (
    id varchar(20) not null primary key,
    expires_at bigint not null
) /*! character set ascii collate ascii_bin */;
