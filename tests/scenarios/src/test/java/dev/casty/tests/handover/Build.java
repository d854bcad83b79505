package dev.casty.tests.handover;

import dev.casty.depth.Jvm;
import dev.casty.tests.fixtures.Released;
import dev.casty.tests.handover.bank.BankProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bank, compiled with one version of Casty. */
record Build(String classPath) {

    private static final Path SOURCES =
            Path.of("src/test/java", BankProcess.class.getPackageName().replace('.', '/'));
    private static final String LOGGING = """
        <configuration>
          <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
            <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="console"/></root>
        </configuration>
        """;

    static Build current(Path folder) throws IOException, InterruptedException {
        var casty = entries(".*(casty-(annotations|processor|runtime|postgres)|slf4j-api|jspecify|javapoet|netty-).*");
        return compile(folder.resolve("current"), casty);
    }

    /** The oracle expects the guarantees that the previous release gives only with version 3 of its defaults. */
    static Build released(Path folder) throws IOException, InterruptedException {
        var casty = Released.classPath("annotations", "processor", "runtime", "postgres");
        return compile(folder.resolve("released"), casty, "-Acasty.defaults=3");
    }

    private static Build compile(Path classes, String casty, String... options)
            throws IOException, InterruptedException {
        Files.writeString(Files.createDirectory(classes).resolve("logback.xml"), LOGGING);
        var arguments =
                Stream.concat(Stream.of("-proc:full", "-cp", casty, "-d", classes.toString()), Stream.of(options));
        try (var sources = Files.list(SOURCES)) {
            Jvm.javac()
                    .run(Stream.concat(arguments, sources.map(Path::toString)).toArray(String[]::new))
                    .requireSuccess();
        }
        var libraries = entries(".*(postgresql-|logback-)[^/]*\\.jar");
        return new Build(String.join(File.pathSeparator, classes.toString(), casty, libraries));
    }

    private static String entries(String pattern) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(each -> each.matches(pattern))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
