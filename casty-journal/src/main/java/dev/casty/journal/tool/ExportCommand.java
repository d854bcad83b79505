package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes the state of one actor to a text file that can be edited and then loaded by {@link ImportCommand}. */
record ExportCommand(Place place, String path, Path file) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var contents = place.inspect()) {
            var actor = new StoredActors(contents, place).get(path);
            var state = new ActorState();
            var read = StateReading.of(contents, actor, state);
            check(actor, read);
            write(text(actor, state));
            out.println("wrote the state of " + Text.printable(actor.path()) + ", as of entry "
                    + Text.number(actor.key().sequence()) + ", to " + Text.printable(file.toString())
                    + ". If a system runs, what it changes from now on is not in there");
            return contents.status(out);
        }
    }

    private void check(StoredActor actor, StateReading read) {
        if (actor.key().isDeleted() || read.isDeleted()) {
            throw nothing("its state was deleted");
        } else if (actor.key().missing() > 0) {
            throw nothing("entry " + Text.number(actor.key().missing())
                    + " is missing, so its state is incomplete. `show` prints the rest");
        } else if (!read.isWhole()) {
            throw nothing("entry " + Text.number(read.broken()) + " can't be read: " + read.reason());
        }
    }

    private UsageException nothing(String reason) {
        return new UsageException(Text.printable(path) + " was not exported: " + reason);
    }

    private String text(StoredActor actor, ActorState state) {
        try {
            return new ExportedState(actor.path(), state.snapshot()).text();
        } catch (CodecException e) {
            throw nothing(Text.printable(e.getMessage()));
        }
    }

    /** Restricts the file to its owner, because a state may hold sensitive data. */
    private void write(String text) throws IOException {
        try {
            if (Files.getFileAttributeView(file, PosixFileAttributeView.class) == null) {
                Files.createFile(file);
            } else {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
        } catch (FileAlreadyExistsException e) {
            throw nothing(Text.printable(file.toString()) + " already exists. Specify a new file");
        } catch (IOException e) {
            throw nothing(Text.printable(file.toString()) + " can't be created: " + Text.printable(e.toString()));
        }
        Files.writeString(file, text, StandardOpenOption.TRUNCATE_EXISTING);
    }
}
