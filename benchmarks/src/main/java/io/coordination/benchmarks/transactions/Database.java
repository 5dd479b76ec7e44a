package io.coordination.benchmarks.transactions;

enum Database {
    POSTGRESQL("PostgreSQL"),
    MARIADB("MariaDB"),
    MYSQL("MySQL");

    final String label;

    Database(String label) {
        this.label = label;
    }
}
