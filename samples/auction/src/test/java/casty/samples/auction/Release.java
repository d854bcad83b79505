package casty.samples.auction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.springframework.util.FileSystemUtils;

/** A version of the service. Other versions are compiled from a modified copy of the sample's sources. */
record Release(String classPath) {
    static final Release CURRENT = new Release(System.getProperty("java.class.path"));

    private static final Path SOURCES = Path.of("src/main/java/casty/samples/auction");

    /** Adds a component to a record that is state, reply and event at once. The schema check must accept that. */
    static Release withBidTimes(Path folder) throws IOException {
        copySources(folder);
        edit(
                folder.resolve("Auction.java"),
                "int cents, Instant endsAt)",
                "int cents, Instant endsAt, Instant placedAt)");
        edit(folder.resolve("Auction.java"), "bid.cents(), endsAt)", "bid.cents(), endsAt, ctx.clock().instant())");

        return compile(folder);
    }

    /** Adds a follower that has a repeating reminder and fails on nia's bids, so that it leaves work behind. */
    static Release withNewsletter(Path folder) throws IOException {
        copySources(folder);
        edit(
                folder.resolve("Auction.java"),
                "@Emits(Auction.Event.class)",
                "@Emits(value = Auction.Event.class, to = Newsletter.class)");
        Files.writeString(folder.resolve("Newsletter.java"), """
            package casty.samples.auction;

            import dev.casty.annotation.*;

            @Actor
            @Durable
            @Keyed("newsletter")
            @Ignores(Auction.Closed.class)
            final class Newsletter {
                record Publish() {}

                int issues;

                @On
                void opened(Auction.Opened event, NewsletterContext ctx) {
                    ctx.remindEvery("publish", java.time.Duration.ofSeconds(20), new Publish());
                }

                @On
                void accepted(Auction.Accepted event) {
                    if (event.bidder().equals("nia")) {
                            throw new IllegalStateException("The address is unknown");
                        }
                }

                @On
                void publish(Publish tick) {
                    issues++;
                }
            }
            """);
        return compile(folder);
    }

    private static void copySources(Path folder) throws IOException {
        FileSystemUtils.copyRecursively(SOURCES, folder);
        Files.copy(Path.of("casty.schema"), folder.resolve("casty.schema"));
    }

    private static void edit(Path file, String before, String after) throws IOException {
        assertThat(file).content().containsOnlyOnce(before);
        Files.writeString(file, Files.readString(file).replace(before, after));
    }

    private static Release compile(Path folder) throws IOException {
        var classes = folder.resolve("classes");
        var libraries = Stream.of(CURRENT.classPath.split(File.pathSeparator))
                .filter(each -> !Path.of(each).equals(Path.of("target/classes").toAbsolutePath()))
                .collect(Collectors.joining(File.pathSeparator));
        FileSystemUtils.copyRecursively(Path.of("src/main/resources"), classes);
        var arguments = new ArrayList<>(List.of(
                "-proc:full", "-parameters", "-Acasty.schema.update=true", "-cp", libraries, "-d", classes.toString()));
        try (var sources = Files.newDirectoryStream(folder, "*.java")) {
            sources.forEach(each -> arguments.add(each.toString()));
        }
        var output = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        assertThat(status).as(output.toString(UTF_8)).isZero();
        return new Release(classes + File.pathSeparator + libraries);
    }
}
