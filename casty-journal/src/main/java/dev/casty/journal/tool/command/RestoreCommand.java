package dev.casty.journal.tool.command;

import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.runtime.storage.backup.StoredBackup;
import dev.casty.runtime.storage.file.offline.StagedJournal;
import dev.casty.runtime.storage.journal.StateForm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Restores a backup into empty directories, one for each of its journals. It overwrites nothing. */
public record RestoreCommand(Path source, List<Path> targets, List<StateForm> forms) implements Command {

    @Override
    public int run(PrintStream out) throws IOException {
        if (!StoredBackup.isBackup(source)) {
            throw new UsageException(Text.printable(source) + " is not a backup. Specify the directory that the backup"
                    + " has created, which contains a file named manifest");
        }
        var backup = new VerifyBackupCommand(source).verify(out);
        if (backup == null) {
            out.println("Nothing was restored.");
            return ExitStatus.DAMAGED;
        }
        var manifest = backup.manifest();
        var nodes = manifest.journals().stream()
                .map(each -> Text.printable(each.node()))
                .toList();
        checkTargets(nodes);
        restore(backup).forEach(each -> out.println(Text.printable(each)));
        for (int index = 0; index < nodes.size(); index++) {
            out.println(Text.printable(targets.get(index)) + " takes the place of " + nodes.get(index));
        }
        VerifyBackupCommand.printMissing(manifest, out);
        if (manifest.isCluster()) {
            out.println("Stop all nodes of the old cluster. Then start a node on each directory, beginning with "
                    + Text.printable(targets.getFirst()) + ".");
        }
        return ExitStatus.OK;
    }

    private void checkTargets(List<String> nodes) throws IOException {
        if (targets.size() != nodes.size()) {
            throw new UsageException("restore needs one empty DIR for each journal in the backup, but got "
                    + targets.size() + " for these " + nodes.size() + ": " + String.join(", ", nodes));
        }
        var seen = new HashSet<Path>();
        for (var each : targets) {
            if (!seen.add(each.toAbsolutePath().normalize())) {
                throw new UsageException("each DIR must be different, but " + Text.printable(each) + " is repeated");
            } else if (Files.isRegularFile(each)
                    || !StagedJournal.firstExistingFile(each).isEmpty()) {
                throw new UsageException("nothing was restored, because " + Text.printable(each)
                        + " is not an empty directory. Move the old journal away, or choose a new directory");
            }
        }
    }

    private List<String> restore(StoredBackup backup) throws IOException {
        var staged = new ArrayList<StagedJournal>();
        try {
            for (var each : targets) {
                staged.add(StagedJournal.create(each));
            }
            var journals = staged.stream().map(StagedJournal::journal).toList();
            var report = backup.restore(journals, forms, new SecureRandom(), Instant.now());
            // The founder goes last, so that the journals of an interrupted restore can't form a cluster.
            for (var each : staged.reversed()) {
                each.commit();
            }
            return report;
        } catch (IOException e) {
            throw new UsageException("the restored journals can't be written: " + Text.printable(e));
        } finally {
            for (var each : staged) {
                each.close();
            }
        }
    }
}
