package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.StateType;
import dev.casty.tests.fixtures.Compiled;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the compile-time schema check agrees with the codecs. Each type is written with values that fit no other
 * type, and read as every other type. The check must accept a change if and only if all values survive.
 */
@Slow
class SchemaGateTest {
    private static final StateType<Showcase> TYPE = ShowcaseDispatch.TYPE.state();
    private static final String PACKAGE = "dev.casty.tests.evolution.";
    private static final Pattern ERROR = Pattern.compile("\\[CASTY-\\d+] (\\w+) of From_(\\w+) changed from");
    /** Collection interfaces that may be stored as edits. {@link ValueEvolutionTest} covers that case. */
    private static final List<Class<?>> RECORDED = List.of(Map.class, List.class, Set.class, Deque.class);

    /** Groups of fields whose types differ only inside user-defined types. */
    private static final List<List<String>> OF_PROGRAM = List.of(
            List.of("point", "wide", "narrow", "other"),
            List.of("points", "widePoints", "narrowPoints"),
            List.of("byPoint", "byNarrow"),
            List.of("shape", "form"),
            List.of("colour", "light"));

    @TempDir
    Path temp;

    private final Map<String, String> facts = new LinkedHashMap<>();

    @Test
    void aTypeChangeIsAcceptedOnlyIfAllValuesSurvive() throws Exception {
        var all = IntStream.range(0, TYPE.size())
                .mapToObj(SchemaGateTest::name)
                .filter(each -> !each.equals("currency")) // a codec has to know itself what it can read
                .toList();
        // The work is quadratic, so a quick build tries only some types as the written one.
        int parts = Depth.stride() == 1 ? 1 : 4;
        var written = all.stream()
                .filter(each -> Math.floorMod(all.indexOf(each) + Seeds.first(), parts) == 0)
                .toList();
        var refused = refused(written, all);
        var wrong = new ArrayList<String>();
        for (var from : written) {
            for (var to : all) {
                if (OF_PROGRAM.stream().noneMatch(each -> each.contains(from) && each.contains(to))) {
                    wrong.addAll(difference(from, to, refused.contains(from + " " + to)));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void aChangeInsideAUserTypeIsAcceptedOnlyIfAllValuesSurvive() throws Exception {
        var wrong = new ArrayList<String>();
        for (var group : OF_PROGRAM) {
            for (var from : group) {
                for (var to : group) {
                    wrong.addAll(difference(
                            from, to, !refused(List.of(from), List.of(to)).isEmpty()));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static List<String> difference(String from, String to, boolean isRefused)
            throws ReflectiveOperationException {
        var loss = loss(TYPE.numberOf(from), TYPE.numberOf(to));
        if (loss.isEmpty() != isRefused || loss.isEmpty() && mayHaveEdits(from, to)) {
            return List.of();
        }
        return List.of(from + " as " + to + ": " + (isRefused ? "refused, though all comes back" : loss));
    }

    private static String name(int field) {
        return TYPE.key(field).name();
    }

    // ---- the compiler

    /**
     * Returns the pairs of written and read fields that the compiler rejects. It compiles one class per written field,
     * which declares every read field.
     */
    private Set<String> refused(List<String> written, List<String> read) throws IOException {
        var facts = facts();
        var schema = new StringBuilder(String.join("\n", facts.values())).append('\n');
        var sources = new LinkedHashMap<String, String>();
        for (var from : written) {
            sources.put("From_" + from + ".java", source("From_" + from, read));
            for (var to : read) {
                schema.append(PACKAGE + "From_" + from + " keeps " + to + ": "
                        + facts.get(PACKAGE + "Showcase keeps " + from).replaceAll(".*: ", "") + "\n");
            }
        }
        var output = process(sources, schema.toString());
        var refused = new TreeSet<String>();
        ERROR.matcher(output).results().forEach(each -> refused.add(each.group(2) + " " + each.group(1)));
        // CASTY-0225 and CASTY-0226 only ask to acknowledge a change whose bytes can be read.
        boolean isUnreadable = output.contains("[CASTY-0221]") || output.contains("[CASTY-0222]");
        return refused.isEmpty() && isUnreadable ? Set.of("inside") : refused;
    }

    /** Returns the compiler's output for these sources, given the schema file of their earlier versions. */
    private String process(Map<String, String> sources, String schema) throws IOException {
        var file = Files.writeString(temp.resolve("casty.schema"), schema);
        return Compiled.withCasty(
                        temp,
                        sources,
                        "-proc:only",
                        "-Xmaxerrs",
                        "100000",
                        "-Acasty.schema=" + file,
                        "-Acasty.schema.update=true")
                .output();
    }

    /** Returns the schema lines that the processor writes for {@link Showcase}, keyed by their prefix. */
    private Map<String, String> facts() throws IOException {
        if (facts.isEmpty()) {
            var source = Path.of("src/test/java/dev/casty/tests/evolution/Showcase.java");
            var output = process(Map.of("Showcase.java", Files.readString(source)), "");
            assertThat(output).doesNotContain("error");
            Files.readAllLines(temp.resolve("casty.schema")).stream()
                    .filter(each -> !each.startsWith("#"))
                    .forEach(each -> facts.put(each.replaceAll(": .*", ""), each));
        }
        return facts;
    }

    private static String source(String type, List<String> fields) {
        var declarations = new StringBuilder();
        for (var each : fields) {
            declarations.append(field(each).getGenericType().getTypeName().replace('$', '.') + " " + each + ";\n");
        }
        return """
            package dev.casty.tests.evolution;
            @dev.casty.annotation.Actor @dev.casty.annotation.Durable final class %s {
                record Look() {}
                @dev.casty.annotation.On void look(Look question) {}
                %s
            }
            """.formatted(type, declarations);
    }

    // ---- the codecs

    /** Describes the data that is lost in the conversion, or returns an empty string if there is none. */
    private static String loss(int from, int to) throws ReflectiveOperationException {
        try {
            Signatures.requireReadable(TYPE.signature(from), TYPE.signature(to));
        } catch (RuntimeException refused) {
            return refused.getMessage();
        }
        var values = new ArrayList<Object>(Samples.of(name(from)));
        if (!field(name(from)).getType().isPrimitive()) {
            values.add(null);
        }
        for (var each : values) {
            var written = new Showcase();
            field(name(from)).set(written, each);
            var bytes = Unpooled.buffer();
            TYPE.write(written, from, new Packer(bytes, Surroundings.NONE));
            var read = new Showcase();
            try {
                TYPE.read(read, to, new Unpacker(bytes, Surroundings.NONE));
            } catch (RuntimeException refused) {
                return each + ": " + refused.getMessage();
            }
        }
        return "";
    }

    private static Field field(String name) {
        try {
            return Showcase.class.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean mayHaveEdits(String from, String to) {
        var type = field(from).getType();
        return RECORDED.contains(type) && !field(to).getType().getSimpleName().endsWith(type.getSimpleName());
    }
}
