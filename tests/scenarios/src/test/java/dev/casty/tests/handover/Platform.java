package dev.casty.tests.handover;

import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Hosts the bank's database and processes, and collects their logs in a folder. */
final class Platform implements AutoCloseable {
    private final TestSchema schema = TestSchema.create();
    private final List<Instance> instances = new ArrayList<>();
    private final Path folder;
    private final Build current;
    private Build released;

    Platform(Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        current = Build.current(folder);
        Files.createFile(folder.resolve(Mails.FILE));
    }

    /** Starts an instance of the release or of this version, and waits until it is ready. */
    Instance start(boolean isRelease) throws IOException, InterruptedException {
        if (isRelease && released == null) {
            released = Build.released(folder);
        }
        var instance = new Instance("instance-" + instances.size(), isRelease ? released : current, schema, folder);
        instances.add(instance);
        instance.awaitReady();
        log(instance + " is ready");
        return instance;
    }

    /** Returns the number of each account's committed entries, without involving an instance. */
    Map<String, Integer> storedEntries() {
        return schema.strings("SELECT owner || ' ' || entries FROM casty_view_handover_account").stream()
                .map(row -> row.split(" ", -1))
                .collect(Collectors.toMap(row -> row[0], row -> Integer.parseInt(row[1])));
    }

    Mails mails() throws IOException {
        return new Mails(Files.readAllLines(folder.resolve(Mails.FILE)));
    }

    void log(String event) throws IOException {
        Files.writeString(
                folder.resolve("timeline.log"),
                LocalTime.now() + " " + event + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        instances.forEach(Instance::kill);
    }
}
