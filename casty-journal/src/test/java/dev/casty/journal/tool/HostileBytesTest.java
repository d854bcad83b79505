package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.casty.codec.CodecException;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.durable.tracked.TrackedCollection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that arbitrary bytes produce text of bounded length. A failure reports its seed. */
class HostileBytesTest {
    private static final int INPUTS = Depth.scaled(15_000);
    private static final int FLIPS = Depth.scaled(150);

    /** The bound for one entry: 1,000 values, each on its own indented line and up to 200 characters long. */
    private static final int MAX_CHARS = 400_000;

    /** MessagePack headers of long, nested and invalid values. */
    private static final byte[] HEADERS = HexFormat.of().parseHex("8f919fbfc0c1c4c6c7c9cacbcfd3d4d8dbdcdddedfff");

    @TempDir
    Path directory;

    private static byte[] mutated(byte[] original, Random random) {
        byte[] bytes = original.clone();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(3)) {
                case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> bytes[at] = HEADERS[random.nextInt(HEADERS.length)];
                default -> bytes[at] = (byte) random.nextInt();
            }
        }
        return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
    }

    /** Returns the printed state, or null if it is rejected with a {@code CodecException}. */
    private static String printed(byte[] entry, PrintLimits limits) {
        var out = new ByteArrayOutputStream();
        var state = new ActorState();
        try {
            state.add(entry);
            state.print(new PrintStream(out, true, StandardCharsets.UTF_8), limits);
            return out.toString(StandardCharsets.UTF_8)
                    + MessagePackFormatter.format(entry, limits).text(0);
        } catch (CodecException _) {
            return null;
        }
    }

    private List<byte[]> entries() throws IOException {
        Shop.fill(directory);
        var entries = new ArrayList<byte[]>();
        entries.add(edited());
        try (var journal = Shop.journal(directory).open()) {
            for (var key : journal.keys()) {
                journal.read(key).entries().forEach(each -> entries.add(each.payload()));
            }
        }
        return entries;
    }

    /** Returns an entry with a map and the edits recorded since. */
    private static byte[] edited() {
        var items = TrackedCollection.ofMap(new HashMap<>(Map.of("teapot", 1)), Codecs.STRING, Codecs.INTEGER);
        return Shop.packed(out -> {
            out.packMapHeader(2);
            out.packString("items");
            Codecs.map(Codecs.STRING, Codecs.INTEGER).write(out, items);
            items.put("cup", 2);
            items.remove("teapot");
            out.packString("@edits");
            out.packMapHeader(1);
            out.packString("items");
            ((TrackedCollection) items).writeEdits(out);
        });
    }

    @Test
    void mutatedEntriesArePrintedOrRejectedCleanly() throws IOException {
        long firstSeed = Seeds.first();
        var entries = entries();
        int shown = 0;
        for (int i = 0; i < INPUTS; i++) {
            var random = new Random(firstSeed + i);
            var bytes = mutated(entries.get(random.nextInt(entries.size())), random);
            try {
                var printed = printed(bytes, PrintLimits.SHORT);
                shown += printed == null ? 0 : 1;
                assertThat(printed == null ? 0 : printed.length()).isLessThan(MAX_CHARS);
            } catch (RuntimeException | Error e) {
                fail("-Dcasty.seed=" + (firstSeed + i) + ": " + HexFormat.of().formatHex(bytes), e);
            }
        }
        assertThat(shown).isBetween(INPUTS / 100, INPUTS - INPUTS / 100);
    }

    @Test
    void wideAndDeepValuesAreTruncated() {
        var wide = Shop.packed(out -> {
            out.packMapHeader(1);
            out.packString("wide");
            nest(out, 4, 25);
        });
        assertThat(printed(wide, PrintLimits.SHORT)).hasSizeLessThan(MAX_CHARS).contains("... 5 more", "... 24 more");
        assertThat(printed(wide, PrintLimits.FULL)).doesNotContain("...");
    }

    private static void nest(Packer out, int depth, int count) {
        if (depth == 0) {
            out.packInt(count);
            return;
        }
        out.packArrayHeader(count);
        for (int i = 0; i < count; i++) {
            nest(out, depth - 1, count);
        }
    }

    @Test
    void nestingBeyondTheDepthLimitIsRejected() {
        var deep = HexFormat.of().parseHex("81a161" + "91".repeat(100) + "00");
        assertThat(printed(deep, PrintLimits.FULL)).isNull();
    }

    /** Every command must agree with recovery on whether corrupted files are damaged. */
    @Test
    void corruptedFilesArePrintedOrRejectedCleanly() throws IOException {
        Shop.fill(directory);
        try (var journal = Shop.journal(directory).open()) {
            for (int i = 2; i < 12; i++) {
                Shop.append(journal, "/till", i, i == 6 ? Kind.SNAPSHOT : Kind.CHANGE, new byte[300]);
            }
        }
        long seed = Seeds.first();
        var random = new Random(seed);
        var files = List.of("0000000000000000001.segment", "0000000000000000002.segment", "safe.mark");
        for (int i = 0; i < FLIPS; i++) {
            var file = directory.resolve(files.get(random.nextInt(files.size())));
            byte[] whole = Files.readAllBytes(file);
            Files.write(file, mutated(whole, random));
            assertCommandsAgree("-Dcasty.seed=" + seed + ", change " + i + " in " + file.getFileName());
            Files.write(file, whole);
        }
    }

    private void assertCommandsAgree(String what) throws IOException {
        int verify = Run.of(directory, "verify", directory.toString()).status();
        assertThat(verify).as(what).isIn(ExitStatus.OK, ExitStatus.DAMAGED);
        for (var args : List.of(
                List.of("list", directory.toString()),
                List.of("explain", directory.toString()),
                List.of("show", directory.toString(), "/till", "--entries"))) {
            var run = Run.of(directory, args.toArray(String[]::new));
            assertThat(run.status()).as("%s %s", args, what).isIn(verify, args.size() > 2 ? ExitStatus.FAILED : verify);
            assertThat(run.out().length()).as("%s %s", args, what).isLessThan(MAX_CHARS);
        }
        var copy = Files.createTempDirectory(directory, "copy");
        try (var files = Files.list(directory)) {
            for (var each : files.filter(Files::isRegularFile).toList()) {
                Files.copy(each, copy.resolve(each.getFileName()));
            }
        }
        assertThat(opens(copy)).as(what).isEqualTo(verify == ExitStatus.OK);
    }

    private static boolean opens(Path copy) {
        try {
            Shop.journal(copy).open().close();
            return true;
        } catch (JournalException _) {
            return false;
        }
    }
}
