package casty.samples.printed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Captures a sample's output and compares it with the expected output. That is the test resource {@code output.txt},
 * which the guide quotes. {@code -Dcasty.rewrite=true} replaces the file with the current output.
 */
public final class Printed {
    private Printed() {}

    /** The {@code main} of a sample. */
    @FunctionalInterface
    public interface Program {
        void run(String... args) throws Exception;
    }

    /** Returns what {@code program} and its threads write to {@code System.out} until it returns. Not thread-safe. */
    public static String by(Program program, String... args) throws Exception {
        var bytes = new ByteArrayOutputStream();
        var before = System.out;
        System.setOut(new PrintStream(bytes, true, UTF_8));
        try {
            program.run(args);
        } finally {
            System.setOut(before);
        }
        return bytes.toString(UTF_8).replace(System.lineSeparator(), "\n");
    }

    /**
     * Compares what a program prints with {@code output.txt} of the test's package.
     *
     * @throws AssertionError if they differ
     */
    public static void expect(Class<?> test, Program program, String... args) throws Exception {
        var actual = by(program, args);
        var file = Path.of("src/test/resources", test.getPackageName().replace('.', '/'), "output.txt");
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.writeString(file, actual);
        }
        var expected = read(file);
        if (!actual.equals(expected)) {
            throw new AssertionError("printed is not what " + file.toAbsolutePath()
                    + " holds; where the new output is right, run the test with -Dcasty.rewrite=true\n--- expected\n"
                    + expected + "--- printed\n" + actual);
        }
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file).replace("\r\n", "\n") : "";
    }
}
