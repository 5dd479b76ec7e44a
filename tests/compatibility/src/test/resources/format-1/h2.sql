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
    others_wait integer not null
) /*! character set utf8mb4 collate utf8mb4_bin */;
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
    pending_until bigint not null
) /*! character set utf8mb4 collate utf8mb4_bin */;
create table if not exists coordination_fence (
    id varchar(64) not null primary key,
    lock_name varchar(512) not null,
    lock_key varchar(512) not null,
    token bigint not null
) /*! character set utf8mb4 collate utf8mb4_bin */;
create table if not exists coordination_inbox (
    id varchar(64) not null primary key,
    receiver varchar(128) not null,
    subscriber varchar(128) not null,
    sender varchar(160) not null,
    last_number bigint not null
) /*! character set utf8mb4 collate utf8mb4_bin */;
insert into coordination_lock values ('56cbb09822dc9ac2c88e83ea3791192dc8dc2668a98b9a94cc50ddb3abc783d4', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454385840', 1797909454385840, 4951509454389889, '', 0, 0);
insert into coordination_lock values ('b85b7c9b876413fbef893215e1b743f6544d85fceaa6b4fafccdee4ef45c1eb0', 'expired', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker', 1797909454424887, 221109454424887, '', 0, 0);
insert into coordination_lock values ('3c2cfad73d10b8a0b727d2148838e25f2a3bd4236c629ff7cf3d7193e520ecc2', 'leader', 'expiry', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454427746', 1797909454427746, 4951509454433073, '', 0, 0);
insert into coordination_lock values ('10fe1c6a338d4d0964b6f25c70eabb8d54810ccf612bfaa9835c67f620ec1ea6', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454395976', 1797909454395976, 4951509454402728, '', 0, 0);
insert into coordination_lock values ('cfa20002a0844ab31aa09bb45c0eed0bcf4e0488fa583ff9fcaaf8b30114b3de', 'queue', '1', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454405796', 1797909454405796, 4951509454408098, 'Kasse Süd/1783000100000@1783000000000002', 1783000000000002, 1);
insert into coordination_lock values ('6e02b87ee9ad8d9847914c2bed7079f2ba4ce61afbe6e42b8634971517891a5c', 'report', '', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454280254', 1797909454280254, 4951509454334386, '', 0, 0);
insert into coordination_lock values ('661501d26af35e743a72aa32eaffb4c62f5f1f6ddf3c3cd6a54b66218ca5f08a', 'seat', 'A-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454343053', 1797909454343053, 4951509454350112, '', 0, 0);
insert into coordination_lock values ('7bf9f9da4ba10fcb11d44d336a25de3d83e081f1882a2f03954fe66658df5d8d', 'seat', 'A-12 ', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454367600', 1797909454367600, 4951509454374240, '', 0, 0);
insert into coordination_lock values ('fff1a884fe59381fd88f9b3e7a88213852f92bdf6929cf0ad90f0447585a53c7', 'seat', 'a-12', 'box-a/1783000000000@1783000000000001', 1783000000000001, 'worker é, token 1797909454357551', 1797909454357551, 4951509454360193, '', 0, 0);
insert into coordination_state values ('73e9b40dc6cca0c6e33af563b788437bc8bfef875413f4ec40bc8183f6936fc2', 'Bestellung für 界', '17 ''\'' 🔑', 'PAID', 1, 1825792000000000000, 'TwwO4AFt7a7rTWhJI/W0L1nW7NFsJW5/', 'TwwO4AFt7a7rTWhJI/W0L1nW7NFsJW5/', '2924311e-ee0b-3844-a521-e0302dd9cc3e', null, 1797909454514192);
insert into coordination_state values ('bdadbdc0e35870f0aeeb30cbbc6a3113adf9f8a593cfea57ef3a57a8dc37daf0', 'Bestellung für 界', '18', 'PAID', 1, 0, 'ZcmAzk+gw1YZ01Hzbed3PUqrWvv44UXw', 'JQQu4hdqRRz0YedAsStvbZ8kzXOxN6PQ', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 4951509454532855);
insert into coordination_state values ('8bf87d7b2ffb0a3e1325c6463f9cf15a28a95cc4ee41762d865e88ee307bd4df', 'Bestellung für 界', '19', 'PAID', 1, 0, 'OZi6h1hQ9IsX4d6rQEvFv2CUdR0fVD3W', 'z7sBB8Ge9qtAQzi4QdXABd13r58djegh', '2924311e-ee0b-3844-a521-e0302dd9cc3e', 'ISSUED', 221109454547466);
insert into coordination_state values ('ec1d27ee1bef4ad099cbd7829d57babf54c5df05990dde48a9b33b0a017aef78', 'parcel', '1', 'in Arbeit', 1, 0, 'nW9byR6FsTzQ2Cd1V8/l/a3PJ4XrV5lI', 'nW9byR6FsTzQ2Cd1V8/l/a3PJ4XrV5lI', '8a8c7909-2253-3ced-bf25-9a26701ca615', null, 1797921338589845);
insert into coordination_fence values ('56cbb09822dc9ac2c88e83ea3791192dc8dc2668a98b9a94cc50ddb3abc783d4', 'Sitz für 界 🔑', '''1''; -- "\" %_:{}?', 9223372036854774783);
insert into coordination_fence values ('10fe1c6a338d4d0964b6f25c70eabb8d54810ccf612bfaa9835c67f620ec1ea6', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn', 'ääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääääää', 9223372036854774783);
insert into coordination_fence values ('6e02b87ee9ad8d9847914c2bed7079f2ba4ce61afbe6e42b8634971517891a5c', 'report', '', 9223372036854774783);
insert into coordination_fence values ('661501d26af35e743a72aa32eaffb4c62f5f1f6ddf3c3cd6a54b66218ca5f08a', 'seat', 'A-12', 9223372036854774783);
insert into coordination_fence values ('7bf9f9da4ba10fcb11d44d336a25de3d83e081f1882a2f03954fe66658df5d8d', 'seat', 'A-12 ', 9223372036854774783);
insert into coordination_fence values ('fff1a884fe59381fd88f9b3e7a88213852f92bdf6929cf0ad90f0447585a53c7', 'seat', 'a-12', 9223372036854774783);
insert into coordination_inbox values ('e799aeb50bca5ba0d218ced932987c557a933811f18dd885a4789219ecfc28e2', 'box-a', 'mails', 'Kasse Süd/1783000100000', 4);
insert into coordination_inbox values ('f72194bea632538c32feb6cf3e4343ebbe55bd5b8458c4e6be426bffb517df3e', 'box-a', 'mails', 'box-a/1783000000000', 9223372036854775806);
insert into coordination_inbox values ('4e42c65e5cfd3e767d92a471470f37ac4813861d57aac2c306a46d376bd06e9c', 'box-a', 'sums für ''Kasse''', 'Kasse Süd/1783000100000', 4);
insert into coordination_inbox values ('78c1e94a6b0646b17705eeca0b50c9726187a13c0c548f256cfe596d215fe7a7', 'box-a', 'sums für ''Kasse''', 'box-a/1783000000000', 9223372036854775806);
