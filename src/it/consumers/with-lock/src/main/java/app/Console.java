package app;

import dev.carabiner.LockException;
import java.util.Scanner;
import java.util.function.Consumer;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Runs each line of the input, {@code hold ID} or {@code compete ID}, on a thread of its own, and prints the outcome. */
@Component
@ConditionalOnProperty("console")
public class Console implements CommandLineRunner {
    private final Pausing work;

    Console(Pausing work) {
        this.work = work;
    }

    @Override
    public void run(String... args) {
        Scanner input = new Scanner(System.in);
        while (input.hasNext()) {
            Consumer<String> command = input.next().equals("hold") ? work::hold : work::compete;
            String id = input.next();
            new Thread(() -> System.out.println(id + ": " + outcome(command, id))).start();
        }
    }

    private static String outcome(Consumer<String> command, String id) {
        try {
            command.accept(id);
            return "done";
        } catch (RuntimeException failure) {
            return failure instanceof LockException known ? known.code() : failure.getMessage();
        }
    }
}
