package app;

import dev.carabiner.spring.WithLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.stereotype.Service;

@SpringBootApplication
@EnableCaching
public class Application {
    @Service
    @Profile("direct")
    static class Billing {
        @CacheEvict("totals")
        @WithLock(value = "orders/#{#id}", waitFor = "5s")
        public void bill(String id) {}
    }

    @Service
    static class Store {
        @CacheEvict("totals")
        public void save(String id) {}
    }

    @Service
    @Profile("layered")
    static class Checkout {
        private final Store store;

        Checkout(Store store) {
            this.store = store;
        }

        @WithLock(value = "orders/#{#id}", waitFor = "5s")
        public void pay(String id) {
            store.save(id);
        }
    }

    @Bean
    @Profile("immediate")
    RedisCacheManagerBuilderCustomizer immediateWrites(RedisConnectionFactory connectionFactory) {
        return builder -> builder.cacheWriter(RedisCacheWriter.create(connectionFactory, writer -> writer.immediateWrites()));
    }

    public static void main(String[] args) {
        SpringApplication.run(Application.class, args).close();
    }
}
