-- Updates the tables of Coordination for release 0.4.

-- Changes coordination_fence, unless that has been done.
do 'begin if (select count(*) from pg_attribute where attrelid = ''coordination_fence''::regclass and attname = ''used_at'') = 0 then alter table coordination_fence add column used_at bigint; end if; end';
