package dev.casty.journal.tool.command;

import dev.casty.journal.JournalException;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.runtime.storage.backup.BackupManifest;
import dev.casty.runtime.storage.backup.StoredBackup;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Checks a backup's files against its manifest, and lists its journals in the order in which they are restored. */
public record VerifyBackupCommand(Path directory) implements Command {

    @Override
    public int run(PrintStream out) throws IOException {
        var backup = verify(out);
        if (backup == null) {
            return ExitStatus.DAMAGED;
        }
        var manifest = backup.manifest();
        out.println("backup " + Text.printable(manifest.id()) + ", " + Text.bytes(manifest.bytes()));
        manifest.journals()
                .forEach(each -> out.println("  journal-" + each.number() + " of " + Text.printable(each.node())));
        printMissing(manifest, out);
        out.println("whole");
        return ExitStatus.OK;
    }

    /** Returns the backup, or prints what is wrong with it and returns null. */
    @Nullable
    StoredBackup verify(PrintStream out) throws IOException {
        try {
            return StoredBackup.verify(directory);
        } catch (JournalException e) {
            out.println("DAMAGED: " + Text.printable(e.getMessage()));
            return null;
        }
    }

    static void printMissing(BackupManifest manifest, PrintStream out) {
        manifest.missingNodes()
                .forEach(each -> out.println("The backup lacks " + Text.printable(each)
                        + ", so that node's unreplicated and ONE actors may be missing."));
    }
}
