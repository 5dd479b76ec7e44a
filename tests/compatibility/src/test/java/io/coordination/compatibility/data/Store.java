package io.coordination.compatibility.data;

import java.nio.file.Path;

/**
 * A store whose content can be saved to or loaded from a sample file, which holds data written by a released version.
 */
interface Store {

    /**
     * Returns the object that is passed to the starter: a {@code DataSource}, a {@code RedisConnectionFactory} or a
     * {@code Path}.
     */
    Object connections();

    /** Runs the scripts of a build, as every startup does with {@code initialize-schema: always}. */
    default void createTables(Build build) throws Exception {}

    /**
     * Saves the content of the store as a sample.
     *
     * @param writer the build that created the tables
     */
    void save(Path sample, Build writer) throws Exception;

    void load(Path sample) throws Exception;
}
