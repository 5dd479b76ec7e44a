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

create table if not exists coordination_fence_marker (
    id bigint not null primary key,
    stamp bigint not null,
    used_at bigint not null
);
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872721433', 1799493872721433, 4953093872723197, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1799493873033820, 4953093873033820, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493873026359', 1799493873026359, 4953093873027955, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1799493873081572', 1799493873081572, 'main', 1799493873083286, 4953093873085984, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'pr3nVJvTahtBlRGFiJTvOmVX+fyGkRaD+9aaqvk971CjWjMWnkZ26r7WjGdcKBtzWPuxcP3UwYKMSQmiQls5OGT8U7d5gS3HeFxTIHHAI4IiVR8QhTFpecYRv5Pi4ekj7RnS6gAw1CyFF8p6UrrPNZcev4l6cY85E1FzMRswEcydiAMVJ2kd2M2Q6nWXVQpzIJHReMJvLjtzFt5NPjAzkRu4jmMPWNNKE9yYcCdJQaxb0Vu1+WjOTBNvYeKUuxNAzOny39OoPWBx1Iixel21ILpNNvzD1wFucFtSPGut0F4XTGIcNGSU6+cwoKbVuw5kHRk5idIohAB/QgnszBnVnvKDbv7Ce0BFYjWs/Y/m+PCpCWw0BoO6atYyLus=', '', 0, '', 1799493873059035, 4953093873059035, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1799493872914937, 4953093872914937, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1799493872912822, 4953093872912822, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1799493872913915, 222693872913915, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1799493873089554, 4953093873089554, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('05ef8a3e8212788d2456d7e85db5e0434c85f294a02e50dc48fe1f38d9c1c526', 'coordination-outbox', 'box-a/1799493883051', '', 1799493883159153, 'coordination-outbox-1', 1799493883174526, 1799493883198095, '', 0, 0, 'classes');
insert into coordination_lock values ('1151e77499a63ed146a1950e9560b6bc5c42663270154c19559224b6cdb6e914', 'coordination-outbox', 'box-a/1799493879892', '', 1799493880008373, 'coordination-outbox-1', 1799493880022917, 1799493880071272, '', 0, 0, 'headers');
insert into coordination_lock values ('3bf2e36c530a20b3b8334397c3c7f81c202fde5975c82e45037d9f4990660ec9', 'coordination-outbox', 'box-a/1799493876370', '', 1799493876511799, 'coordination-outbox-1', 1799493876529432, 1799493876532666, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('9a6fcf3597f0bb35db83c4a502859093e8096b752f2063f6e824f13fd2fd693c', 'coordination-outbox', 'box-a/1799493882648', '', 1799493882799292, 'coordination-outbox-1', 1799493882802435, 1799493882813542, '', 0, 0, 'classes');
insert into coordination_lock values ('da3a31ecd1c2bf72f76a5312d3648c68ecc3103fc9202858649a61518b224508', 'coordination-outbox', 'box-a/1799493880236', '', 1799493880323114, 'coordination-outbox-1', 1799493880336953, 1799493880354918, '', 0, 0, 'headers');
insert into coordination_lock values ('e8e9dce52948f293ed1e984ca217be5712398df7dba1c59024aca42a2e85e56d', 'coordination-outbox', 'box-a/1799493882154', '', 1799493882288329, 'coordination-outbox-1', 1799493882316186, 1799493882343813, '', 0, 0, 'crashes');
insert into coordination_lock values ('eaf43ac69ded8fbd5afc90ac107d151efac2d2c63d7b74adfda18be03b3235a8', 'coordination-outbox', 'box-a/1799493881112', '', 1799493881252065, 'coordination-outbox-1', 1799493881268454, 1799493881312359, '', 0, 0, 'crashes');
insert into coordination_lock values ('fabeac256e50aeeebf62d933ed25be5bd9fb37bbb773af3a9c7df0b7184350bd', 'coordination-outbox', 'box-a/1799493881609', '', 1799493881741503, 'coordination-outbox-1', 1799493881751505, 1799493881782243, '', 0, 0, 'crashes');
insert into coordination_lock values ('fd643b1ba841aa1b39e65bfccb661c3bf312bdf9dcaa487880ba8c6ddf187c82', 'coordination-outbox', 'box-a/1799493876766', '', 1799493876853873, 'coordination-outbox-1', 1799493876858873, 1799493878885653, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('ff0fdf1d568e4552eaf14156740138c03f426c5af70aa2ea6671e2b21624ac8e', 'coordination-outbox', 'box-a/1799493875555', '', 1799493875681582, 'coordination-outbox-1', 1799493875702070, 1799493875727754, '', 0, 0, 'timers');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1799493872747580, 1799493872747580, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1799493873048096, 1799493873048096, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1799493873045154, 1799493873045154, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '25bb30abdfea66ebd3c211e7d1b1cbbef12789902af8c192d9bb842df0f6d979', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1799493872754228, 222693872754228, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1799493873066754, 4953093873066754, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1799493873076553, 4953093873076553, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872760639', 1799493872760639, 4953093872762151, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872729968', 1799493872729968, 4953093872731910, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872739127', 1799493872739127, 4953093872740723, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1799493873039965, 4953093873039965, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872686689', 1799493872686689, 4953093872689470, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872712613', 1799493872712613, 4953093872714364, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872696513', 1799493872696513, 4953093872698097, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1799493872704378', 1799493872704378, 4953093872705953, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1799493873054290, 4953093873054290, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3457324932838028288, 'fenced-transactions', 1799493879731);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 228038532818237440, 'fenced-transactions', 1799493879717);
insert into coordination_fence values ('a43bd39bb8e8d8da441c401351d1cdb9c028d45dc1fc9cd57e10ba224309743a', 'billing', '', 1842681732319824896, 'paused-job', 1799450679236);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 222693873110183);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 222693873108584);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, '.XmCxzUqnGxjT40pedy02511495fa559', '.XmCxzUqoxJJDQckFJou5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4953093872793584, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, '.WUxUJOuJ9o1QTUpd/4q2511495fa559', '.WUxUJOuC5FNNPcppNdu5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 222693872808952, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\\'' 🔑', 'PAID', 1, 1825792000000000000, '.mfnHkPQnwlOiB9uHKN+2511495fa559', '.mfnHkPQnwlOiB9uHKN+2511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1799493872772023, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, '.RYHf0rr1XBje8pX5wScbac663a3fc3e', '.RYHf0rr1XBje8pX5wScbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1799493872776643, 'box-office');
insert into coordination_state values ('80304f9284b8e25a9e160b55d6fede1811a7d905a398d6ef7ad8a727128e8b5a', 'parcel', '22', 'in Arbeit', 1, 0, '.x/t1AgHKv+j+q/mnT6Zbac663a3fc3e', '.x/t1AgHKv+j+q/mnT6Zbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1799493883620054, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, '.j5bdsm/H84/dTRMErrCb75cad162827', '.BAH6x0tsKGTGaoZBMP+', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1799493876086307, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, '.PfWU44pQf2kadWPg+cwb75cad162827', '.FwYUgOP3lHtOymC+WNN', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1799493876076406, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:000664a15116c1ea82039c7287d0cdb3', 'archive', 'box-a/1783000000000', 1799493873222122, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('f3047fec-b070-4e8b-9d88-ceba87e8fbf1', 'bar', 'box-a/1783000000000', 1799493873011090, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('3d271d78-dd3d-4065-bc41-0c276bdad66c', 'box-office', 'box-a/1783000000000', 1799493872959382, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('b19ded40-9998-4bb6-8d82-e6102e5f2d13', 'box-office', 'box-a/1783000000000', 1799493872964525, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('1cb7b2df-406e-42ad-a404-bd4616791e39', 'kiosk', 'box-a/1783000000000', 1799493880391711, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'd342db8648a35c6b02362b615d542dea', 1, 'first AAE+/w==', 1799493873020329);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', 'd342db8648a35c6b02362b615d542dea', 2, 'second ', 1799493873020329);
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a151213322895fc26b0a5da063', '056d6e7617d43973b1fce4b681f413a1', 4, 1799493873907108, 'Kasse Süd/1799493873589', 1799493873906466, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a1512148bc9bbfa79d5c17fbb1', '056d6e7617d43973b1fce4b681f413a1', 5, 1799493873912452, 'Kasse Süd/1799493873589', 1799493873911996, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a15121503eb3c505e1fba4d09a', '056d6e7617d43973b1fce4b681f413a1', 6, 1799493873914387, 'Kasse Süd/1799493873589', 1799493873913918, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a1512156d68925391b5eec7aad', '056d6e7617d43973b1fce4b681f413a1', 7, 1799493873918594, 'Kasse Süd/1799493873589', 1799493873915606, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'BBRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a1512b5e81a8874635a73e5b59', '056d6e7617d43973b1fce4b681f413a1', 8, 1799493874579733, 'box-b/1799493874399', 1799493874572929, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('05c8b37331fa:log:000664a1512b88e480af02ebb4e8bd30', '056d6e7617d43973b1fce4b681f413a1', 9, 1799493874584335, 'box-b/1799493874399', 1799493874583780, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AxRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUEU2FsZQ==');
insert into coordination_outbox_log values ('again:d4ab6cac-26e3-33b8-a5c8-961839a1a316', '056d6e7617d43973b1fce4b681f413a1', 10, 1799493874597272, 'Kasse Süd/1799493873589', 1799493873834920, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQxJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('4efa327c6323:log:000664a151916f5f9d3d6d10cf51b73e', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1799493881265954, 'box-a/1799493881112', 1799493881261919, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3214a48d5aff:log:000664a151c8184b8b858f738d2a2d06', '47314abbbfd0b7653655476e11b8d903', 1, 1799493884848331, 'box-a/1799493884706', 1799493884844107, null, null, 'eyJyb29tIjoiNyIsIm5pZ2h0cyI6Mn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlcz0saW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5PdGhlckNsYXNzZXNTYW1wbGUkQm9va2VkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBkJvb2tlZA==');
insert into coordination_outbox_log values ('3214a48d5aff:log:000664a151c83ebd8c5434990226e777', '47314abbbfd0b7653655476e11b8d903', 2, 1799493884854385, 'box-a/1799493884706', 1799493884853949, null, null, 'eyJjb250ZW50Ijp7Im5hbWUiOiJab8OrIn19', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4cBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuT3RoZXJDbGFzc2VzU2FtcGxlJEVudmVsb3BlCi9FbnZlbG9wZS4wLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuT3RoZXJDbGFzc2VzU2FtcGxlJEd1ZXN0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000664a15183626ba93789da9cc5e7b2', '4ae4f5b48d77b174aa591085985d993c', 2, 1799493880344716, 'box-a/1799493880236', 1799493880341099, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczosaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFJlZnVuZGVkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlZnVuZGVkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000664a151838a49976711d1795717ed', '4ae4f5b48d77b174aa591085985d993c', 3, 1799493880351716, 'box-a/1799493880236', 1799493880351305, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BQdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQSY29vcmRpbmF0aW9uLW5vdGVzBXY7LmI7EWNvb3JkaW5hdGlvbi10eXBlBFNvbGQGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_outbox_log values ('f31e6b186a2c:log:000664a1516ce7f68e5c2b75e5afc3f6', '874d3fc798b11e4daeaf54db9af00685', 1001, 1799493878873456, 'box-a/1799493876766', 1799493878867958, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:000664a15116c1ea82039c7287d0cdb3', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1799493873281424, 'box-a/1783000000000', 1799493873222122, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1799493873296294, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_log values ('af381028024e:log:000664a151aea90f9efe604a1e5fa2ad', 'e3d5b237e75f1e61bfb1a1f113668ab3', 1, 1799493883181351, 'box-a/1799493883051', 1799493883177231, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjIifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRMb3N0FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a151aecc7182324340dcf4434e', 'e3d5b237e75f1e61bfb1a1f113668ab3', 2, 1799493883186681, 'box-a/1799493883051', 1799493883186289, null, null, 'eyJjb250ZW50Ijp7InBhcmNlbCI6IjEifX0=', 'BBRjb29yZGluYXRpb24tY2xhc3Nlc4oBLGlvLmNvb3JkaW5hdGlvbi5jb21wYXRpYmlsaXR5LmRhdGEuUGF5bG9hZENsYXNzZXNTYW1wbGUkRW52ZWxvcGUKL0VudmVsb3BlLjAsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTZW50FWNvb3JkaW5hdGlvbi1kZWNsYXJlZAASY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUIRW52ZWxvcGU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a151aed91581a9864447a63210', 'e3d5b237e75f1e61bfb1a1f113668ab3', 3, 1799493883189903, 'box-a/1799493883051', 1799493883189525, null, null, 'eyJwYXJjZWwiOiI0In0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0YsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRTaGlwcGluZyREb25lEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBERvbmU=');
insert into coordination_outbox_log values ('af381028024e:log:000664a151aeeaa2986bd37227be7e49', 'e3d5b237e75f1e61bfb1a1f113668ab3', 0, 1799493883194381, 'box-a/1799493883051', 1799493883194018, null, null, 'eyJwYXJjZWwiOiIzIn0=', 'AxRjb29yZGluYXRpb24tY2xhc3Nlc0UsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5QYXlsb2FkQ2xhc3Nlc1NhbXBsZSRCaWxsaW5nJERvbmUSY29vcmRpbmF0aW9uLW5vdGVzAXYRY29vcmRpbmF0aW9uLXR5cGUERG9uZQ==');
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1799493873291349);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1799493873290937);
insert into coordination_outbox_cursor values ('07b75b8745351762374d3b40035bfd5a', '22bad701860a5c443220ef9483a766d0', 'ONCE', 'bookings', 'greet', '', 0, 1799493884384951);
insert into coordination_outbox_cursor values ('47314abbbfd0b7653655476e11b8d903', '22bad701860a5c443220ef9483a766d0', 'HEAD', 'bookings', '', '', 2, 1799493884375003);
insert into coordination_outbox_cursor values ('517f53daa7b4ed56f15227e458fc613e', '22bad701860a5c443220ef9483a766d0', 'START', 'bookings', '', '', 0, 1799493884375322);
insert into coordination_outbox_cursor values ('a93945a28d822f71173f0bc6ee6afff6', '22bad701860a5c443220ef9483a766d0', 'EACH', 'bookings', 'show', '', 0, 1799493884384951);
insert into coordination_outbox_cursor values ('b154acf53c107a52bbe3b3777dc12d09', '22bad701860a5c443220ef9483a766d0', 'ONCE', 'bookings', 'bill', '', 0, 1799493884384951);
insert into coordination_outbox_cursor values ('e3a187595703652dfca78bf2f5310541', '22bad701860a5c443220ef9483a766d0', 'ONCE', 'bookings', 'clean', '', 0, 1799493884384951);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 222693882292439);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1799493873297058);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1799493873220743);
insert into coordination_outbox_cursor values ('20fc6c9bcc1acafe002fb37a64c8641e', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1799493876370', 0, 1799493876531489);
insert into coordination_outbox_cursor values ('ea67d53244a9c3d66cea7df096d562d5', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1799493876766', 0, 1799493876863304);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1799493879996560);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1799493879996865);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1799493880002453);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1799493880002453);
insert into coordination_outbox_cursor values ('29c98423c8c7570b736b0bdb463da194', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799493881112', 0, 1799493881267086);
insert into coordination_outbox_cursor values ('3c840373f597fe3776fac70c445e8e3f', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799493881609', 0, 1799493881748152);
insert into coordination_outbox_cursor values ('ab4d152d8491ad9852846613049be6c0', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1799493882154', 0, 1799493882315613);
insert into coordination_outbox_cursor values ('63ca9a09dfc5cafea75cd6de919787cd', '63ca9a09dfc5cafea75cd6de919787cd', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('48ff6dd090415f19187e1c610aac2f2c', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'track', '', 0, 1799493882793321);
insert into coordination_outbox_cursor values ('59d0db86cde062fdf2882fe27630a8ef', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'claim', '', 0, 1799493882793321);
insert into coordination_outbox_cursor values ('6b89ccc22721390f4c3589c0349ae956', '65b7319429b3eeb40a4cf3dae6eadc24', 'ONCE', 'parcels', 'book', '', 0, 1799493882793321);
insert into coordination_outbox_cursor values ('9d2a9ff96bbfb936d4acdc3d768e5421', '65b7319429b3eeb40a4cf3dae6eadc24', 'START', 'parcels', '', '', 0, 1799493882786024);
insert into coordination_outbox_cursor values ('e3d5b237e75f1e61bfb1a1f113668ab3', '65b7319429b3eeb40a4cf3dae6eadc24', 'HEAD', 'parcels', '', '', 3, 1799493882785748);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1799493875672860);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1799493879999909);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1799493880000144);
insert into coordination_outbox_cursor values ('a2aa540f6e2400b6223847c64b8e8e23', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1799493875926', 0, 1799493876084118);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1799493876501978);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1799493876846760);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1799493876501651);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1799493881240377);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 222693882292439);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1799493882280423);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 222693882292439);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1799493881240676);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1799493882280423);
insert into coordination_outbox_cursor values ('1074d96cfd2e33f4f062f9e7faa35416', '96519e34d371aa56cd392c7d7c01d0a0', 'TYPE', 'bookings', 'show', 'RoomView', 0, 1799493884380768);
insert into coordination_outbox_cursor values ('44c1b3ad41d12c070bf5676178762028', '96519e34d371aa56cd392c7d7c01d0a0', 'TYPE', 'bookings', 'greet', '<GuestView', 0, 1799493884380577);
insert into coordination_outbox_cursor values ('709eb16b7c6f8422a0b55291d42dcdf6', '96519e34d371aa56cd392c7d7c01d0a0', 'TYPE', 'bookings', 'bill', 'Booked', 0, 1799493884380007);
insert into coordination_outbox_cursor values ('94d365894d816ced5496a0c06a58363d', '96519e34d371aa56cd392c7d7c01d0a0', 'TYPE', 'bookings', 'greet', 'Envelope', 0, 1799493884380433);
insert into coordination_outbox_cursor values ('ead9d4cf1947a68f735e6076bb895188', '96519e34d371aa56cd392c7d7c01d0a0', 'TYPE', 'bookings', 'clean', 'RoomView', 0, 1799493884380275);
insert into coordination_outbox_cursor values ('84e48ef6416c0c4684519fbbb23b8cf4', '96f9e6360caeb76368c180362c3ec4f4', 'WRITER', '', '', 'box-a/1799493884706', 0, 1799493884846957);
insert into coordination_outbox_cursor values ('987da592ba98baed056c4d6eaa32996d', '96f9e6360caeb76368c180362c3ec4f4', 'WRITER', '', '', 'box-a/1799493884233', 0, 1799493884407778);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1799493875675310);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1799493875669512);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1799493875669755);
insert into coordination_outbox_cursor values ('eab1633b5e5cc3298ca8ff6932384a4c', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1799493875555', 0, 1799493875699336);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('340512063b677ed4b1b62be19d6f167c', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1799493873589', 0, 1799493873764853);
insert into coordination_outbox_cursor values ('c92cb2818b1ea5ab785cf150c3206e9f', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1799493874399', 0, 1799493874579818);
insert into coordination_outbox_cursor values ('885e3040915d7308e91323808c239e85', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1799493879892', 0, 1799493880019273);
insert into coordination_outbox_cursor values ('c33aa082666c67ca7cc1a348edcc736e', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1799493880236', 0, 1799493880338427);
insert into coordination_outbox_cursor values ('269ececc8ff946947f314c937e052858', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', 'Envelope', 0, 1799493882789965);
insert into coordination_outbox_cursor values ('377374509c60aeecbe11c88ecef7fd1d', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'book', 'Done', 0, 1799493882789768);
insert into coordination_outbox_cursor values ('3ccace9a4c0b9caed95e5397779ec1a6', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'claim', '<Lost', 0, 1799493882790067);
insert into coordination_outbox_cursor values ('750c031805ce0eb170c84c263b396b62', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', '<Sent', 0, 1799493882790238);
insert into coordination_outbox_cursor values ('f98e9b426fc9f26f4740f2d25ef446c7', 'c6f5f2936cd93c498f1f75259c2cc67a', 'TYPE', 'parcels', 'track', 'Envelope', 0, 1799493882790155);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1799493873754790);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1799493876865328);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1799493873728340);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1799493873728649);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('5574b13e3ff9b0446cb81fc4fb1eaa62', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1799493883051', 0, 1799493883171251);
insert into coordination_outbox_cursor values ('a18096a598cc7a37bc1d4a7b132ea4f2', 'e83a60fbcecc9a6be89a734f4b9a489e', 'WRITER', '', '', 'box-a/1799493882648', 0, 1799493882814144);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1799493873724506);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1799493873724828);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1799493873732079);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 222693873754790);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 222693873754790);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1799493873732079);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1799493876055064);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1799493876057664);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1799493876054670);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1799493882154 +1', 222693882319940, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1799493882154 +2', 222693892301468, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1799493873589', 222693883935142, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1799493873589', 222693883949033, 4, 1);
insert into coordination_outbox_dead_letter values ('7c27e91b-9565-3417-bec6-729d00fac4f3', '49703f9ae1632f84a218d32cc31ea410', 1799493880054242, 'orders', 'sell', 'box-a', 'box-a/1799493879892', 1799493880027512, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BwdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5IZWFkZXJzU2FtcGxlJFNvbGQVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5A0EtMRJjb29yZGluYXRpb24tbm90ZXMFdjsuYTsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_dead_letter values ('34018356-6378-3615-9c64-0a24f27b0fac', 'fde596953722fbf26095b636e3d9f2e1', 1799493873825954, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1799493873589', 1799493873765677, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BRRjb29yZGluYXRpb24tY2xhc3NlczYsaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5CYWNrbG9nU2FtcGxlJFNhbGUVY29vcmRpbmF0aW9uLWRlY2xhcmVkABBjb29yZGluYXRpb24ta2V5ElJlaWhlICfnlYwnIPCflJEgQhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_operation values ('7dded7dab0d34008cacb000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '7dded7dab0d34008cacb', 0, 0, '', '7dded7dab0d34008cacb000000000003000002', 'charge', 'charge:saga f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799493875254209, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('7dded7dab0d34008cacb000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '7dded7dab0d34008cacb', 0, 0, '', '7dded7dab0d34008cacb000000000004000000', 'charge', 'charge:open f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799493875259366, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\\u00FCr \\u754C","seat":"''open'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('f176b4910d24b4d4f44e000000000001000000', '31bc480759f66419929256bea11473b4', 'e4d1938e6a2b4286', 'CLOSED', 3376380284021213, '', 0, 0, '', 'f176b4910d24b4d4f44e000000000001000000', 'till-pay', 'till-pay:7', '', 'box-a', 1799493884013669, 1, 30000000, '3da5e64535bbf002bfc6253cdcee84e9', '', '');
insert into coordination_operation values ('66ebdad711280c9a7655000000000003000000', '3ad920a2fb1943d6e677151cf47ed5d8', '5a61f649835ecdcf', 'CLOSED', 3376380283593103, '', 0, 0, '', '66ebdad711280c9a7655000000000003000000', 'checkout-order', 'checkout-order:problem', '', 'box-a', 1799493883575800, 1, 30000000, '0d86bcddbb866f71109ffa64a6dd2ac2', '', '');
insert into coordination_operation values ('846848d5047a39bdfafa000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3376294780820465, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', '846848d5047a39bdfafa000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1799493880811770, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\\u00EB ''\\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('7dded7dab0d34008cacb000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3376294775175712, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\\u00fcr ''S\\u00fcd'' ist offline', '7dded7dab0d34008cacb000000000002000000', 'charge', 'charge:stuck f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799493875167722, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\\u00FCr \\u754C","seat":"''stuck'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('846848d5047a39bdfafa000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3376380280831340, '', 0, 0, '', '846848d5047a39bdfafa000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1799493880805628, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('7dded7dab0d34008cacb000000000003000000', '7dded7dab0d34008cacb000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, '7dded7dab0d34008cacb', 0, 0, '', '7dded7dab0d34008cacb000000000003000000', 'sell', 'sell#1', '''saga'' \\u005c \\ud83d\\udd11', 'Kasse S\\u00fcd', 1799493875240598, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('7dded7dab0d34008cacb000000000003000001', '7dded7dab0d34008cacb000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, '7dded7dab0d34008cacb', 0, 0, '', '7dded7dab0d34008cacb000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\\u00fcd', 1799493875245867, 1, 30000000, '', 'seat	''saga'' \\u005c \\ud83d\\udd11', '[{"id":"saga f\\u00FCr \\u754C","seat":"''saga'' \\\\ \\uD83D\\uDD11","price":12.50,"day":"2026-07-02","guests":["S\\u00FCd","\\"Nord\\"\\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('66ebdad711280c9a7655000000000001000000', 'bfe02787029a4dea9ae7da2bf31c0954', '5a61f649835ecdcf', 'CLOSED', 3376380283593103, '', 0, 0, '', '66ebdad711280c9a7655000000000001000000', 'checkout-pay', 'checkout-pay:typed', '', 'box-a', 1799493883558329, 1, 30000000, '7e030b86e659c2b7c8d41046b0bcd492', '', '');
insert into coordination_operation values ('66ebdad711280c9a7655000000000004000000', 'e9508a6f4a98a02a9d1cdc7b87cf4cf3', '5a61f649835ecdcf', 'CLOSED', 3376380283593103, '', 0, 0, '', '66ebdad711280c9a7655000000000004000000', 'checkout-order', 'checkout-order:bytes', '', 'box-a', 1799493883584662, 1, 30000000, 'e014fa3e876f58919c5dfa77e02fee4a', '', '');
insert into coordination_operation values ('66ebdad711280c9a7655000000000002000000', 'eb68ca5614879e2fc7d5ebc4d567182d', '5a61f649835ecdcf', 'CLOSED', 3376380283593103, '', 0, 0, '', '66ebdad711280c9a7655000000000002000000', 'checkout-order', 'checkout-order:object', '', 'box-a', 1799493883567298, 1, 30000000, 'b4674a9f81fb0ac483f56e1c3a9c7997', '', '');
insert into coordination_operation values ('7dded7dab0d34008cacb000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3376380275165218, '', 0, 0, '', '7dded7dab0d34008cacb000000000001000000', 'charge', 'charge:finished f\\u00fcr \\u754c', '', 'Kasse S\\u00fcd', 1799493875157096, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('66ebdad711280c9a7655000000000001000000', 'SUCCESS', '', '[{"status":201,"headers":{"Location":["/receipts/7"],"Link":["</orders/7>","</tickets/7>"]},"body":{"payer":"Zo\\u00EB ''\\u754C''","amount":12.50}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6OGNkMWI1NDRiMDAzNmE2NzNlMTlhZGFiM2Q0MTgyYmM6');
insert into coordination_operation_end values ('66ebdad711280c9a7655000000000002000000', 'SUCCESS', '', '[{"status":202,"headers":{},"body":{"json":"{\\"payer\\":\\"Zo\\u00EB ''\\u754C''\\",\\"amount\\":12.50}","problem":null,"bytes":""}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6MTk4YjJlNTY0OWRlNThmZWMyMjU3YjNmNmQ3Mjc4NTI6');
insert into coordination_operation_end values ('66ebdad711280c9a7655000000000003000000', 'SUCCESS', '', '[{"status":409,"headers":{},"body":{"json":null,"problem":{"detail":"Sold out","status":409,"title":"Conflict"},"bytes":null}}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6Y2VkNzljOTMyZjIyNzcwNmY2MTNiZDlmMzkzYTkyOWQ6EmNvb3JkaW5hdGlvbi1ub3Rlcwo7OzhmM2E5NDk1');
insert into coordination_operation_end values ('66ebdad711280c9a7655000000000004000000', 'SUCCESS', '', '[{"status":200,"headers":{},"body":{"json":null,"problem":null,"bytes":"AP8H"}}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6YTRjZjc2ZGI1NDRhZGYwNDE3MWZlNmEzNWNiYTUzMWU6');
insert into coordination_operation_end values ('7dded7dab0d34008cacb000000000001000000', 'SUCCESS', '', '[{"order":"finished f\\u00FCr \\u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('7dded7dab0d34008cacb000000000003000001', 'SUCCESS', '', '[{"order":"saga f\\u00FCr \\u754C","number":9223372036854775807}]');
insert into coordination_operation_end values ('846848d5047a39bdfafa000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_end values ('f176b4910d24b4d4f44e000000000001000000', 'SUCCESS', '', '["first"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqZTA1MzlkOTA6OTg3M2NiMWU4OTc3MjI0N2I4ZTZiMjFjYjdkZTg5ZmY6EWNvb3JkaW5hdGlvbi11c2VyQDE2ZjBhYWFlNzBjNGI2MTI2MDc2MTA1YjdiNjllMWRhZDM1MTk3ZTk2NzI1ODE5YjkwNzQ5NGRmZmRjNzg5YWE=');
insert into coordination_operation_lock values ('7dded7dab0d34008cacb0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '7dded7dab0d34008cacb000000000003000000', 'seat');
insert into coordination_operation_lock values ('7dded7dab0d34008cacb0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '7dded7dab0d34008cacb000000000003000000', 'seat');
insert into coordination_operation_lock values ('7dded7dab0d34008cacb0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', '7dded7dab0d34008cacb000000000003000000', 'seat');
insert into coordination_operation_owner values ('846848d5047a39bdfafa', 1799493890823916);
insert into coordination_operation_owner values ('66ebdad711280c9a7655', 1799493893557188);
insert into coordination_operation_owner values ('f176b4910d24b4d4f44e', 1799493894013264);
insert into coordination_operation_owner values ('7dded7dab0d34008cacb', 3376297475176431);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200012, 'job 1782986400000 1782988200007 1 false 1782988200011 0
cursor ce83210a1 1782986400000
duration 4
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200011 1 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200003 4 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600004, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600004 3600000 b7098921-52eb-44de-8705-fff69b0dae39 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1799493879247, 'job 0 1799493879237 0 false 1799493879215 0
cursor c68ba56e2 1799493879210
cursor m4ee8140 1799493879212
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1799493879247
paused
duration 22
', 'SUCCEEDED 1799493879212 MANUAL 1 box-a 1799493879215 22 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200013, 'job 1782986400000 1782988200005 1 true 1782988200008 0
cursor ce83210a1 1782986400000
duration 1
skipped SKIPPED 1782988200011 MANUAL 1 box-a 1782988200012 1   LOCK_BUSY 1
', 'SKIPPED 1782988200011 MANUAL 1 box-a 1782988200012 1   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200008 1 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200004 1 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600006, 'job 1782982800000 0 1 false 1782984600003 0
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600003 3600000 f4621733-eb72-4520-9fd5-d819a4be157a 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600003 2 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('3e12545f37ca4e93797d34314912f2c9', '22bad701860a5c443220ef9483a766d0', 222697484868946, '000664a151c874e2afd6b6be3493e14f', 'bookings', 'booking', '', 'AxRjb29yZGluYXRpb24tY2xhc3Nlcz0saW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5PdGhlckNsYXNzZXNTYW1wbGUkQm9va2VkEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBkJvb2tlZA==', 'eyJyb29tIjoiOCIsIm5pZ2h0cyI6MX0=');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '000664a1513cdf7a8b72b4bf77607256', 'reminders', 'Bestellung ''界'' 🔑', '', 'BBRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcg==', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 222697475718346, '000664a1513cce60baebd232b0eef3ce', 'reminders', 'due', '', 'BgdjaGFubmVsA3dlYhRjb29yZGluYXRpb24tY2xhc3NlczksaW8uY29vcmRpbmF0aW9uLmNvbXBhdGliaWxpdHkuZGF0YS5UaW1lcnNTYW1wbGUkUmVtaW5kZXIVY29vcmRpbmF0aW9uLWRlY2xhcmVkABJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZW1pbmRlcgZ0ZW5hbnQEU8O8ZA==', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('5d96cadf076ea2638b3a9a576e2b9702', 'fef5bc309bd53b6ff34495a1bd783942', 3376297476089368, '000664a1514280b689ac72f13a5e9128', 'coordination-timeouts-reservation', 'open ''界'' 🔑/.j5bdsm/H84/dTRMErrCb75cad162827/0', '', '', 'MCAuajViZHNtL0g4NC9kVFJNRXJyQ2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('87b01781b9eb4820f5ca2d51a1dcf851', 'fef5bc309bd53b6ff34495a1bd783942', 222701076081429, '000664a1514261d5be49694872672cff', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/.PfWU44pQf2kadWPg+cwb75cad162827/1', '', '', 'MCAuUGZXVTQ0cFFmMmthZFdQZytjd2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('c40e835eff914bebeea717457f7812a7', 'fef5bc309bd53b6ff34495a1bd783942', 3376301076090279, '000664a15142846e99857439a6f3160a', 'coordination-timeouts-reservation', 'open ''界'' 🔑/.j5bdsm/H84/dTRMErrCb75cad162827/1', '', '', 'MCAuajViZHNtL0g4NC9kVFJNRXJyQ2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('cf28ead19a37ae5397be8bf1e43ad618', 'fef5bc309bd53b6ff34495a1bd783942', 222697476080403, '000664a1514259629053cddda0b8aa43', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/.PfWU44pQf2kadWPg+cwb75cad162827/0', '', '', 'MCAuUGZXVTQ0cFFmMmthZFdQZytjd2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
