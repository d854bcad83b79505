package dev.casty.processor.generate;

import dev.casty.processor.generate.output.GeneratedFile.Resource;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.EventModel;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the resources through which the runtime finds an actor class by its stable name. Each actor has its own
 * files, so the index is complete after incremental builds and when modules are merged into one jar.
 */
final class ActorIndexWriter {
    private ActorIndexWriter() {}

    // META-INF/casty/actors/demo.Cart
    //
    // demo.CartDispatch 1
    /** An older version of a class gets no files, because the current version has the same stable name. */
    static List<Resource> write(ActorModel actor) {
        if (actor.mayShareNames()) {
            return List.of();
        }
        var table = actor.dispatchClass().reflectionName();
        var files = new ArrayList<Resource>();
        files.add(listing(actor, "actors", table));
        files.add(reflection(actor, table));
        if (InjectionWriter.hasRequiredDependency(actor)
                || !actor.views().isEmpty()
                || (actor.emits() instanceof EventModel.Emits emits && emits.isLogged())) {
            files.add(listing(actor, "requiring", table));
        }
        if (!actor.schedules().isEmpty()) {
            files.add(listing(actor, "scheduled", table));
        }
        if (actor.hosting().pool() != null) {
            files.add(listing(actor, "pools", table));
        }
        return List.copyOf(files);
    }

    private static Resource listing(ActorModel actor, String folder, String table) {
        var text = table + " " + RuntimeTypes.CODE_VERSION + "\n";
        return new Resource(actor.declaration(), "casty/" + folder + "/" + fileName(actor.stableName()), text);
    }

    // META-INF/native-image/dev.casty/demo.CartDispatch/reflect-config.json
    //
    // [{"name": "demo.CartDispatch", "fields": [{"name": "TYPE"}]}]
    /** The runtime reads the field {@code TYPE} reflectively, which a native image allows only if it is registered. */
    private static Resource reflection(ActorModel actor, String table) {
        return new Resource(
                actor.declaration(),
                "native-image/dev.casty/" + fileName(table) + "/reflect-config.json",
                "[{\"name\": \"" + table + "\", \"fields\": [{\"name\": \"TYPE\"}]}]\n");
    }

    /** Must agree with the runtime's lookup of these resources. */
    private static String fileName(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("%24", "$")
                .replace("*", "%2A");
    }
}
