package dev.casty.tests.codecs;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.depth.Slow;
import dev.casty.spi.ActorType;
import dev.casty.spi.StateType;
import dev.casty.tests.fixtures.Compiled;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks every message, reply and state field of the guide's samples against golden bytes from an earlier build.
 * {@code -Dcasty.rewrite=true} adds missing lines but never changes an existing line.
 */
@Slow
class GoldenSamplesTest {
    private static final Path FILE = Path.of("src/test/resources/golden/samples.txt");
    /** These samples have their own casty.schema. Most need Spring or Kafka, which are not on the class path. */
    private static final Set<String> SKIPPED =
            Set.of("auction", "billing", "kafka", "shop-service", "thumbnails", "tips");

    private static final String ADVICE =
            "what users have stored has this form: keep it. Only if the sample itself is another one now, take its"
                    + " lines out of samples.txt and run with -Dcasty.rewrite=true";

    @TempDir
    static Path folder;

    /** The serializable messages, replies and fields, by name. */
    private static final Map<String, Form> FORMS = new TreeMap<>();

    private record Form(Codec<Object> codec, Object value) {
        String written(Object any) {
            var out = Unpooled.buffer();
            codec.write(new Packer(out), any);
            return HexFormat.of().formatHex(ByteBufUtil.getBytes(out));
        }

        String rewritten(String hex) {
            return written(new Unpacker(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex))).unpack(codec));
        }
    }

    /** Encodes one field of an actor. */
    private record FieldCodec(StateType<Object> state, int field, Class<?> actor) implements Codec<Object> {
        @Override
        public void write(Packer out, Object value) {
            state.write(value, field, out);
        }

        @Override
        public Object read(Unpacker in) {
            var made = SampleValues.actor(actor);
            state.read(made, field, in);
            return made;
        }
    }

    @BeforeAll
    static void findForms() throws IOException {
        var sources = new HashMap<String, String>();
        try (var files = Files.walk(Path.of("../samples"))) {
            for (var each : files.filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
                    .filter(file -> !SKIPPED.contains(file.getName(2).toString()))
                    .toList()) {
                sources.put(each.toString(), Files.readString(each));
            }
        }
        Compiled.withCasty(folder, sources).requireSuccess();
        var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, GoldenSamplesTest.class.getClassLoader());
        try (var files = Files.walk(folder)) {
            for (var each : files.filter(file -> file.toString().endsWith("Dispatch.class"))
                    .toList()) {
                addForms(typeOf(loader, folder.relativize(each)));
            }
        }
    }

    /** Reads the type from the generated class, because the index lists only one version of each actor. */
    private static ActorType<?, ?> typeOf(ClassLoader loader, Path file) {
        var name = file.toString().replace(".class", "").replace(File.separatorChar, '.');
        try {
            var type = Class.forName(name, true, loader).getDeclaredField("TYPE");
            type.setAccessible(true);
            return (ActorType<?, ?>) type.get(null);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(name + " is not as it is generated", e);
        }
    }

    @SuppressWarnings("unchecked") // a type's state is that of its class
    private static void addForms(ActorType<?, ?> type) {
        var actor = type.actorClass();
        for (int number = 0; number < type.messages().size(); number++) {
            if (type.codecs().isEncodable(number)) {
                var message = type.messages().classOf(number);
                add(message.getName(), type.codecs().message(number), SampleValues.of(message));
                var reply = SampleValues.of(type.messages().replyOf(number));
                add(message.getName() + " is answered", type.codecs().reply(number), reply);
            }
        }
        var state = (StateType<Object>) type.state();
        for (int field = 0; state != null && field < state.size(); field++) {
            var name = actor.getName() + "." + state.key(field).name();
            add(name, new FieldCodec(state, field, actor), SampleValues.actor(actor));
        }
    }

    private static void add(String name, Codec<Object> codec, Object value) {
        if (value != null) {
            FORMS.put(name, new Form(codec, value));
        }
    }

    private static Map<String, String> golden() throws IOException {
        return Files.exists(FILE)
                ? Files.readAllLines(FILE).stream()
                        .map(line -> line.split("\t"))
                        .collect(toMap(parts -> parts[0], parts -> parts[1]))
                : Map.of();
    }

    @Test
    void goldenBytesRoundTripUnchanged() throws IOException {
        assertThat(FORMS).as(ADVICE).containsKeys(golden().keySet().toArray(String[]::new));
        assertThat(golden())
                .allSatisfy((name, hex) -> assertThat(FORMS.get(name).rewritten(hex))
                        .as("%s: %s", name, ADVICE)
                        .isEqualTo(hex));
    }

    @Test
    void everySerializableTypeOfTheSamplesHasGoldenBytes() throws IOException {
        var golden = golden();
        var missing = FORMS.entrySet().stream()
                .filter(each -> !golden.containsKey(each.getKey()))
                .map(each -> each.getKey() + "\t"
                        + each.getValue().written(each.getValue().value()))
                .toList();
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.write(FILE, missing, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } else {
            assertThat(missing).as("run with -Dcasty.rewrite=true to add these").isEmpty();
        }
    }
}
