package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Progress;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.syntax.Arguments;
import dev.casty.runtime.storage.journal.StateForm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of {@code casty-journal}: runs one command and turns its failures into an error message and an exit
 * status.
 */
public final class Main {
    private static final long PROGRESS_SECONDS = 5;

    private final PrintStream out;
    private final PrintStream err;
    private final List<StateForm> forms;
    private final Progress progress;

    Main(PrintStream out, PrintStream err, List<StateForm> forms) {
        this.out = out;
        this.err = err;
        this.forms = List.copyOf(forms);
        progress = new Progress(err);
    }

    /** Runs one command and exits. */
    public static void main(String... args) {
        // The tool has no logging backend, and SLF4J would warn about that on every run.
        System.setProperty("slf4j.internal.verbosity", System.getProperty("slf4j.internal.verbosity", "ERROR"));
        var out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        var err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        var forms = ServiceLoader.load(StateForm.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        var tool = new Main(out, err, forms);
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().factory())
                .scheduleWithFixedDelay(tool.progress::report, PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
        int status = tool.run(List.of(args));
        out.flush();
        System.exit(status);
    }

    int run(List<String> args) {
        try {
            return Arguments.parse(JournalSyntax.spec(), args, new CommandFactory(forms, progress)::create)
                    .run(out);
        } catch (UsageException e) {
            return failed(e.getMessage());
        } catch (NoSuchFileException e) {
            return failed(Text.printable(e.getMessage())
                    + " no longer exists, probably because a running system is using the journal. Retry");
        } catch (AccessDeniedException e) {
            return failed("permission to read " + Text.printable(e.getMessage())
                    + " was denied. Run the tool as the user that owns the journal");
        } catch (IOException e) {
            return failed("the journal can't be read: " + Text.printable(e));
        } catch (JournalException | CodecException e) {
            return failed(Text.printable(e.getMessage()));
        }
    }

    private int failed(@Nullable String message) {
        out.flush();
        err.println("casty-journal: " + message);
        return ExitStatus.FAILED;
    }
}
