package casty.samples.billing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The class paths of three releases. The later ones store the price as a decimal number of euros. */
record Releases(String first, String canary, String last) {
    private static final String MIGRATION = """
        record V1(int price) {}
        record V2(java.math.BigDecimal euros) {}
        @dev.casty.annotation.Migrate(from = 1, sameMeaning = {Invoiced.class, Settle.class, Subscribe.class})
        static V2 toEuros(V1 old) { return new V2(java.math.BigDecimal.valueOf(old.price(), 2)); }
        java.math.BigDecimal euros = java.math.BigDecimal.valueOf(0, 2);
        private int price() { return euros.movePointRight(2).intValueExact(); }
        """;
    private static final String REVERT = """
        @dev.casty.annotation.Revert(to = 1)
        static V1 toCents(V2 state) { return new V1(state.euros().movePointRight(2).intValueExact()); }
        """;

    static Releases compile(Path folder) throws IOException {
        var current = System.getProperty("java.class.path");
        var schema = Files.copy(Path.of("casty.schema"), folder.resolve("casty.schema"));
        return new Releases(
                current,
                compile(folder.resolve("canary"), MIGRATION + REVERT, schema, current),
                compile(folder.resolve("last"), MIGRATION, schema, current));
    }

    private static String compile(Path folder, String members, Path schema, String classPath) throws IOException {
        var classes = Files.createDirectories(folder.resolve("classes"));
        var own = Path.of("target/classes").toAbsolutePath();
        var libraries = Stream.of(classPath.split(File.pathSeparator))
                .filter(each -> !own.equals(Path.of(each)))
                .collect(Collectors.joining(File.pathSeparator));
        var arguments = new ArrayList<>(List.of(
                "-proc:full",
                "-parameters",
                "-Acasty.schema=" + schema,
                "-Acasty.schema.update=true",
                "-cp",
                libraries,
                "-d",
                classes.toString()));
        try (var sources = Files.list(Path.of("src/main/java/casty/samples/billing"))) {
            for (var source : sources.toList()) {
                var text = Files.readString(source);
                var copy = folder.resolve(source.getFileName());
                arguments.add(
                        Files.writeString(copy, copy.endsWith("Subscription.java") ? withEuros(text, members) : text)
                                .toString());
            }
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return String.join(File.pathSeparator, classes.toString(), "src/main/resources", libraries);
    }

    private static String withEuros(String source, String members) {
        return source.replace("price = order.cents()", "euros = java.math.BigDecimal.valueOf(order.cents(), 2)")
                .replaceAll("(?<!int )\\bprice\\b", "price()")
                .replace("int price;", members)
                .replace("@Durable", "@Durable @dev.casty.annotation.StateVersion(2)");
    }
}
