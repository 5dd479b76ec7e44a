-- Updates the tables of Coordination for release 0.4.

-- Changes coordination_fence, unless that has been done.
execute immediate casewhen((select count(*) from INFORMATION_SCHEMA.COLUMNS where upper(TABLE_SCHEMA) = upper(schema()) and upper(TABLE_NAME) = upper('coordination_fence') and upper(COLUMN_NAME) = upper('used_at')) = 0, 'alter table coordination_fence add column used_at bigint', 'set @unchanged = 1');
