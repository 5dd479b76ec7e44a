# Creates the tables of Coordination, with one change set for each release.
databaseChangeLog:
  - logicalFilePath: io/coordination/jdbc/liquibase.yaml
  - changeSet:
      id: "0.1"
      author: coordination
      changes:
        - sqlFile: { dbms: postgresql, path: io/coordination/jdbc/releases/postgresql/0.1.sql }
        - sqlFile: { dbms: mysql, path: io/coordination/jdbc/releases/mysql/0.1.sql }
        - sqlFile: { dbms: mariadb, path: io/coordination/jdbc/releases/mariadb/0.1.sql }
        - sqlFile: { dbms: h2, path: io/coordination/jdbc/releases/h2/0.1.sql }
  - changeSet:
      id: "0.2"
      author: coordination
      changes:
        - sqlFile: { dbms: postgresql, path: io/coordination/jdbc/releases/postgresql/0.2.sql }
        - sqlFile: { dbms: mysql, path: io/coordination/jdbc/releases/mysql/0.2.sql }
        - sqlFile: { dbms: mariadb, path: io/coordination/jdbc/releases/mariadb/0.2.sql }
        - sqlFile: { dbms: h2, path: io/coordination/jdbc/releases/h2/0.2.sql }
  - changeSet:
      id: "0.3"
      author: coordination
      changes:
        - sqlFile: { dbms: postgresql, path: io/coordination/jdbc/releases/postgresql/0.3.sql }
        - sqlFile: { dbms: mysql, path: io/coordination/jdbc/releases/mysql/0.3.sql }
        - sqlFile: { dbms: mariadb, path: io/coordination/jdbc/releases/mariadb/0.3.sql }
        - sqlFile: { dbms: h2, path: io/coordination/jdbc/releases/h2/0.3.sql }
  - changeSet:
      id: "0.4"
      author: coordination
      changes:
        - sqlFile: { dbms: postgresql, path: io/coordination/jdbc/releases/postgresql/0.4.sql }
        - sqlFile: { dbms: mysql, path: io/coordination/jdbc/releases/mysql/0.4.sql }
        - sqlFile: { dbms: mariadb, path: io/coordination/jdbc/releases/mariadb/0.4.sql }
        - sqlFile: { dbms: h2, path: io/coordination/jdbc/releases/h2/0.4.sql }
  - changeSet:
      id: "0.6"
      author: coordination
      changes:
        - sqlFile: { dbms: postgresql, path: io/coordination/jdbc/releases/postgresql/0.6.sql }
        - sqlFile: { dbms: mysql, path: io/coordination/jdbc/releases/mysql/0.6.sql }
        - sqlFile: { dbms: mariadb, path: io/coordination/jdbc/releases/mariadb/0.6.sql }
        - sqlFile: { dbms: h2, path: io/coordination/jdbc/releases/h2/0.6.sql }
