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
);

create table if not exists coordination_fence (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    token bigint not null,
    application varchar(255)
);

create table if not exists coordination_inbox (
    id varchar(64) not null primary key,
    receiver varchar(128) not null,
    subscriber varchar(128) not null,
    sender varchar(160) not null,
    last_number bigint not null
);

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
);

create table if not exists coordination_outbox (
    id varchar(64) not null primary key,
    application varchar(255) not null,
    owner varchar(192) not null,
    written_at bigint not null,
    sender varchar(192),
    message_number bigint,
    topic varchar(128) not null,
    payload text not null
);

create table if not exists coordination_mailbox (
    receiver varchar(32) not null,
    sender varchar(32) not null,
    packet_number bigint not null,
    packet varchar(8000) not null,
    sent_at bigint not null,
    primary key (receiver, sender, packet_number)
);

create table if not exists coordination_outbox_log (
    id varchar(64) not null primary key,
    topic_id varchar(32) not null,
    log_position bigint not null,
    committed_at bigint not null,
    sender varchar(192) not null,
    message_number bigint not null,
    listener varchar(128),
    node varchar(128),
    payload text not null,
    unique (topic_id, log_position, committed_at, message_number, id)
);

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
);

create table if not exists coordination_outbox_delivery (
    listener_id varchar(32) not null,
    log_position bigint not null,
    key_id varchar(32) not null,
    primary key (listener_id, log_position),
    unique (key_id, log_position)
);

create table if not exists coordination_outbox_key (
    id varchar(32) not null primary key,
    listener_id varchar(32) not null,
    owner varchar(192) not null,
    due_at bigint not null,
    failed_position bigint not null,
    attempts bigint not null,
    unique (listener_id, due_at, id)
);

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
    payload text not null,
    unique (scope_id, failed_at, id)
);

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
    locks text not null,
    arguments text not null,
    unique (scope_id, state, due_at, id)
);

create table if not exists coordination_operation_end (
    id varchar(38) not null primary key,
    outcome varchar(8) not null,
    excluded text not null,
    result text not null
);

create table if not exists coordination_operation_lock (
    id varchar(70) not null primary key,
    scope_id varchar(16) not null,
    lock_id varchar(32) not null,
    root_id varchar(38) not null,
    lock_name varchar(3072) not null,
    unique (scope_id, lock_id, id)
);

create table if not exists coordination_operation_owner (
    id varchar(20) not null primary key,
    expires_at bigint not null
);

create table if not exists coordination_job (
    id varchar(64) not null primary key,
    job_name varchar(512) not null,
    version bigint not null,
    state text not null,
    history varchar(5000) not null,
    application varchar(255)
);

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
insert into coordination_lock values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257678443', 1798787257678443, 4952387257686520, '', 0, 0, 'box-office');
insert into coordination_lock values ('988181fa96625184742e16803805a5ed9ce13e29acad379166f561debe4498a2', 'backup', '', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, 'worker', 1798787257986076, 4952387257986083, '', 0, 0, 'bar f?r ?G?ste?');
insert into coordination_lock values ('ca62a25f24825c518adb9a1d1c1bea7629d68ab2ff14cab35978d049df4510b4', 'backup', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257975867', 1798787257975867, 4952387257978272, '', 0, 0, 'box-office');
insert into coordination_lock values ('179461d4e198e99e8e87be99739ee601679d176b1020aec7571f0d526a255627', 'billing', 'north', 'box-a/1783000000000@1798787258067065', 1798787258067065, 'main', 1798787258069566, 4952387258073969, '', 0, 0, 'box-office');
insert into coordination_lock values ('i01ce41d05894cf21b9b95b585aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'coordination-instance', 'wRr6jAay2an0R3LdRbqHRb296kxuMaaJ+wDMkRSscdTLip7gvmD99YRoomJa3CEaYTASFvrqW+WJDjnejmZ2/ggXp2EMr+flq2/0nkIySmTAJfLnABbZAf2likgMiW+M8z/hYwP1MlTerlI14aPP327G7zAMsjcdprsseTbnxNIq1yduQ5c90L77q1xxS+oyhebI10JAjVpsNJ9bo2kVPrTgTbxDrPIE+gI9ED/67gxex1DbGCoc1M9tJCKGPQZl+gW5SftXmn6/uyoI8lNqfjr1iKwwL2jZllwrge78zTYZABUKMir9ptbOydSceHb681gyIZgo8r/ORQup/HZzpHMA0XIDxAjADCjxTPIzIMCWQ2ZbKSar1+hSsp4=', '', 0, '', 1798787258024750, 4952387258024756, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i1129e82120b98b93920035705ffffffffffffffffffffffffffffffff', 'coordination-instance', '1 staging', '', 0, '', 1798787257904814, 4952387257904822, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d5519150123456789abcdef0123456789abcdef', 'coordination-instance', '1 MCowBQYDK2VuAyEA3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08= 0123456789abcdef0123456789abcdef ws://[::1]:4711 ws://127.0.0.1:4711', '', 0, '', 1798787257900753, 4952387257900760, 'Kasse Süd/1783000100000', 0, 0, null);
insert into coordination_lock values ('i82e9537a76f76259e0d551915eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee', 'coordination-instance', '1 expired', '', 0, '', 1798787257901946, 221987257901953, 'box-a/1783000000000', 0, 0, null);
insert into coordination_lock values ('naa66f8370b82328a7e9be59333a1ac160d3599d2c9d44ced', 'coordination-node-id', 'Kasse Süd', '', 0, '', 1798787258082158, 4952387258082164, '0123456789abcdef0123456789abcdef', 0, 0, null);
insert into coordination_lock values ('2343d32bef25b93d6b3588b804b036e864fddddae4f2576ba4118e46d09d6437', 'coordination-outbox', 'box-a/1798787262058', '', 1798787262303337, 'coordination-outbox-1', 1798787262313674, 1798787262335539, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('2944788b362c0fa03031baa82e1fc93f4c0b469ff2db3fc1775aa7d0e3980984', 'coordination-outbox', 'box-a/1798787266230', '', 1798787266538676, 'coordination-outbox-1', 1798787266556624, 1798787266622828, '', 0, 0, 'headers');
insert into coordination_lock values ('5958d485cac87eb08934398dbabfefc4d1ab4f873d88958dbe74d48d4cc6a8c0', 'coordination-outbox', 'box-a/1798787269108', '', 1798787269281477, 'coordination-outbox-1', 1798787269290692, 1798787269323759, '', 0, 0, 'crashes');
insert into coordination_lock values ('5e684aaae4f58584545f455adcf17840fc4377b507207f4fff5082b79c7e60f7', 'coordination-outbox', 'box-a/1798787262623', '', 1798787262897855, 'coordination-outbox-1', 1798787262915089, 1798787264953553, '', 0, 0, 'paused-listener');
insert into coordination_lock values ('63f24c09135bf5393757e464c1d183728c4a922c9410cfdd42e21b29e469bc16', 'coordination-outbox', 'box-a/1798787268222', '', 1798787268552829, 'coordination-outbox-1', 1798787268563076, 1798787268641739, '', 0, 0, 'crashes');
insert into coordination_lock values ('948eec95e49e41e8aa0313a8a56a8ca3102340291de59fda4656573cd0ea8175', 'coordination-outbox', 'box-a/1798787266871', '', 1798787267121366, 'coordination-outbox-1', 1798787267131866, 1798787267179004, '', 0, 0, 'headers');
insert into coordination_lock values ('b82b43d94db6db22262deecd71e38c0a5f6a58b88fe7bcfdfb4bca3ce44185cf', 'coordination-outbox', 'box-a/1798787269586', '', 1798787269767509, 'coordination-outbox-1', 1798787269776448, 1798787269819189, '', 0, 0, 'crashes');
insert into coordination_lock values ('e158fad0f9eab0cec0b622911e1789ac83a01765a6bb004658ec4713ae40fb75', 'coordination-outbox', 'box-a/1798787260835', '', 1798787261137518, 'coordination-outbox-1', 1798787261145181, 1798787261195569, '', 0, 0, 'timers');
insert into coordination_lock values ('w6316daa953495a696708299b28603351c8ad4cfb662f3498f6c52e5458a9a28', 'coordination-waiter', '6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'Kasse Süd/1783000100000@1783000000000003', 1783000000000003, '', 1798787257738921, 1798787257738932, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf4517ffca4011834336702c2f0ae8a9a708', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 2/1783000000000@1783000000000002', 1783000000000002, '', 1798787258008268, 1798787258008272, '', 0, 0, 'box-office');
insert into coordination_lock values ('wb1e2a7a0254142a5fcb42e7b6d1bf45a992095a1f360995e81bc8189ffcd9da', 'coordination-waiter', 'b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'Kasse 3/1783000000000@1783000000000003', 1783000000000003, '', 1798787258005150, 1798787258005154, '', 0, 0, 'box-office');
insert into coordination_lock values ('coordination-wake-up-key', 'coordination-wake-up-key', '7d5ea9b89ec7eaf65b36982eb61ff649f542adecdf7b2889de5929a7a256e4da', '', 0, '', 9223372036854775807, 0, '', 0, 0, null);
insert into coordination_lock values ('064d5411517e64b92f89d0c6e415c8211ba882a92ad8e1c4378edce94487e22e', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1798787257750266, 221987257750272, '', 0, 0, 'box-office');
insert into coordination_lock values ('002a8c306dfc6a295afd41d21d06c20f51c529c0cfe149f9953ef370603c0340', 'exports', 'Süd 🔑', 'Kasse Süd/1783000100000@1', 1, 'worker', 1798787258049198, 4952387258049205, '', 0, 0, 'box-office');
insert into coordination_lock values ('914f1e1818c97658d41f14b514b2d995cff31f5592e6b97c85667fad38590c60', 'exports', 'Süd 🔑#permit-2', 'Kasse Süd/1783000100000@2', 2, 'worker', 1798787258063836, 4952387258063843, '', 0, 0, 'box-office');
insert into coordination_lock values ('2ee2d81b0258ea599950d76b0827079ed28357df11f7ccf5d8131f6393c0c46e', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257759339', 1798787257759339, 4952387257762702, '', 0, 0, 'box-office');
insert into coordination_lock values ('ecbe403d20982821ba5158e7ac6a22b549bebe59a12f150d98ff8c558dbfef76', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257701048', 1798787257701048, 4952387257705577, '', 0, 0, 'box-office');
insert into coordination_lock values ('6316daa953495a696708299b286033cf7f41d93b022a92f97b274df0c763bb42', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257717900', 1798787257717900, 4952387257723851, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 3, 'box-office');
insert into coordination_lock values ('b1e2a7a0254142a5fcb42e7b6d1bf4e06df58fade69337294e1a425ef65c4778', 'queue für 界', '🔑 3', 'Kasse 0/1783000000000@1783000000000000', 1783000000000000, 'worker', 1798787257993375, 4952387257993382, 'Kasse 1/1783000000000@1783000000000001', 1783000000000001, 3, 'box-office');
insert into coordination_lock values ('29f1f46974c9b8059f9179a0fb989837f46280c12baa2e4856158ecbe3cb05ac', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257594310', 1798787257594310, 4952387257608092, '', 0, 0, 'box-office');
insert into coordination_lock values ('071749329772546b9d6b4483019d212361ca70b1c6bf13e0df4e3d55a74c07ee', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257655241', 1798787257655241, 4952387257667226, '', 0, 0, 'box-office');
insert into coordination_lock values ('c725c088a11d271fe252e212e22f1c437c0cfecb5576fe5200d0f074cf37a561', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257618557', 1798787257618557, 4952387257625226, '', 0, 0, 'box-office');
insert into coordination_lock values ('f9cf894d109aa53e7bc66dda71b23f83e02c66536d788336789fbe6709a23c64', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1798787257633744', 1798787257633744, 4952387257640239, '', 0, 0, 'box-office');
insert into coordination_lock values ('614a78131d01df0d6bfcf5f1ca429d0d6d12e482bcb3d729661799950546a492', 'wanted', '🔑 4', 'Kasse 0/1783000000000@+1783000000000000', 1783000000000000, 'worker', 1798787258016591, 4952387258016595, 'Kasse 1/1783000000000@+1783000000000001', 1783000000000001, 0, 'box-office');
insert into coordination_fence values ('f633474e248cb7405d4cfff6837752d48a983485287bafd847b3b81fb977fa73', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 9223372036854774783, 'box-office', null);
insert into coordination_fence values ('d4e98a016c075086c48149e7f29dd96baff8e53c7f79295dc3488fee07ef8448', 'account', 'later ''界'' 🔑', 3456601360403782656, 'fenced-transactions', 1798787266020);
insert into coordination_fence values ('f9368956c1cdf6ae27f9e7cf2a8221ccbc82abab7df5488375b552d8f412fc96', 'account', 'earlier ''界'' 🔑', 227314960381058048, 'fenced-transactions', 1798787266002);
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
insert into coordination_inbox values ('u82e9537a76f76259e0d55195bb880b486b34f043c9f449b323a6cdf6edae2b1', 'coordination-last-use', 'bb880b486b34f043c9f449b323a6cdf6edae2b1aa6b4041a9b9163c832b4c5c1', 'STORE/6', 221987258099439);
insert into coordination_inbox values ('u82e9537a76f76259e0d55195e143d62f3fe2195cf252b297166ff46bc5a59b1', 'coordination-last-use', 'e143d62f3fe2195cf252b297166ff46bc5a59b1f657c68b8cb2597fd928c4d1e', 'PROCESS/5', 221987258094132);
insert into coordination_state values ('0464a9aa948df8ed8f9282283148d3744ccf610149fdccfe17a7873bc3eaaeaa', 'Bestellung für 界', '18', 'PAID', 1, 0, '7X8/oGuEqYQp3BMq2K4A2511495fa559', 'xfkoD1dwaObHf8kfpjam5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4952387257813146, 'box-office');
insert into coordination_state values ('848af0200ca0601f5fbba3acce6b5fe1130189e258d0e3d58e12bf81a1fa31b8', 'Bestellung für 界', '19', 'PAID', 1, 0, 'YTFsQ3iVJyimY49dDbIU2511495fa559', 'FCpUUZPYfY/USjzaV+yr5ccb79c16ef9', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 221987257833340, 'box-office');
insert into coordination_state values ('8dd2c1b06347b09310005fc6b4c9994c2fa3c93f83fa7997e161d88931444dfd', 'Bestellung für 界', '17 ''\'' 🔑', 'PAID', 1, 1825792000000000000, 'rsYrnc4+V9zZoTlckjz12511495fa559', 'rsYrnc4+V9zZoTlckjz12511495fa559', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1798787257785896, 'box-office');
insert into coordination_state values ('45844a7b21622ac3e546bfb5e9dc81a435f20377dffc1085feb25d41f214031f', 'parcel', '1', 'in Arbeit', 1, 0, 'mvJ8YgKdf3L4UJxUY3ePbac663a3fc3e', 'mvJ8YgKdf3L4UJxUY3ePbac663a3fc3e', '71ee7c57-d1a4-3ba2-b71e-264fa3848460', null, 1798787257793474, 'box-office');
insert into coordination_state values ('37083631f165227226af96393c7bf5e315b2510c72484adfe476b8a8acba236a', 'reservation', 'open ''界'' 🔑', 'RESERVED', 0, 0, 'iNUzikoISKPz5yitloR1b75cad162827', '4zqWJs5SzxxmIi5apM1b', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798787261772111, 'state-timeouts');
insert into coordination_state values ('bd1eea21373c03f6b425ed613a33e98b5df603d09e03093ec0a82ed47d6de170', 'reservation', 'overdue ''界'' 🔑', 'RESERVED', 0, 0, 'WPKoOrJxDY8YTamK6emcb75cad162827', 'mEmfzKgM9wZT2yRmdGI6', '97933c4f-e450-3389-9490-7c67b40d7850', null, 1798787261761353, 'state-timeouts');
insert into coordination_outbox values ('2772bd4bc66b:log:000663fccb8dfc8bad290c4ca8f703d3', 'archive', 'box-a/1783000000000', 1798787258252427, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('e3a9c907-08b9-41b2-a221-4face07631d4', 'bar', 'box-a/1783000000000', 1798787257952878, null, null, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('17cd0612-7ff0-45e6-83e5-241ad945d9a2', 'box-office', 'box-a/1783000000000', 1798787257931472, null, null, 'Verkäufe ''heute''', 'AP9cCg==', '');
insert into coordination_outbox values ('7ebaf180-006a-4f22-be6f-ad2535de7c20', 'box-office', 'box-a/1783000000000', 1798787257922119, 'box-a/4611687801427387904', 7, 'Verkäufe ''heute''', 'eyJzZWF0Ijoi55WMIPCflJEifQ==', '');
insert into coordination_outbox values ('fb50dc15-733b-42ef-919d-299eda4a06c7', 'kiosk', 'box-a/1783000000000', 1798787267190355, null, null, 'Verkäufe ''heute''', 'AP9cCg==', 'AgVlbXB0eQAGdGVuYW50CVPDvGQg8J+UkQ==');
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '9e13005cf51b31d0890310c9bdbdaa99', 1, 'first AAE+/w==', 1798787257963444);
insert into coordination_mailbox values ('0123456789abcdef0123456789abcdef', '9e13005cf51b31d0890310c9bdbdaa99', 2, 'second ', 1798787257963886);
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccb99632f892ce5f5e54dde93', '056d6e7617d43973b1fce4b681f413a1', 4, 1798787259002377, 'Kasse Süd/1798787258641', 1798787258999599, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo0fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccb9981698be15013d160e657', '056d6e7617d43973b1fce4b681f413a1', 5, 1798787259009063, 'Kasse Süd/1798787258641', 1798787259007337, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo1fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccb998cacbe68d3a38e197b87', '056d6e7617d43973b1fce4b681f413a1', 6, 1798787259010798, 'Kasse Süd/1798787258641', 1798787259010220, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo2fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccb99940dab8357330d228dd4', '056d6e7617d43973b1fce4b681f413a1', 7, 1798787259014183, 'Kasse Süd/1798787258641', 1798787259012109, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo3fQ==', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccba678de93b6d92cbc6b2712', '056d6e7617d43973b1fce4b681f413a1', 8, 1798787259868166, 'box-b/1798787259540', 1798787259857118, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBEIiwibnVtYmVyIjo4fQ==', 'AhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('05c8b37331fa:log:000663fccba6b308802ef8a1ffaaa758', '056d6e7617d43973b1fce4b681f413a1', 9, 1798787259872911, 'box-b/1798787259540', 1798787259872008, null, null, 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBFIiwibnVtYmVyIjo5fQ==', 'AhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQRTYWxl');
insert into coordination_outbox_log values ('again:5b58fad0-ad19-3633-abf1-f1b8e764036f', '056d6e7617d43973b1fce4b681f413a1', 10, 1798787259890063, 'Kasse Süd/1798787258641', 1798787258951934, 'shipping', '', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBDIiwibnVtYmVyIjozfQ==', 'BBVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkSUmVpaGUgJ+eVjCcg8J+UkSBDEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_outbox_log values ('4efa327c6323:log:000663fccc2b9a939ef7d0b56f71460d', '06ac3be2bee4d8bc8fc9110fa964389c', 1, 1798787268590207, 'box-a/1798787268222', 1798787268582035, null, null, 'aHVnZS5wbmc=', '');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000663fccc15d1f6851c3df14e0a36d8', '4ae4f5b48d77b174aa591085985d993c', 2, 1798787267159837, 'box-a/1798787266871', 1798787267154422, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjF9', 'BAdjaGFubmVsA3dlYhJjb29yZGluYXRpb24tbm90ZXMBdhFjb29yZGluYXRpb24tdHlwZQhSZWZ1bmRlZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_log values ('3c5ff5860bea:log:000663fccc16126cb919f18811670151', '4ae4f5b48d77b174aa591085985d993c', 3, 1798787267171719, 'box-a/1798787266871', 1798787267170924, null, null, 'eyJzZWF0IjoiQS0yIiwicHJpY2UiOjEyLjUwfQ==', 'BAdjaGFubmVsA3dlYhJjb29yZGluYXRpb24tbm90ZXMFdjsuYjsRY29vcmRpbmF0aW9uLXR5cGUEU29sZAZ0ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_outbox_log values ('f31e6b186a2c:log:000663fccbf3de58b6b410f0fabdae1c', '874d3fc798b11e4daeaf54db9af00685', 1001, 1798787264938182, 'box-a/1798787262623', 1798787264929368, null, null, 'QS0xMg==', '');
insert into coordination_outbox_log values ('2772bd4bc66b:log:000663fccb8dfc8bad290c4ca8f703d3', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798787258277486, 'box-a/1783000000000', 1798787258252427, null, null, 'AP9cCg==', '');
insert into coordination_outbox_log values ('869fc5b6c3722fd2b712cbf43add1022', 'cf6ed12c2c86c9c765ee3f5d9ff2b06f', 0, 1798787258288273, 'Kasse Süd/4611687801427487904', 7, null, null, 'AQID', null);
insert into coordination_outbox_cursor values ('a07c8e1631411ba3bc538981f08933bb', '04f0647a647a9f057d3e8c990134bb1b', 'START', 'Verkäufe ''heute''', '', '', 0, 1798787258282828);
insert into coordination_outbox_cursor values ('cf6ed12c2c86c9c765ee3f5d9ff2b06f', '04f0647a647a9f057d3e8c990134bb1b', 'HEAD', 'Verkäufe ''heute''', '', '', 0, 1798787258282521);
insert into coordination_outbox_cursor values ('831a9165bab1f227ff755ecd4867c164', '29cf6da9bca2f4c3682132f76f33dff7', 'PAUSABLE', 'uploads', '', 'box-a', 0, 221987269770529);
insert into coordination_outbox_cursor values ('0cc1138ede4212c685ff3f9d45f63221', '2ddc47c017f2c380c6cfc062cede18fb', 'SENDER', 'Verkäufe ''heute''', '', 'Kasse Süd/4611687801427487904', 7, 1798787258288884);
insert into coordination_outbox_cursor values ('7de61f7df35aafc8df9b05695a6f9404', '2ddc47c017f2c380c6cfc062cede18fb', 'WRITER', '', '', 'box-a/1783000000000', 0, 1798787258245279);
insert into coordination_outbox_cursor values ('3ede08db39dbe8f97080c2eaba91ece0', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798787262623', 0, 1798787262937166);
insert into coordination_outbox_cursor values ('c14e691262afc5752712979118efc5dc', '333d28c25c09f125f276e5cf6fdd1c80', 'WRITER', '', '', 'box-a/1798787262058', 0, 1798787262328024);
insert into coordination_outbox_cursor values ('4ae4f5b48d77b174aa591085985d993c', '49703f9ae1632f84a218d32cc31ea410', 'HEAD', 'orders', '', '', 3, 1798787266522574);
insert into coordination_outbox_cursor values ('5e784bbbe4964e09440773896223da6e', '49703f9ae1632f84a218d32cc31ea410', 'START', 'orders', '', '', 1, 1798787266522931);
insert into coordination_outbox_cursor values ('c04cc97ec53795c2bf047c5a07d3c3f3', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'sell', '', 1, 1798787266530024);
insert into coordination_outbox_cursor values ('f925f5840ec509a53d840632c2bce677', '49703f9ae1632f84a218d32cc31ea410', 'ONCE', 'orders', 'refund', '', 1, 1798787266530024);
insert into coordination_outbox_cursor values ('16a602aa21075ba20fe807023dc0170b', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787269586', 0, 1798787269780155);
insert into coordination_outbox_cursor values ('a1226ad03049c1b4a11cfce8abeb2c11', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787269108', 0, 1798787269292217);
insert into coordination_outbox_cursor values ('a468a820a69230f30828b7c3b55b71b3', '5baa677cdafe20a24d33327fb1257671', 'WRITER', '', '', 'box-a/1798787268222', 0, 1798787268564642);
insert into coordination_outbox_cursor values ('-6efd9b3e756579128de9ece661f41f4', '6721bf3636c55f6cc14c27f012cd1121', 'FLOOR', 'tickets', 'printer', '', 1001, 1798787262826905);
insert into coordination_outbox_cursor values ('-874d3fc798b11e4daeaf54db9af0068', '6721bf3636c55f6cc14c27f012cd1121', 'FLOOR', 'tickets', '', '', 1001, 1798787262826905);
insert into coordination_outbox_cursor values ('de4b04d79c9f5c5a4b44175e440d2021', '682ee4ff20094060b9cbcbb27e0cc0d2', 'TYPE', 'reminders', 'remind', 'Reminder', 0, 1798787261118097);
insert into coordination_outbox_cursor values ('181d0c727d78e83fe9919a64db7996de', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'refund', 'Refunded', 0, 1798787266525138);
insert into coordination_outbox_cursor values ('c18d4701c3a887f84469ceaef0c8c5b7', '75a99410177ef5f3f354a6630fd4fee4', 'TYPE', 'orders', 'sell', 'Sold', 0, 1798787266525318);
insert into coordination_outbox_cursor values ('ce8ef208b2a4a3bc1bdb5f13d3c6f080', '7705d248b1151fcfca68fc1574d80ff3', 'WRITER', '', '', 'box-a/1798787261500', 0, 1798787261768708);
insert into coordination_outbox_cursor values ('3e1a8b3eb4ca78966eea6117876396bb', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'START', 'tickets', '', '', 1000, 1798787262286740);
insert into coordination_outbox_cursor values ('6efd9b3e756579128de9ece661f41f4f', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'ONCE', 'tickets', 'printer', '', 1000, 1798787262888285);
insert into coordination_outbox_cursor values ('874d3fc798b11e4daeaf54db9af00685', '7848123a2d5e38f8dd7fb7ac01fe7f3f', 'HEAD', 'tickets', '', '', 1001, 1798787262286264);
insert into coordination_outbox_cursor values ('06ac3be2bee4d8bc8fc9110fa964389c', '87a4e1bb96ed736ab8374b1e4d46be07', 'HEAD', 'uploads', '', '', 1, 1798787268528134);
insert into coordination_outbox_cursor values ('456d5e014e1bee50e8b47f6b1b97de97', '87a4e1bb96ed736ab8374b1e4d46be07', 'READER', 'uploads', 'preview', 'box-a', 0, 221987269770451);
insert into coordination_outbox_cursor values ('963ac8594fac9266733cd05a63ce1d5e', '87a4e1bb96ed736ab8374b1e4d46be07', 'EACH', 'uploads', 'preview', '', 0, 1798787269759026);
insert into coordination_outbox_cursor values ('a9700af23016ef50ee0a806841148694', '87a4e1bb96ed736ab8374b1e4d46be07', 'WORKER', 'uploads', 'resize', 'box-a', 0, 221987269770537);
insert into coordination_outbox_cursor values ('c689c1493ab1159aa4b3fe9fce77ad66', '87a4e1bb96ed736ab8374b1e4d46be07', 'START', 'uploads', '', '', 0, 1798787268528720);
insert into coordination_outbox_cursor values ('ee9ebde0da6023661f77d9d68396a70c', '87a4e1bb96ed736ab8374b1e4d46be07', 'ONCE', 'uploads', 'resize', '', 1, 1798787269759026);
insert into coordination_outbox_cursor values ('125f5491b1e6c86d7402710c9660371b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'ONCE', 'reminders', 'remind', '', 0, 1798787261125526);
insert into coordination_outbox_cursor values ('1d19646456c5c939407b427702c5d1f0', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'HEAD', 'reminders', '', '', 0, 1798787261062254);
insert into coordination_outbox_cursor values ('a7b7b6e5cd5a8a75e21a5ec8a405c1b9', 'a22a1b0133d15a22a0b67c5a2a82ee23', 'START', 'reminders', '', '', 0, 1798787261062642);
insert into coordination_outbox_cursor values ('1fbd8e11cce0bd89c6ba4f8cf5c4248e', 'a22d4d4208e2f1b2ddfd7b80f1d4872a', 'WRITER', '', '', 'box-a/1798787260835', 0, 1798787261185522);
insert into coordination_outbox_cursor values ('bacacbaed2da545eaaba9141d1dfd918', 'bacacbaed2da545eaaba9141d1dfd918', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('72bee03e5f603f4c1464f703c57bdc41', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'Kasse Süd/1798787258641', 0, 1798787258912332);
insert into coordination_outbox_cursor values ('e73e958ff57bcdf859b46b4762116fe4', 'bddb1dc7fcbba8f612981a39d33f220c', 'WRITER', '', '', 'box-b/1798787259540', 0, 1798787259871359);
insert into coordination_outbox_cursor values ('2d15b898d29cca0b42a8c51fb7fff917', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798787266230', 0, 1798787266553931);
insert into coordination_outbox_cursor values ('b57c235351b151dee4a328eacc3cce42', 'c2c0cbd5c6fc6181b5d03070015c4400', 'WRITER', '', '', 'box-a/1798787266871', 0, 1798787267150208);
insert into coordination_outbox_cursor values ('bbcb9d3200fb6be4a639f185fa2ffd36', 'ca030b27be6244157dae3b0404f5d163', 'PAUSABLE', 'sales', '', 'Kasse Süd', 0, 1798787258887643);
insert into coordination_outbox_cursor values ('95cddd650a1a88bda92dc06b0078732a', 'cc019772764751e0c45364195d9765a1', 'PAUSE', 'tickets', 'printer', 'Zoë ''界''', 0, 1798787262925982);
insert into coordination_outbox_cursor values ('038387828ab5d5ce1f9833d7cf4041db', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'mails', 'Sale', 0, 1798787258836932);
insert into coordination_outbox_cursor values ('14ec73b63f37c15b462ccecc4d989e1c', 'daa5a7f3d5bdab6f62bfaf2806a27385', 'TYPE', 'sales', 'shipping', 'Sale', 0, 1798787258837099);
insert into coordination_outbox_cursor values ('e6a1fc4440722f26daf9e7bf4936895e', 'e6a1fc4440722f26daf9e7bf4936895e', 'TIMERS', '', '', '', 0, 0);
insert into coordination_outbox_cursor values ('056d6e7617d43973b1fce4b681f413a1', 'fde596953722fbf26095b636e3d9f2e1', 'HEAD', 'sales', '', '', 10, 1798787258833351);
insert into coordination_outbox_cursor values ('54ebe0aec8a1acadb5d1b3bc04ed3a51', 'fde596953722fbf26095b636e3d9f2e1', 'START', 'sales', '', '', 3, 1798787258833614);
insert into coordination_outbox_cursor values ('74ab95cd928619660df995710091916e', 'fde596953722fbf26095b636e3d9f2e1', 'EACH', 'sales', 'mails', '', 3, 1798787258841950);
insert into coordination_outbox_cursor values ('adccf526c9953221cade2d35e5d70426', 'fde596953722fbf26095b636e3d9f2e1', 'READER', 'sales', 'mails', 'Kasse Süd', 3, 221987258887432);
insert into coordination_outbox_cursor values ('e56abb686655171b09879d0199cae696', 'fde596953722fbf26095b636e3d9f2e1', 'WORKER', 'sales', 'shipping', 'Kasse Süd', 0, 221987258887666);
insert into coordination_outbox_cursor values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'fde596953722fbf26095b636e3d9f2e1', 'ONCE', 'sales', 'shipping', '', 7, 1798787258841950);
insert into coordination_outbox_cursor values ('4e1acf89ad28e724ab544b5fe1f9b64d', 'fef5bc309bd53b6ff34495a1bd783942', 'START', 'coordination-timeouts-reservation', '', '', 0, 1798787261715575);
insert into coordination_outbox_cursor values ('591fbb58f7e5c3528848b418d8c70277', 'fef5bc309bd53b6ff34495a1bd783942', 'ONCE', 'coordination-timeouts-reservation', 'coordination-timeouts-reservation', '', 0, 1798787261722042);
insert into coordination_outbox_cursor values ('9b812bc2c27a08535e290fcf5c5130dc', 'fef5bc309bd53b6ff34495a1bd783942', 'HEAD', 'coordination-timeouts-reservation', '', '', 0, 1798787261715236);
insert into coordination_outbox_delivery values ('ee9ebde0da6023661f77d9d68396a70c', 1, 'c3c00857b69471e8522aa8fc0a077d53');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 4, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 5, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 6, 'cded8aa582afd3af4c0e3ec174f282b8');
insert into coordination_outbox_delivery values ('f9a05d7d2f3ac7ec5d27cf71dab8fe15', 7, '0357e2b0ce2bf9beade6db86fff5bee6');
insert into coordination_outbox_key values ('9efa27c83bdfd2ebe8c776c9bd05aff5', '963ac8594fac9266733cd05a63ce1d5e', 'box-a/1798787269586 +1', 221987269786917, 1, 0);
insert into coordination_outbox_key values ('c3c00857b69471e8522aa8fc0a077d53', 'ee9ebde0da6023661f77d9d68396a70c', 'box-a/1798787269586 +2', 221987279790616, 1, 0);
insert into coordination_outbox_key values ('0357e2b0ce2bf9beade6db86fff5bee6', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798787258641', 221987269021761, 0, 0);
insert into coordination_outbox_key values ('cded8aa582afd3af4c0e3ec174f282b8', 'f9a05d7d2f3ac7ec5d27cf71dab8fe15', 'Kasse Süd/1798787258641', 221987269041556, 4, 1);
insert into coordination_outbox_dead_letter values ('1e17eb34-c936-33f1-b99d-67d7b5c744e5', '49703f9ae1632f84a218d32cc31ea410', 1798787266603051, 'orders', 'sell', 'box-a', 'box-a/1798787266230', 1798787266572232, 1, 'java.lang.IllegalStateException: No room for A-1', 'eyJzZWF0IjoiQS0xIiwicHJpY2UiOjd9', 'BgdjaGFubmVsA3dlYhVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkDQS0xEmNvb3JkaW5hdGlvbi1ub3RlcwV2Oy5hOxFjb29yZGluYXRpb24tdHlwZQRTb2xkBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_outbox_dead_letter values ('bbb9c7de-ac00-3604-8033-bf714d72e827', 'fde596953722fbf26095b636e3d9f2e1', 1798787258936420, 'sales', 'shipping', 'Kasse Süd', 'Kasse Süd/1798787258641', 1798787258882430, 2, 'java.lang.IllegalStateException: Kein Platz für ''界''', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSBCIiwibnVtYmVyIjoyfQ==', 'BBVjb29yZGluYXRpb24tZGVjbGFyZWQAEGNvb3JkaW5hdGlvbi1rZXkSUmVpaGUgJ+eVjCcg8J+UkSBCEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlBFNhbGU=');
insert into coordination_operation values ('b3e4dacb9ba55e2dea2a000000000003000002', '0789d875e290ddb3c02873d1c46084df', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'b3e4dacb9ba55e2dea2a', 0, 0, '', 'b3e4dacb9ba55e2dea2a000000000003000002', 'charge', 'charge:saga f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787260495108, 1, 30000000, '81f3b95602777c8c83959763eeaf470e', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Y2UxYmFmOWY1MmI2NGM3N2Y4NjY5ZjA4N2NjMTAxZTU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('b3e4dacb9ba55e2dea2a000000000004000000', '2c794d957b525be4fc94c328681e0241', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'b3e4dacb9ba55e2dea2a', 0, 0, '', 'b3e4dacb9ba55e2dea2a000000000004000000', 'charge', 'charge:open f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787260507161, 1, 30000000, 'e3083c37efb0f46276d5d196618a976d', '', '[{"id":"open f\u00FCr \u754C","seat":"''open'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6Nzg4NjkzNDhlOTljMGMxNmViNTcyNjEwOGQ5YzI4YTM6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('574532bdad728e756296000000000002000000', '70a2ef4aff0c0181b76b92678515ffe7', '9e6e4da8fd5816f1', 'OPEN', 3375588167766877, '', 1, 0, 'The rollback of "transfer" has failed: java.lang.IllegalStateException: The bank is offline for stuck', '574532bdad728e756296000000000002000000', 'transfer', 'transfer:stuck', '', 'box-a', 1798787267749979, 1, 30000000, '392689b43a2e406fdecfd99de65c408a', '', '["stuck","Zo\u00EB ''\u754C''",{"cents":7}]
BRhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6ZDNmY2Q0YmNiMWIzYWUxNTg2NWVmNDRhZmZmODQ5N2E6EmNvb3JkaW5hdGlvbi1uYW1lcxJvcmRlcixwYXllcixhbW91bnQSY29vcmRpbmF0aW9uLW5vdGVzBSAgO2E7E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SRBnRlbmFudAlTw7xkIPCflJE=');
insert into coordination_operation values ('b3e4dacb9ba55e2dea2a000000000002000000', '7a9980a869ea4756c9b2b0b0d85cce0f', 'f55e0d8be0264829', 'OPEN', 3375588160450392, '', 1, 0, 'The rollback of "charge" has failed: java.lang.IllegalStateException: Die Bank f\u00fcr ''S\u00fcd'' ist offline', 'b3e4dacb9ba55e2dea2a000000000002000000', 'charge', 'charge:stuck f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787260436942, 1, 30000000, '5ed1750fe791767b3a1ac004aa581012', '', '[{"id":"stuck f\u00FCr \u754C","seat":"''stuck'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6NmNkZThlNmQ2ZTE0ZWE5MmRkNzhiMzE5MDZkMjM1OWU6MGQxYjgzOWM4ZDliYjE0OWNlMDUSY29vcmRpbmF0aW9uLW5hbWVzBW9yZGVy');
insert into coordination_operation values ('574532bdad728e756296000000000001000000', '7c098042d256e1b23a97d76f43c40d7d', '9e6e4da8fd5816f1', 'CLOSED', 3375673667781293, '', 0, 0, '', '574532bdad728e756296000000000001000000', 'transfer', 'transfer:finished', '', 'box-a', 1798787267734004, 1, 30000000, '48cf0d47335ce5746e2618bdadd95e39', '', '');
insert into coordination_operation values ('b3e4dacb9ba55e2dea2a000000000003000000', 'b3e4dacb9ba55e2dea2a000000000003000000', 'f55e0d8be0264829', 'OPEN', -1576800000000000, 'b3e4dacb9ba55e2dea2a', 0, 0, '', 'b3e4dacb9ba55e2dea2a000000000003000000', 'sell', 'sell#1', '''saga'' \u005c \ud83d\udd11', 'Kasse S\u00fcd', 1798787260473730, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('b3e4dacb9ba55e2dea2a000000000003000001', 'b3e4dacb9ba55e2dea2a000000000003000001', 'f55e0d8be0264829', 'NESTED', -1576800000000000, 'b3e4dacb9ba55e2dea2a', 0, 0, '', 'b3e4dacb9ba55e2dea2a000000000003000001', 'reserve', 'reserve#2', '', 'Kasse S\u00fcd', 1798787260481998, 1, 30000000, '', 'seat	''saga'' \u005c \ud83d\udd11', '[{"id":"saga f\u00FCr \u754C","seat":"''saga'' \\ \uD83D\uDD11","price":12.50,"day":"2026-07-02","guests":["S\u00FCd","\"Nord\"\n"]}]
ARJjb29yZGluYXRpb24tbmFtZXMFb3JkZXI=');
insert into coordination_operation values ('b3e4dacb9ba55e2dea2a000000000001000000', 'fe737b934e18e113a3359fea56d67bbf', 'f55e0d8be0264829', 'CLOSED', 3375673660433069, '', 0, 0, '', 'b3e4dacb9ba55e2dea2a000000000001000000', 'charge', 'charge:finished f\u00fcr \u754c', '', 'Kasse S\u00fcd', 1798787260419267, 1, 30000000, 'cbb05cf737eb2661b7d11e01e368cc96', '', '');
insert into coordination_operation_end values ('574532bdad728e756296000000000001000000', 'SUCCESS', '', '["old receipt"]
Ahhjb29yZGluYXRpb24tZmluZ2VycHJpbnQqMWE4Mjc1NjU6Y2ZkODAxYmZiOWNhYWE5NjY5Y2I5Mzk1ODg1NWY2Nzc6E2Nvb3JkaW5hdGlvbi10ZW5hbnQJU8O8ZCDwn5SR');
insert into coordination_operation_end values ('b3e4dacb9ba55e2dea2a000000000001000000', 'SUCCESS', '', '[{"order":"finished f\u00FCr \u754C","number":9223372036854775807}]
ARhjb29yZGluYXRpb24tZmluZ2VycHJpbnQ+NmE2MTk5NzI6ZDcxY2RmYjE4MjE1MDQzZThiYjkzZjY1YTcyNTk5Y2I6MGQxYjgzOWM4ZDliYjE0OWNlMDU=');
insert into coordination_operation_end values ('b3e4dacb9ba55e2dea2a000000000003000001', 'SUCCESS', '', '[{"order":"saga f\u00FCr \u754C","number":9223372036854775807}]');
insert into coordination_operation_lock values ('b3e4dacb9ba55e2dea2a0000000000030000007b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'b3e4dacb9ba55e2dea2a000000000003000000', 'seat');
insert into coordination_operation_lock values ('b3e4dacb9ba55e2dea2a0000000000030000017b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'b3e4dacb9ba55e2dea2a000000000003000000', 'seat');
insert into coordination_operation_lock values ('b3e4dacb9ba55e2dea2a0000000000030000027b653a6317257159dd661e5106a78fe8', 'f55e0d8be0264829', '7b653a6317257159dd661e5106a78fe8', 'b3e4dacb9ba55e2dea2a000000000003000000', 'seat');
insert into coordination_operation_owner values ('574532bdad728e756296', 1798787277769931);
insert into coordination_operation_owner values ('b3e4dacb9ba55e2dea2a', 3375590860454491);
insert into coordination_job values ('29b6ae7b7b0c31becd175ee7d897226116735601139e68d1ed0e3536070da023', 'Rechnungen für 界 [''Süd'']', 1782988200027, 'job 1782986400000 1782988200018 1 false 1782988200024 1782991800027
cursor ce83210a1 1782986400000
duration 5
', 'FAILED 1782986400000 CATCH_UP 1 box-a 1782988200024 3 java.lang.IllegalStateException
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200013 5 
', 'box-office');
insert into coordination_job values ('5e4d2b4cda55feb99e7fa9b200333f36ea45d007d7093094a9831e4b6d799f72', 'backup', 1782984600006, 'job 0 0 0 false 0 0
cursor ce83210a1 1782981000000
running 1782982800000 CATCH_UP 1 box-a 1782984600006 3600000 6cf064a7-c1ef-4ac9-ab70-c38fce9385d4 1 ce83210a1
', '', 'box-office');
insert into coordination_job values ('248fb1fdda65211e759e8808e8481d956c2feb22a08ddce790b940a9678f51b7', 'billing', 1798787265469, 'job 0 1798787265460 0 false 1798787265446 1798787275461
cursor c68ba56e2 1798787265433
cursor m4ee8140 1798787265437
cursor pZo%C3%AB+%2B+100%25+''%E7%95%8C'' 1798787265469
paused
duration 14
', 'SUCCEEDED 1798787265436 MANUAL 1 box-a 1798787265446 14 
', 'paused-job');
insert into coordination_job values ('ffcb6cc8d2f0140cca7241af7d7c0f415dad78439ab5cd4597920430a3bff92d', 'export', 1782988200018, 'job 1782986400000 1782988200008 1 true 1782988200012 1782991800014
cursor ce83210a1 1782986400000
duration 3
skipped SKIPPED 1782988200016 MANUAL 1 box-a 1782988200017 1   LOCK_BUSY 1
', 'SKIPPED 1782988200016 MANUAL 1 box-a 1782988200017 1   LOCK_BUSY 1
FAILED 1782986400000 CATCH_UP 1 box-a 1782988200012 1 java.lang.IllegalStateException S%C3%BCd:+1+%2B+1%0A=+100%25
SUCCEEDED 1782982800000 CATCH_UP 1 box-a 1782988200005 3 
', 'box-office');
insert into coordination_job values ('a600ec5f3993e9db78eee2098b3b61f5dc9d9940f9178e72a86c106126d187d7', 'settlement', 1782984600012, 'job 1782982800000 0 1 false 1782984600005 1782988200012
cursor ce83210a1 1782982800000
crashed 1782982800000 CATCH_UP 1 box-a 1782984600005 3600000 8fd254c2-d8f9-4d25-bedf-8525ad939a0d 1 ce83210a1
', 'CRASHED 1782982800000 CATCH_UP 1 box-a 1782984600005 6 java.lang.IllegalStateException
', 'box-office');
insert into coordination_outbox_timer values ('2090b34b04070a12fe4265c2d36d6c2b', 'a22a1b0133d15a22a0b67c5a2a82ee23', 4102542245678901, '000663fccbbab0c2a34d5658d14e59ea', 'reminders', 'Bestellung ''界'' 🔑', '', 'AxVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlbWluZGVy', 'eyJzZWF0IjoiQi0xIn0=');
insert into coordination_outbox_timer values ('d9f611c4956ac265f38d68fd9bb2cd3c', 'a22a1b0133d15a22a0b67c5a2a82ee23', 221990861179110, '000663fccbba91c5b0c812d2170960f4', 'reminders', 'due', '', 'BQdjaGFubmVsA3dlYhVjb29yZGluYXRpb24tZGVjbGFyZWQAEmNvb3JkaW5hdGlvbi1ub3RlcwF2EWNvb3JkaW5hdGlvbi10eXBlCFJlbWluZGVyBnRlbmFudARTw7xk', 'eyJzZWF0IjoiUmVpaGUgJ+eVjCcg8J+UkSJ9');
insert into coordination_outbox_timer values ('0ef133a1bf5bb188ca7f03d5410227c9', 'fef5bc309bd53b6ff34495a1bd783942', 221990861768101, '000663fccbc38d959c24d9f6b2c103a7', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/WPKoOrJxDY8YTamK6emcb75cad162827/0', '', '', 'MCBXUEtvT3JKeERZOFlUYW1LNmVtY2I3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3ZlcmR1ZSAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('23923a4b1ce7e5303bfcfa72b8fef51e', 'fef5bc309bd53b6ff34495a1bd783942', 3375590861774396, '000663fccbc3b7169d8b8ddf907fb283', 'coordination-timeouts-reservation', 'open ''界'' 🔑/iNUzikoISKPz5yitloR1b75cad162827/0', '', '', 'MCBpTlV6aWtvSVNLUHo1eWl0bG9SMWI3NWNhZDE2MjgyNyBQVDBTIFBUMUggZmFsc2Ugb3BlbiAn55WMJyDwn5SR');
insert into coordination_outbox_timer values ('29dc78d40ba4c3a1958f14611cbf18ff', 'fef5bc309bd53b6ff34495a1bd783942', 3375594461776057, '000663fccbc3bdd9826d6eab209cb3ec', 'coordination-timeouts-reservation', 'open ''界'' 🔑/iNUzikoISKPz5yitloR1b75cad162827/1', '', '', 'MCBpTlV6aWtvSVNLUHo1eWl0bG9SMWI3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvcGVuICfnlYwnIPCflJE=');
insert into coordination_outbox_timer values ('ca6117f7a2be50bbe5eaf162d9220a82', 'fef5bc309bd53b6ff34495a1bd783942', 221994461769446, '000663fccbc3a445805cb926952dfe7e', 'coordination-timeouts-reservation', 'overdue ''界'' 🔑/WPKoOrJxDY8YTamK6emcb75cad162827/1', '', '', 'MCBXUEtvT3JKeERZOFlUYW1LNmVtY2I3NWNhZDE2MjgyNyBQVDFIIFBUMkggdHJ1ZSBvdmVyZHVlICfnlYwnIPCflJE=');
