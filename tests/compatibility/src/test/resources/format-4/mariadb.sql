-- Creates all tables of Coordination, unless they exist.

create table if not exists coordination_lock (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    owner varchar(192) not null,
    ticket bigint not null,
    thread varchar(128) not null,
    token_base bigint not null,
    lease_until bigint not null,
    next_owner varchar(192) not null,
    next_ticket bigint not null,
    others_wait integer not null,
    application varchar(255)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_fence (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    token bigint not null,
    application varchar(255)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_inbox (
    id varchar(64) not null primary key,
    receiver varchar(128) not null,
    subscriber varchar(128) not null,
    sender varchar(160) not null,
    last_number bigint not null
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_state (
    id varchar(64) not null primary key,
    machine varchar(255) not null,
    state_key varchar(512) not null,
    state varchar(255) not null,
    version bigint not null,
    token bigint not null,
    transition_id varchar(36) not null,
    stamp varchar(36) not null,
    definition varchar(36) not null,
    pending_to varchar(255),
    pending_until bigint not null,
    application varchar(255)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox (
    id varchar(64) not null primary key,
    application varchar(255) not null,
    owner varchar(192) not null,
    written_at bigint not null,
    sender varchar(192),
    message_number bigint,
    topic varchar(128) not null,
    payload text (100000) not null
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_mailbox (
    receiver varchar(32) not null,
    sender varchar(32) not null,
    packet_number bigint not null,
    packet varchar(8000) not null,
    sent_at bigint not null,
    primary key (receiver, sender, packet_number)
) character set ascii collate ascii_bin;

create table if not exists coordination_outbox_log (
    id varchar(64) not null primary key,
    topic_id varchar(32) not null,
    log_position bigint not null,
    committed_at bigint not null,
    sender varchar(192) not null,
    message_number bigint not null,
    listener varchar(128),
    node varchar(128),
    payload text (100000) not null,
    unique (topic_id, log_position, committed_at, message_number, id)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox_cursor (
    id varchar(32) not null primary key,
    scope_id varchar(32) not null,
    kind varchar(8) not null,
    topic varchar(128) not null,
    listener varchar(128) not null,
    node varchar(192) not null,
    log_position bigint not null,
    seen_at bigint not null,
    unique (scope_id, id)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox_delivery (
    listener_id varchar(32) not null,
    log_position bigint not null,
    key_id varchar(32) not null,
    primary key (listener_id, log_position),
    unique (key_id, log_position)
) character set ascii collate ascii_bin;

create table if not exists coordination_outbox_key (
    id varchar(32) not null primary key,
    listener_id varchar(32) not null,
    owner varchar(192) not null,
    due_at bigint not null,
    failed_position bigint not null,
    attempts bigint not null,
    unique (listener_id, due_at, id)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox_dead_letter (
    id varchar(36) not null primary key,
    scope_id varchar(32) not null,
    failed_at bigint not null,
    topic varchar(128) not null,
    listener varchar(128) not null,
    node varchar(128) not null,
    sender varchar(192) not null,
    message_number bigint not null,
    attempts bigint not null,
    error varchar(2000) not null,
    payload text (100000) not null,
    unique (scope_id, failed_at, id)
) character set utf8mb4 collate utf8mb4_bin;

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
    locks text (100000) not null,
    arguments text (100000) not null,
    unique (scope_id, state, due_at, id)
) character set ascii collate ascii_bin;

create table if not exists coordination_operation_end (
    id varchar(38) not null primary key,
    outcome varchar(8) not null,
    excluded text (100000) not null,
    result text (100000) not null
) character set ascii collate ascii_bin;

create table if not exists coordination_operation_lock (
    id varchar(70) not null primary key,
    scope_id varchar(16) not null,
    lock_id varchar(32) not null,
    root_id varchar(38) not null,
    lock_name varchar(3072) not null,
    unique (scope_id, lock_id, id)
) character set ascii collate ascii_bin;

create table if not exists coordination_operation_owner (
    id varchar(20) not null primary key,
    expires_at bigint not null
) character set ascii collate ascii_bin;

create table if not exists coordination_job (
    id varchar(64) not null primary key,
    job_name varchar(512) not null,
    version bigint not null,
    state text not null,
    history varchar(5000) not null,
    application varchar(255)
) character set utf8mb4 collate utf8mb4_bin;

create table if not exists coordination_outbox_timer (
    id varchar(32) not null primary key,
    scope_id varchar(32) not null,
    due_at bigint not null,
    stamp varchar(32) not null,
    topic varchar(128) not null,
    timer_id varchar(255) not null,
    tenant varchar(256) not null,
    headers text not null,
    payload text (100000) not null,
    unique (scope_id, due_at, stamp)
) character set utf8mb4 collate utf8mb4_bin;

-- Changes coordination_fence, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_fence' and COLUMN_NAME = 'used_at') = 0, 'alter table coordination_fence add column used_at bigint', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;

-- Changes coordination_outbox, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_outbox' and COLUMN_NAME = 'headers') = 0, 'alter table coordination_outbox add column headers text', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;

-- Changes coordination_outbox_log, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_outbox_log' and COLUMN_NAME = 'headers') = 0, 'alter table coordination_outbox_log add column headers text', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;

-- Changes coordination_outbox_dead_letter, unless that has been done.
set @coordination_change = if((select count(*) from INFORMATION_SCHEMA.COLUMNS where TABLE_SCHEMA = schema() and TABLE_NAME = 'coordination_outbox_dead_letter' and COLUMN_NAME = 'headers') = 0, 'alter table coordination_outbox_dead_letter add column headers text', 'do 0');
prepare coordination_change from @coordination_change;
execute coordination_change;
deallocate prepare coordination_change;
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275420141', 1798787275420141, 4952387275422454, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1798787275639998, 4952387275639998, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275631999', 1798787275631999, 4952387275633687, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1798787275693704', 1798787275693704, 'main', 1798787275695281, 4952387275698089, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 't0fh4YZVhBZlEVJhiNIINifGKebdqQRjLAYqUJgsU9yDG5zK888I13B9AmKv9Q36MLlXZMqlgZmCN8hSJkx5H0LEuDhNldsB7+sNPgQXCclpqed6pXKOx1Xk+dVvUi+pFs/AnaoqD/DzFTwJkuiraOtOKTzzjHimWMZ7I3l6W5Am8GyIr24RTLBJgcO7cKwSvbsK362xf+fNsDiaYxManKca5ipVKe8FopqoEvdXgGy5zW7RpBFntpkQoRJJG5/bAF6PK9pu4B94IJFZITkjuu1kEuDEBbvHBld7zGVk9b9rKfPeoLhZqOF1VbrDa4Kst4DUB0VvaMlesDQxOECICUrDhCCumezUNNK9DZxsRxhzI4gJO1hPKvYSa2w=', '', 0, '', 1798787275671507, 4952387275671507, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1798787275602561, 4952387275602561, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1798787275599826, 4952387275599826, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1798787275601245, 221987275601245, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1798787275702033, 4952387275702033, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('303866f3a70ec10d92f2b46eec4d1dfd8a511380711244f06c715b6938853ebe', 'coordination-outbox', 'box-a/1798787286178', '', 1798787286395217, 'coordination-outbox-1', 1798787286398142, 1798787286445456, '', 0, 0, 'crashes');
insert into coordination_lock values ('66471b71e5ccc852f71630179f19eeca163d525fda32ac7ccf2c1d205d68129c', 'coordination-outbox', 'box-a/1798787286747', '', 1798787286942922, 'coordination-outbox-1', 1798787286947741, 1798787286984973, '', 0, 0, 'crashes');
insert into coordination_lock values ('6f3b07da5cc62767efde9dc1980f81c4ad18b25cc97786e587bf552609097691', 'coordination-outbox', 'box-a/1798787278025', '', 1798787278342068, 'coordination-outbox-1', 1798787278346829, 1798787278398863, '', 0, 0, 'timers');
insert into coordination_lock values ('7ab2d942b23f967ae08944812fe9e823236cb9e9d7fb08f0b828b8d82d66b722', 'coordination-outbox', 'box-a/1798787279320', '', 1798787279591021, 'coordination-outbox-1', 1798787279592814, 1798787279609854, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('a0a73ea728ddd2771d94b9d61a853755aca553abb102e0b370229d176479099a', 'coordination-outbox', 'box-a/1798787284881', '', 1798787285146058, 'coordination-outbox-1', 1798787285148358, 1798787285188712, '', 0, 0, 'headers');
insert into coordination_lock values ('b375de47455d80eda1fa70c772c56db141c0db4e90d7d0ef42a4d32cd172dca8', 'coordination-outbox', 'box-a/1798787284060', '', 1798787284359094, 'coordination-outbox-1', 1798787284361895, 1798787284435632, '', 0, 0, 'headers');
insert into coordination_lock values ('c1d6d041c9f08bb7b85139b139509a281daff73c7066eb9e116c4b757b4d1e6e', 'coordination-outbox', 'box-a/1798787279916', '', 1798787280246611, 'coordination-outbox-1', 1798787280248345, 1798787282271617, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('d358a499d8d4903cf0c8dc6c643267a5e61cda1a1748e07b8abd12b8f48937ac', 'coordination-outbox', 'box-a/1798787287402', '', 1798787287635793, 'coordination-outbox-1', 1798787287647878, 1798787287690315, '', 0, 0, 'crashes');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1798787275450983, 1798787275450983, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1798787275659172, 1798787275659172, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1798787275655497, 1798787275655497, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '889fb2b7982ed7a2851975e3ec0e784d95919db40a0df8e9d949e72746a25bbd', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1798787275459540, 221987275459540, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1798787275679726, 4952387275679726, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1798787275689191, 4952387275689191, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275468279', 1798787275468279, 4952387275470575, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275430058', 1798787275430058, 4952387275431929, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275439026', 1798787275439026, 4952387275441017, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1798787275648892, 4952387275648892, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275383314', 1798787275383314, 4952387275386181, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275410309', 1798787275410309, 4952387275412032, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275393296', 1798787275393296, 4952387275395634, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787275402095', 1798787275402095, 4952387275403694, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1798787275665936, 4952387275665936, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3456601378466250752, 'fenced-transactions', 1798787283661);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 227314978453223424, 'fenced-transactions', 1798787283651);
insert into coordination_fence values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 9223372036854774783, 'box-office', null);
insert into coordination_inbox values ('16825dbdd937846db1a3665e257419a17cd5eaf8a971e4582b0774961f88ab6b', 'box-a', 'shipments', 'box-a/4611687801427387904', 7);
insert into coordination_inbox values ('4e42c65e5cfd3e767d92a471470f37ac4813861d57aac2c306a46d376bd06e9c', 'box-a', 'sums für ''Kasse''', 'Kasse Süd/1783000100000', 4);
insert into coordination_inbox values ('78c1e94a6b0646b17705eeca0b50c9726187a13c0c548f256cfe596d215fe7a7', 'box-a', 'sums für ''Kasse''', 'box-a/1783000000000', 9223372036854775806);
insert into coordination_inbox values ('e799aeb50bca5ba0d218ced932987c557a933811f18dd885a4789219ecfc28e2', 'box-a', 'mails', 'Kasse Süd/1783000100000', 4);
insert into coordination_inbox values ('f72194bea632538c32feb6cf3e4343ebbe55bd5b8458c4e6be426bffb517df3e', 'box-a', 'mails', 'box-a/1783000000000', 9223372036854775806);
insert into coordination_inbox values ('bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'box-c', 'mails', 'box-c/4611686018427387905', 6);
insert into coordination_inbox values ('e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'box-c', 'mails', 'box-c/1', 5);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 221987275714992);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 221987275713617);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, 'rLUjLILUSUx4m+lBxlsA2511495fa559', 'U5Y2z72TY2K2NF6p4pY+5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4952387275512068, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, '7IerywhbmkenWfU2XKM42511495fa559', 'tII7BwTJ25bvqKUTNg+u5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 221987275532483, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\\'' 🔑', 'PAID', 1, 1825792000000000000, '5Dp/BHbS3YhCg3lGA7lg2511495fa559', '5Dp/BHbS3YhCg3lGA7lg2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1798787275486777, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, '/SxPKTrTyi5zcb5kdCIKbac663a3fc3e', '/SxPKTrTyi5zcb5kdCIKbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1798787275494807, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, 'tta6mZXCpRbUoU+tUm4fb75cad162827', '4hWGXudFUgBe1nq8odpj', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798787279038068, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, 'PepWwnFweFU7EJwLYuU6b75cad162827', 'CPqELR4jrWEySNEsss5f', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798787279026297, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:000663fccc9a3058b105045fbdd13be6', 'archive', 'box-a/1783000000000', 1798787275829336, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('1bb3f212-dca4-4a6a-b060-1aec72add861', 'bar', 'box-a/1783000000000', 1798787275618497, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('a2b9fe8a-15f4-4f0d-8973-4c57d2208b1c', 'box-office', 'box-a/1783000000000', 1798787275613761, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('cf9994e5-d84a-440a-b890-846bdb961910', 'box-office', 'box-a/1783000000000', 1798787275610932, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('972d4652-519b-417f-9bd1-72be7d46888d', 'kiosk', 'box-a/1783000000000', 1798787285198466, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '2fa1b3c658e761f4d8f3e7f1a108fbc9', 1, 'first AAE+/w==', 1798787275624839);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '2fa1b3c658e761f4d8f3e7f1a108fbc9', 2, 'second ', 1798787275624839);
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccca57cf18304a05cab24eccc', '056d6e7617d43973b1fce4b681f413a1', 4, 1798787276570378, 'Kasse Süd/1798787276182', 1798787276569841, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccca58a09896343166a063c4a', '056d6e7617d43973b1fce4b681f413a1', 5, 1798787276574351, 'Kasse Süd/1798787276182', 1798787276573193, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccca5951ca337a4aa0610dc05', '056d6e7617d43973b1fce4b681f413a1', 6, 1798787276577502, 'Kasse Süd/1798787276182', 1798787276576028, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccca5a0f4936ea616e520f614', '056d6e7617d43973b1fce4b681f413a1', 7, 1798787276579514, 'Kasse Süd/1798787276182', 1798787276579060, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcccabf4d58154328c4fea9ea1', '056d6e7617d43973b1fce4b681f413a1', 8, 1798787276996927, 'box-b/1798787276853', 1798787276993749, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fcccac0e29b9489546625edcfb', '056d6e7617d43973b1fce4b681f413a1', 9, 1798787277000607, 'box-b/1798787276853', 1798787277000233, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('again:1912478d-0ea1-38f2-ae33-603be03c9f6b', '056d6e7617d43973b1fce4b681f413a1', 10, 1798787277019885, 'Kasse Süd/1798787276182', 1798787276563277, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BBVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkSUmVpaGUgJ+eVjCcg8J+UkSBDEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('4efa327c6323:log:000663fccd3bb852b1338ff3bcf9ae08', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1798787286417121, 'box-a/1798787286178', 1798787286415442, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000663fccd28b4d387cfa8c9ce56b4f8', '4ae4f5b48d77b174aa591085985d993c', 2, 1798787285170758, 'box-a/1798787284881', 1798787285169363, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BAdjaGFubmVsA3dlYhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZWZ1bmRlZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000663fccd28e16d83c6560bbf9053ab', '4ae4f5b48d77b174aa591085985d993c', 3, 1798787285181427, 'box-a/1798787284881', 1798787285180781, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BAdjaGFubmVsA3dlYhJjb29yZGluYXRpb24tbm90ZXMFdjsuYjsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_log values ('f31e6b186a2c:log:000663fcccfc5c1db7725a7ebc41d605', '874d3fc798b11e4daeaf54db9af00685', 1001, 1798787282264804, 'box-a/1798787279916', 1798787282263069, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:000663fccc9a3058b105045fbdd13be6', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798787275838209, 'box-a/1783000000000', 1798787275829336, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798787275846035, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1798787275843003);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1798787275842664);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 221987287641727);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1798787275846911);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1798787275827965);
insert into coordination_outbox_cursor values ('597fdc88b2a5bddacbebb8bc3a90a588', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798787279916', 0, 1798787280264337);
insert into coordination_outbox_cursor values ('c5f5c43048ed781023b3856ee24462d7', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798787279320', 0, 1798787279608335);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1798787284339721);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1798787284340061);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1798787284345900);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1798787284345900);
insert into coordination_outbox_cursor values ('26133dc1d33d9b883034a09ceddbdb9a', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787286747', 0, 1798787286954370);
insert into coordination_outbox_cursor values ('bd44ceef06e8ce18f507e41fae3deb56', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787287402', 0, 1798787287652480);
insert into coordination_outbox_cursor values ('cff56af3602a8f2a8f556aa2df108462', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787286178', 0, 1798787286410168);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1798787278330149);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1798787284341557);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1798787284341864);
insert into coordination_outbox_cursor values ('8a63921373df5c2681daefc980a21741', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1798787278756', 0, 1798787279003333);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1798787279582177);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1798787280239369);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1798787279581887);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1798787286383403);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 221987287641727);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1798787287626083);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 221987287641727);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1798787286383798);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1798787287626083);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1798787278331678);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1798787278328066);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1798787278328353);
insert into coordination_outbox_cursor values ('f6eca2877dcba010c1406eb1bde144ef', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1798787278025', 0, 1798787278360656);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('19bfb34417c726510b455102357dbc00', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1798787276182', 0, 1798787276507752);
insert into coordination_outbox_cursor values ('6a98294c43b30b6f8c222c8745125871', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1798787276853', 0, 1798787277005878);
insert into coordination_outbox_cursor values ('0b7446d5766355afd1073bd4495494b0', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798787284881', 0, 1798787285167869);
insert into coordination_outbox_cursor values ('ebe64bae3b8224a9f25ca37d2d7a5fc2', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798787284060', 0, 1798787284368461);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1798787276501530);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1798787280258878);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1798787276470774);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1798787276471018);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1798787276468686);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1798787276468967);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1798787276472204);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 221987276501530);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 221987276501530);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1798787276472204);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1798787278988991);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1798787278989900);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1798787278988695);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1798787287402 +1', 221987287634150, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1798787287402 +2', 221987297660662, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798787276182', 221987286588368, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798787276182', 221987286604418, 4, 1);
insert into coordination_outbox_dead_letter values ('bc76dfa6-95ec-35d1-9bb0-48d0f2700639', '49703f9ae1632f84a218d32cc31ea410', 1798787284416054, 'orders', 'sell', 'box-a', 'box-a/1798787284060', 1798787284392734, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BgdjaGFubmVsA3dlYhVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkDQS0xEmNvb3JkaW5hdGlvbi1ub3RlcwV2Oy5hOxFjb29yZGluYXRpb24tdHlwZQRTb2xkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_dead_letter values ('4cfc4117-7a2e-3e73-832b-70024082dc63', 'fde596953722fbf26095b636e3d9f2e1', 1798787276547870, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1798787276182', 1798787276505438, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BBVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkSUmVpaGUgJ+eVjCcg8J+UkSBCEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_operation values ('f90031abbec8cb6dc02e000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'f90031abbec8cb6dc02e', 0, 0, '', 'f90031abbec8cb6dc02e000000000003000002', 'charge', 'charge:saga f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798787277602748, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('f90031abbec8cb6dc02e000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'f90031abbec8cb6dc02e', 0, 0, '', 'f90031abbec8cb6dc02e000000000004000000', 'charge', 'charge:open f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798787277615009, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\\u00FCr \\u754C","seat":"''open'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('eb3d1ad591e4e64c0bcf000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3375588185881967, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', 'eb3d1ad591e4e64c0bcf000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1798787285873307, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\\u00EB ''\\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('f90031abbec8cb6dc02e000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3375588177572493, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\\u00fcr ''S\\u00fcd'' ist offline', 'f90031abbec8cb6dc02e000000000002000000', 'charge', 'charge:stuck f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798787277562361, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\\u00FCr \\u754C","seat":"''stuck'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('eb3d1ad591e4e64c0bcf000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3375673685890939, '', 0, 0, '', 'eb3d1ad591e4e64c0bcf000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1798787285860746, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('f90031abbec8cb6dc02e000000000003000000', 'f90031abbec8cb6dc02e000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'f90031abbec8cb6dc02e', 0, 0, '', 'f90031abbec8cb6dc02e000000000003000000', 'sell', 'sell#1', '''saga'' \\u005c \\ud83d\\udd11', 'Kasse S\\u00fcd', 1798787277588809, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('f90031abbec8cb6dc02e000000000003000001', 'f90031abbec8cb6dc02e000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'f90031abbec8cb6dc02e', 0, 0, '', 'f90031abbec8cb6dc02e000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\\u00fcd', 1798787277593927, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('f90031abbec8cb6dc02e000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3375673677556938, '', 0, 0, '', 'f90031abbec8cb6dc02e000000000001000000', 'charge', 'charge:finished f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1798787277546710, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('eb3d1ad591e4e64c0bcf000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_end values ('f90031abbec8cb6dc02e000000000001000000', 'SUCCESS', '', '[{"order":"finished f\\u00FCr \\u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('f90031abbec8cb6dc02e000000000003000001', 'SUCCESS', '', '[{"order":"saga f\\u00FCr \\u754C","number":9223372036854775807}]');
insert into coordination_operation_lock values ('f90031abbec8cb6dc02e0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'f90031abbec8cb6dc02e000000000003000000', 'seat');
insert into coordination_operation_lock values ('f90031abbec8cb6dc02e0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'f90031abbec8cb6dc02e000000000003000000', 'seat');
insert into coordination_operation_lock values ('f90031abbec8cb6dc02e0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'f90031abbec8cb6dc02e000000000003000000', 'seat');
insert into coordination_operation_owner values ('eb3d1ad591e4e64c0bcf', 1798787295883061);
insert into coordination_operation_owner values ('f90031abbec8cb6dc02e', 3375590877573679);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200011, 'job 1782986400000 1782988200006 1 false 1782988200009 1782991800011
cursor ce83210a1 1782986400000
duration 2
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200009 1 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200004 2 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600005, 'job 0 0 0 false 0 0
cursor ce83210a1 1782980999999
running 1782982800000 CATCH_UP 1 box-a 1782984600005 3600000 3a9ec0c3-ea55-43e5-aa82-513b2b40313c 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1798787282972, 'job 0 1798787282960 0 false 1798787282953 1798787292961
cursor c68ba56e2 1798787282942
cursor m4ee8140 1798787282946
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1798787282972
paused
duration 7
', 'SUCCEEDED 1798787282944 MANUAL 1 box-a 1798787282953 7 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200018, 'job 1782986400000 1782988200006 1 true 1782988200010 1782991800012
cursor ce83210a1 1782986400000
duration 2
skipped SKIPPED 1782988200015 MANUAL 1 box-a 1782988200016 1   LOCK_BUSY 1
', 'SKIPPED 1782988200015 MANUAL 1 box-a 1782988200016 1   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200010 1 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200004 2 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600011, 'job 1782982800000 0 1 false 1782984600007 1782988200011
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600007 3600000 132c4940-c2b8-400c-8f07-fd49f8b4a407 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600007 2 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '000663fcccc13e7297cb6f58db6c3518', 'reminders', 'Bestellung ''界'' 🔑', '', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlbWluZGVy', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 221990878385463, '000663fcccc12cdabfe9c95581193a96', 'reminders', 'due', '', 'BQdjaGFubmVsA3dlYhVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlbWluZGVyBnRlbmFudARTw7xk', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('1879df67004619b88af70fca95cc0890', 'fef5bc309bd53b6ff34495a1bd783942', 3375590879039311, '000663fccccb29c09fa6c6ed01e6cd4e', 'coordination-timeouts-reservation', 'open ''界'' 🔑/tta6mZXCpRbUoU+tUm4fb75cad162827/0', '', '', 'MCB0dGE2bVpYQ3BSYlVvVSt0VW00ZmI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('28a83bc1951cdd34df4b1890fd701468', 'fef5bc309bd53b6ff34495a1bd783942', 3375594479041143, '000663fccccb3130ae0bb739dcf969f8', 'coordination-timeouts-reservation', 'open ''界'' 🔑/tta6mZXCpRbUoU+tUm4fb75cad162827/1', '', '', 'MCB0dGE2bVpYQ3BSYlVvVSt0VW00ZmI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('a8c20405ca6fe7f564b982fc588348a1', 'fef5bc309bd53b6ff34495a1bd783942', 221990879030080, '000663fccccb03dc8c30b110c2ad85e1', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/PepWwnFweFU7EJwLYuU6b75cad162827/0', '', '', 'MCBQZXBXd25Gd2VGVTdFSndMWXVVNmI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('cbb7ef895fa19b87ce0f0ab83edee5bb', 'fef5bc309bd53b6ff34495a1bd783942', 221994479034916, '000663fccccb1878b1663fbd8ab0433d', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/PepWwnFweFU7EJwLYuU6b75cad162827/1', '', '', 'MCBQZXBXd25Gd2VGVTdFSndMWXVVNmI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
