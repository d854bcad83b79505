package dev.casty.tests.offline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.offline.ClusterStateForm;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.WakeTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A file journal that no system has open, on which the tool's commands run. */
record StoppedJournal(Path directory, Framing framing, Set<String> paths) {
    static StoppedJournal write(Path parent, Framing framing, Map<String, List<Entry>> states) throws IOException {
        var journal = new StoppedJournal(Files.createTempDirectory(parent, "journal"), framing, states.keySet());
        try (var open = journal.open()) {
            states.keySet().forEach(each -> replace(open, framing.key(each), framing.wrap(each, states)));
        }
        return journal;
    }

    static void replace(OpenJournal journal, String key, List<Entry> entries) {
        long before = journal.read(key).sequence();
        for (int i = 0; i < entries.size(); i++) {
            journal.append(
                    key,
                    before + i + 1,
                    i == 0 ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE,
                    entries.get(i).payload(),
                    new Receipt() {
                        @Override
                        public void safe() {}

                        @Override
                        public void failed(JournalException cause) {
                            throw cause;
                        }
                    });
        }
    }

    private OpenJournal open() {
        return FileJournal.at(directory).segmentBytes(1 << 16).open();
    }

    /** Returns the actors' own entries by local path, after checking that the journal sees their wake times. */
    Map<String, List<Entry>> read() {
        var states = new TreeMap<String, List<Entry>>();
        try (var open = open()) {
            for (var path : paths) {
                var journaled = open.read(framing.key(path)).entries();
                var own = framing.unwrap(path, journaled);
                if (!own.isEmpty()) {
                    assertThat(WakeTime.of(journaled.getLast().payload()))
                            .as("the wake time of %s", framing.key(path))
                            .isEqualTo(WakeTime.of(own.getLast().payload()));
                    states.put(path, own);
                }
            }
        }
        return states;
    }

    /** Runs a command that must succeed. The tool is loaded by name, because only builds with slow tests have it. */
    void run(String command, String... arguments) throws ReflectiveOperationException {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var main = Class.forName("dev.casty.journal.tool.Main");
        var constructor = main.getDeclaredConstructor(PrintStream.class, PrintStream.class, List.class);
        var run = main.getDeclaredMethod("run", List.class);
        constructor.setAccessible(true);
        run.setAccessible(true);
        var line = new ArrayList<>(List.of(command, directory.toString()));
        line.addAll(List.of(arguments));
        if (Set.of("resend", "drop", "delete").contains(command)
                && new ClusterStateForm().isReplicated(framing.key("/"))) {
            line.add("--all-nodes");
        }
        var status = run.invoke(constructor.newInstance(out, out, List.of(new ClusterStateForm())), line);
        assertThat(status)
                .as("%s: %s", line, printed.toString(StandardCharsets.UTF_8))
                .isEqualTo(0);
    }
}
