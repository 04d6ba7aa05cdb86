package app;

import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.ClientOptions;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import reactor.core.scheduler.Schedulers;

@SpringBootApplication
public class Application {
    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Bean
    AsyncClient carabiner(@Value("${locks.members}") String[] members) {
        ClientOptions options = ClientOptions.of(members).connectingInBackground();
        return AsyncClient.connect(options, Schedulers.parallel()::schedule).toCompletableFuture().join();
    }
}
