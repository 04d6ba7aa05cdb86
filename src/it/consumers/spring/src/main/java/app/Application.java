package app;

import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.ClientOptions;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Application {
    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Bean
    BlockingClient carabiner(@Value("${locks.members}") String[] members) {
        return BlockingClient.connect(ClientOptions.of(members).connectingInBackground());
    }
}
