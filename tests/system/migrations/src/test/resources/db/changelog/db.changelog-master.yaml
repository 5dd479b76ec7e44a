databaseChangeLog:
  - include:
      file: io/coordination/jdbc/liquibase.yaml
  - changeSet:
      id: "0.1"
      author: shop
      changes:
        - sql: create table seat (id bigint primary key)
