create table if not exists coordination_fence_marker (
    id bigint not null primary key,
    stamp bigint not null,
    used_at bigint not null
);
