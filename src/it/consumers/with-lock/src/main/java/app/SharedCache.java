package app;

import java.util.concurrent.Callable;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** A cache of numbers that all processes share, as they would share Redis. It is the table {@code cached}. */
@Component
public class SharedCache extends AbstractValueAdaptingCache {
    private final JdbcClient database;

    SharedCache(JdbcClient database) {
        super(false);
        this.database = database;
    }

    @Override
    public String getName() {
        return "totals";
    }

    @Override
    public Object getNativeCache() {
        return database;
    }

    @Override
    protected Object lookup(Object key) {
        return database.sql("SELECT total FROM cached WHERE id = ?").param(key).query(Long.class).optional().orElse(null);
    }

    @Override
    public <T> T get(Object key, Callable<T> loader) {
        throw new UnsupportedOperationException("sync");
    }

    @Override
    public void put(Object key, Object value) {
        database.sql("INSERT INTO cached VALUES (?, ?) ON CONFLICT DO NOTHING").params(key, value).update();
    }

    @Override
    public void evict(Object key) {
        database.sql("DELETE FROM cached WHERE id = ?").param(key).update();
    }

    @Override
    public void clear() {
        database.sql("DELETE FROM cached").update();
    }
}
