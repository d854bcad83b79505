package dev.casty.processor;

import dev.casty.spi.ActorType;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes the names and type signatures that a generated actor type stores or sends. A round trip cannot detect a
 * change to them, because the writer and the reader change together.
 */
final class WireFormats {
    private WireFormats() {}

    static String describe(ActorType<?, ?> type) {
        var lines = new ArrayList<String>();
        lines.add("actor " + type.stableName());
        for (var constructor : type.constructors()) {
            lines.add("constructor (%s) %s".formatted(constructor, type.argumentSignature(constructor)));
        }
        var codecs = type.codecs();
        for (int i = 0; i < type.messages().size(); i++) {
            lines.add("message %s %s -> %s %s%s"
                    .formatted(
                            codecs.stableName(i),
                            codecs.signature(i),
                            type.messages().replyOf(i).getSimpleName(),
                            codecs.replySignature(i),
                            codecs.isEncodable(i) ? "" : " (local only)"));
        }
        codecs.exceptions().forEach(exception -> lines.add("exception " + exception.stableName()));
        var state = type.state();
        if (state != null) {
            lines.addAll(describe(state));
        }
        return String.join("\n  ", lines) + "\n";
    }

    private static List<String> describe(StateType<?> state) {
        var lines = new ArrayList<String>();
        lines.add("state %s, behaviors %s".formatted(state.name(), state.behaviorSignature()));
        for (int i = 0; i < state.size(); i++) {
            lines.add("field %s %s %s".formatted(state.key(i).name(), state.signature(i), state.detection(i)));
        }
        return lines;
    }
}
