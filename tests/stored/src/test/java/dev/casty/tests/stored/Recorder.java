package dev.casty.tests.stored;

import dev.casty.depth.Jvm;
import dev.casty.testkit.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Records the data of the release on the class path. The script {@code record} starts it with the clock set back.
 *
 * <p>The arguments are the release's folder, its writer's class, the prefix of the new files, and options for javac.
 */
final class Recorder {
    /** The writer's pass {@code prepare} runs this long before its pass {@code write}. */
    private static final Duration HEAD_START = Duration.ofDays(730);

    private Recorder() {}

    static void main(String[] args) throws Exception {
        var release = Path.of(args[0]).toAbsolutePath();
        var data = Files.createDirectories(release.resolve("data"));
        var prefix = args[2];
        var work = Files.createDirectory(Path.of("journals").toAbsolutePath());

        // Fails if the data exists, because it must never be replaced.
        var schema = Files.createFile(data.resolve(prefix + "casty.schema"));
        var writer =
                Programs.jvm(compile(release, schema, Stream.of(args).skip(3).toList()), args[1]);
        try (var server = PostgresServer.start()) {
            var url = Archives.newDatabase(server);
            var journals = Map.of(
                    prefix + "killed", work.resolve(prefix + "killed").toString(),
                    prefix + "cluster-killed",
                            work.resolve(prefix + "cluster-killed").toString(),
                    prefix + "tables-killed", url);
            var prepare = writer.command(Programs.arguments("prepare", data, journals));
            prepare.environment()
                    .compute("FAKETIME", (_, offset) -> "" + (Long.parseLong(offset) - HEAD_START.toSeconds()));
            IO.print(Jvm.run(prepare).requireSuccess());
            IO.print(writer.run(Programs.arguments("write", data, journals)).requireSuccess());
            Archives.dump(data, prefix + "tables-killed", url);
        }
        try (var folders = Files.list(work)) {
            for (var each : folders.toList()) {
                Archives.pack(data, each.getFileName().toString(), work);
            }
        }
    }

    /** Compiles the program with its writer, and returns the folder of their classes. */
    private static Path compile(Path release, Path schema, List<String> options) throws Exception {
        var arguments = new ArrayList<>(List.of("-proc:full", "-cp", Programs.libraries(), "-d", "program"));
        arguments.addAll(List.of("-Acasty.schema=" + schema, "-Acasty.schema.update=true"));
        arguments.addAll(options);
        try (var files = Stream.concat(Files.walk(release.resolve("src")), Files.walk(release.resolve("writer")))) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
        }
        IO.print(Jvm.javac().run(arguments.toArray(String[]::new)).requireSuccess());
        return Path.of("program");
    }
}
