package io.coordination.sample.price;

import java.util.Optional;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Ordinary Spring caching. Only {@code coordination.caches.names} makes an eviction reach the other instances. */
@Service
class Prices {

    private final JdbcClient jdbc;

    Prices(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Cacheable("prices")
    public Optional<Integer> find(String article) {
        return jdbc.sql("select cents from price where article = :article")
                .param("article", article)
                .query(Integer.class)
                .optional();
    }

    /** Returns whether the article exists. */
    @CacheEvict(cacheNames = "prices", key = "#article")
    @Transactional
    public boolean change(String article, int cents) {
        return jdbc.sql("update price set cents = :cents where article = :article")
                        .param("cents", cents)
                        .param("article", article)
                        .update()
                > 0;
    }
}
