package dev.casty.journal.tool;

import dev.casty.runtime.storage.journal.StateForm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The exit status and output of one run of the tool, with the directory replaced by {@code DIR}. */
record Run(int status, String out, String err) {
    static Run of(Path directory, String... args) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int status = new Main(stream(out), stream(err), forms()).run(List.of(args));
        return new Run(status, text(out, directory), text(err, directory));
    }

    /** Returns the tool's own formats, plus one for testing. */
    private static List<StateForm> forms() {
        var forms = new ArrayList<StateForm>();
        forms.add(new FramedForm());
        ServiceLoader.load(StateForm.class).forEach(forms::add);
        return forms;
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private static String text(ByteArrayOutputStream bytes, Path directory) {
        return bytes.toString(StandardCharsets.UTF_8)
                .replace(System.lineSeparator(), "\n")
                .replace(directory.toString(), "DIR");
    }

    /** Compares the output with a file in {@code expected}. {@code -Dcasty.rewrite=true} rewrites the file. */
    void expect(String name) {
        var file = Path.of("src/test/resources/expected", name + ".txt");
        var actual = out + err + "exit status " + status + "\n";
        try {
            if (Boolean.getBoolean("casty.rewrite")) {
                Files.writeString(file, actual);
            }
            var expected = Files.exists(file) ? Files.readString(file).replace("\r\n", "\n") : "";
            if (!actual.equals(expected)) {
                throw new AssertionError("printed is not what " + file.toAbsolutePath()
                        + " holds; where the new output is right, run the test with -Dcasty.rewrite=true\n"
                        + "--- expected\n"
                        + expected + "--- printed\n" + actual);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
