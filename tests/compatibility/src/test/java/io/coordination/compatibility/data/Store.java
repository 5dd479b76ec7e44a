package io.coordination.compatibility.data;

import java.nio.file.Path;

/** A store whose content is written to a sample, or read from one. */
interface Store {

    /** What the product is given: a {@code DataSource}, a {@code RedisConnectionFactory} or a {@code Path}. */
    Object connections();

    /** Runs the scripts of a build, as each start does with {@code initialize-schema: always}. */
    default void createTables(Build build) throws Exception {}

    /** @param writer the build that has created the tables */
    void save(Path sample, Build writer) throws Exception;

    void load(Path sample) throws Exception;
}
