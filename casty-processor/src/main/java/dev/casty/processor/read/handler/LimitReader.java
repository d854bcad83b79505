package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.LimitModel;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.type.TypeReader;
import java.util.Optional;
import javax.lang.model.element.Element;
import org.jspecify.annotations.Nullable;

/** Reads the {@code @Limit} annotation of a handler. */
public final class LimitReader {
    public static final ClassName LIMIT = KnownTypes.annotation("Limit");

    private LimitReader() {}

    /** Reads the handler's own annotation, or else that of the nearest method it overrides. */
    static @Nullable LimitModel read(Members.Member handler, TypeReader types) {
        return handler.declarations().stream()
                .flatMap(each -> read(each, types.origin(each)).stream())
                .findFirst()
                .orElse(null);
    }

    public static Optional<LimitModel> read(Element method, Origin origin) {
        return Annotations.find(method, LIMIT)
                .map(each -> new LimitModel(
                        Annotations.text(each, "name").orElse(""),
                        Annotations.number(each, "concurrent").orElse(0),
                        Annotations.number(each, "starts").orElse(0),
                        DurationParser.parse(Annotations.text(each, "per").orElse("1s")),
                        origin));
    }
}
