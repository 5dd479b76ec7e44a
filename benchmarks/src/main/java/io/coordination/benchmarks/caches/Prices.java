package io.coordination.benchmarks.caches;

import java.util.Objects;
import java.util.concurrent.Callable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;

/** The cached methods of all measurements. */
class Prices {

    private final ObjectProvider<JdbcTemplate> jdbc;

    Prices(ObjectProvider<JdbcTemplate> jdbc) {
        this.jdbc = jdbc;
    }

    @Cacheable("prices")
    public String label(long id) {
        return "product " + id;
    }

    @Cacheable("prices")
    public int find(int id) {
        return stored(id);
    }

    public int stored(int id) {
        return Objects.requireNonNull(
                jdbc.getObject().queryForObject("select cents from price where id = ?", Integer.class, id));
    }

    @CacheEvict(cacheNames = "prices", key = "#id")
    public void raise(int id, Runnable afterCommit) {
        jdbc.getObject().update("update price set cents = cents + 1 where id = ?", id);
        afterCommit.run();
    }

    @Cacheable(cacheNames = "prices", key = "#key", sync = true)
    public String quote(String key, Callable<String> load) throws Exception {
        return load.call();
    }
}
