package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Codecs;
import dev.casty.runtime.durable.tracked.EditRecorder;
import dev.casty.runtime.durable.tracked.watched.MutationWatch;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

/** A cache that stores JSON with class names can read back the collections that a durable actor returns. */
class DefaultTypingTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .activateDefaultTyping(
                    BasicPolymorphicTypeValidator.builder()
                            .allowIfSubType(Object.class)
                            .build(),
                    DefaultTyping.NON_FINAL)
            .build();

    private static final List<String> ELEMENTS = List.of("b", "c", "a");
    private static final Map<String, String> ENTRIES = Map.of("b", "1", "c", "2", "a", "3");

    record Order(List<String> articles) {}

    /** Returns the wrappers of fields, and the collections in recovered records. */
    static Stream<Object> collections() {
        var recorder = new EditRecorder();
        var watch = new MutationWatch();
        var sorted = (SortedSet<String>) recorder.set(new TreeSet<>(ELEMENTS), Codecs.STRING);
        return Stream.of(
                recorder.list(new ArrayList<>(ELEMENTS), Codecs.STRING),
                recorder.deque(new ArrayDeque<>(ELEMENTS), Codecs.STRING),
                recorder.<String, Collection<String>>collection(new LinkedList<>(ELEMENTS), Codecs.STRING),
                recorder.set(new HashSet<>(ELEMENTS), Codecs.STRING),
                recorder.set(new LinkedHashSet<>(ELEMENTS), Codecs.STRING),
                sorted,
                sorted.headSet("c"),
                recorder.map(new HashMap<>(ENTRIES), Codecs.STRING, Codecs.STRING),
                recorder.map(new LinkedHashMap<>(ENTRIES), Codecs.STRING, Codecs.STRING),
                recorder.map(new TreeMap<>(ENTRIES), Codecs.STRING, Codecs.STRING),
                watch.adopt(new ArrayList<>(ELEMENTS)),
                watch.adopt(new LinkedHashSet<>(ELEMENTS)),
                watch.adopt(new LinkedHashMap<>(ENTRIES)));
    }

    @ParameterizedTest
    @MethodSource("collections")
    void aCollectionIsReadBack(Object collection) {
        var copy = JSON.readValue(JSON.writeValueAsString(collection), Object.class);

        assertThat(copy).hasSameClassAs(collection).hasToString(collection.toString());
    }

    @Test
    void aRecoveredRecordThatWasCachedWithTheNameOfItsListClassIsReadBack() {
        var cached = """
            {"articles":["dev.casty.runtime.durable.tracked.watched.WatchedList",["teapot"]]}\
            """;

        assertThat(JSON.readValue(cached, Order.class)).isEqualTo(new Order(List.of("teapot")));
    }

    @ParameterizedTest
    @MethodSource("collections")
    void aLibraryOnTheModulePathMayCreateTheCollection(Object collection) throws URISyntaxException {
        var type = collection.getClass();
        var runtime =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        var module = ModuleFinder.of(runtime).find("dev.casty").orElseThrow().descriptor();

        assertThat(module.opens())
                .anyMatch(each -> !each.isQualified() && each.source().equals(type.getPackageName()));
    }
}
