package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Receipt;
import dev.casty.tests.patience.PatientSystem;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the stored format against golden files from earlier builds, which have one line per entry with its kind and
 * bytes. The current build must recover the same state from each file, and write exactly the latest one.
 * {@code -Dcasty.rewrite=true} creates a missing file but never changes an existing one.
 */
class GoldenStateTest {
    private static final Path FOLDER = Path.of("src/test/resources/golden");
    /** The format without type signatures. */
    private static final String FIRST = "keepsake.txt";
    /** The format with type signatures. */
    private static final String SIGNED = "keepsake-signed.txt";
    /** The format whose signatures have marks. */
    private static final String LAST = "keepsake-marked.txt";

    private static final String KEY = "/keepsake";
    private static final int LAYERS = 3;
    private static final int ROUNDS = 4;

    private static ActorSystem open(MemoryJournal journal) {
        return PatientSystem.builder().journal(journal).build();
    }

    private static KeepsakeRef keepsake(ActorSystem system) {
        return system.actor("keepsake", KeepsakeRef.spec());
    }

    /** Returns the entries of a run that uses every feature. It asks sequentially, so that no changes are coalesced. */
    private static List<String> written() {
        var journal = new MemoryJournal();
        try (var system = open(journal)) {
            var keepsake = keepsake(system);
            keepsake.ask(new Keepsake.Fill());
            for (int round = 0; round < ROUNDS; round++) {
                keepsake.ask(new Keepsake.Edit(round));
            }
            for (int layers = 1; layers <= LAYERS; layers++) {
                keepsake.ask(new Keepsake.Wrap(layers));
            }
        }
        try (var open = journal.open()) {
            return open.read(KEY).entries().stream()
                    .map(each ->
                            each.kind() + "\t" + withoutStamp(HexFormat.of().formatHex(each.payload())))
                    .toList();
        }
    }

    /** Removes the time and the message, which must have the one form that earlier versions ignore. */
    private static String withoutStamp(String hex) {
        return hex.replaceFirst("81a640656469747382a140d9([0-7].){7,}a140a0$", "");
    }

    private static List<String> golden(String name) throws IOException {
        var file = FOLDER.resolve(name);
        if (Boolean.getBoolean("casty.rewrite") && !Files.exists(file)) {
            Files.write(file, written());
        }
        return Files.readAllLines(file);
    }

    /** Removes up to that many keys {@code @} from a line, as older versions do by skipping or replacing them. */
    private static String withoutSignatures(String line, int limit) {
        int start = line.indexOf('\t') + 1;
        var payload = HexFormat.of().parseHex(line.substring(start));
        var in = new Unpacker(Unpooled.wrappedBuffer(payload));
        var out = Unpooled.buffer();
        int count = in.unpackMapHeader();
        int kept = 0;
        for (int left = count; left > 0; left--) {
            int begin = in.offset();
            boolean isSignature = in.unpackKey().equals("@");
            in.skip();
            if (!isSignature || count - left - kept == limit) {
                out.writeBytes(payload, begin, in.offset() - begin);
                kept++;
            }
        }
        var header = Unpooled.buffer();
        new Packer(header).packMapHeader(kept);
        return line.substring(0, start) + ByteBufUtil.hexDump(header) + ByteBufUtil.hexDump(out);
    }

    private static MemoryJournal with(List<String> lines) {
        var journal = new MemoryJournal();
        try (var open = journal.open()) {
            for (int i = 0; i < lines.size(); i++) {
                var parts = lines.get(i).split("\t", -1);
                var payload = HexFormat.of().parseHex(parts[1]);
                open.append(KEY, i + 1L, Entry.Kind.valueOf(parts[0]), payload, new ThrowingReceipt());
            }
        }
        return journal;
    }

    private static final class ThrowingReceipt implements Receipt {
        @Override
        public void safe() {
            // Nothing to do.
        }

        @Override
        public void failed(JournalException cause) {
            throw cause;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SIGNED, LAST})
    void theStateOfAnEarlierBuildIsRecoveredWithAllItsBehaviors(String file) throws IOException {
        try (var system = open(with(golden(file)))) {
            var keepsake = keepsake(system);
            var shown = new ArrayList<String>();
            for (int layers = 0; layers < LAYERS; layers++) {
                shown.add(keepsake.ask(new Keepsake.Show()));
                keepsake.ask(new Keepsake.Unwrap());
            }
            assertThat(shown).containsExactly("in paper 3", "in paper 2", "in paper 1");
            assertThat(keepsake.ask(new Keepsake.Show()))
                    .isEqualTo("300 gr\u00fc\u00df dich 12.50 1970-01-01T00:00:00Z PT1H Optional[fragile]"
                            + " Box[width=3, height=-4] [WILD];"
                            + " {cup=Item[name=cup, grams=250], pot 2=Item[name=pot, grams=3600],"
                            + " pot 3=Item[name=pot, grams=7200]};"
                            + " [0, 1, 2, 3] [0, 1, 2, 3] [round 3, round 2, round 1, round 0]; [1/-70000]");
        }
    }

    @Test
    void theStoredFormatIsUnchanged() throws IOException {
        assertThat(written())
                .as("state is written in another form than before; a version that is rolled back may not read it")
                .isEqualTo(golden(LAST));
    }

    @Test
    void theFormatIsUnchangedApartFromSignatures() throws IOException {
        assertThat(golden(LAST).stream().map(each -> withoutSignatures(each, 1)))
                .isEqualTo(golden(SIGNED));
        assertThat(golden(LAST).stream().map(each -> withoutSignatures(each, 2)))
                .isEqualTo(golden(FIRST));
    }
}
