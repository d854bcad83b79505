package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.FreePorts;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the in-process restart that Spring Boot's DevTools perform when classes change. */
@Rotating
@Slow
class DevToolsTest {
    private static final String SHOP = """
        package reloaded;

        import dev.casty.annotation.*;
        import dev.casty.cluster.*;
        import org.springframework.boot.*;
        import org.springframework.boot.autoconfigure.SpringBootApplication;
        import org.springframework.context.annotation.Bean;

        @SpringBootApplication
        public class Shop {
            public static void main(String[] args) {
                SpringApplication.run(Shop.class, args);
            }

            @Bean
            CommandLineRunner customer(ClusterSystem system) {
                var sales = system.actor("sales", Shop_SalesRef.spec().scope(ClusterScope.cluster()));
                return any -> System.out.println("sold: " + sales.ask(new Sales.Sell()));
            }

            @Actor
            @Durable
            static class Sales {
                record Sell() {}

                int count;

                @On
                String sell(Sell order) {
                    return ++count + " %s";
                }
            }
        }
        """;

    @TempDir
    Path folder;

    private static void awaitLine(Program program, String line) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(program.printed()).anyMatch(each -> each.matches(line)));
    }

    @Test
    void actorsHaveTheNewClassesAndTheOldState() throws Exception {
        try (var program = new Program(folder.resolve("shop-classes"))) {
            // In this project's build, Casty's own classes may be in directories, which DevTools would reload too.
            program.write("META-INF/spring-devtools.properties", "restart.exclude.others=^(?!.*shop-classes).*$");
            program.compile("reloaded/Shop", SHOP.formatted("teapots"));
            program.start(
                    "reloaded.Shop",
                    "--spring.main.web-application-type=none",
                    "--casty.journal=" + folder.resolve("states"),
                    "--casty.cluster.enabled=true",
                    "--casty.cluster.network=local",
                    "--casty.cluster.host=127.0.0.1",
                    "--casty.cluster.port=" + FreePorts.reserve());
            awaitLine(program, "sold: 1 teapots");

            program.compile("reloaded/Shop", SHOP.formatted("kettles"));

            // More than two, if DevTools saw some of the new files before the others.
            awaitLine(program, "sold: [2-9] kettles");
        }
    }
}
