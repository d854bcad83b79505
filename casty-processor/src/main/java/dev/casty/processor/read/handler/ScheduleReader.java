package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.hosting.ScheduleModel;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/** Reads the {@code @Schedule} annotation of a handler. */
public final class ScheduleReader {
    public static final ClassName SCHEDULE = ClassName.get("dev.casty.schedule", "Schedule");

    private ScheduleReader() {}

    /** Reads the handler's own annotation, or else that of the nearest method it overrides. */
    static @Nullable ScheduleModel read(Members.Member handler, TypeReader types) {
        var annotation = handler.find(SCHEDULE).orElse(null);
        if (annotation == null) {
            return null;
        }
        var name = Annotations.text(annotation, "name");
        var cron = Annotations.text(annotation, "cron");
        var zone = Annotations.text(annotation, "zone");
        if (name.isEmpty() || cron.isEmpty() || zone.isEmpty()) {
            types.markUnresolved(); // the compiler reports the missing value
            return null;
        }
        return new ScheduleModel(
                name.get(),
                cron.get(),
                zone.get(),
                Annotations.isSet(annotation, "catchUp"),
                types.origin(handler.method()));
    }

    /** Returns the names of an actor's schedules, without reading the rest of the class. */
    public static List<String> namesIn(Elements elements, TypeElement actor) {
        return Members.of(elements, actor, TypeHierarchy.of(actor)).stream()
                .flatMap(each -> each.find(SCHEDULE).stream())
                .flatMap(each -> Annotations.text(each, "name").stream())
                .toList();
    }
}
