package dev.casty.tests.guarantees.release;

/**
 * How the actors of a release declare their messages.
 *
 * <p>The worker's behavior leaves messages unhandled, which an actor with operations can't do. The two styles that are
 * compared therefore add the same fallback to it.
 */
public enum Style {
    /** Message records, as in the sources. */
    ORIGINAL,
    /** Message records, with the fallback. */
    RECORDS,
    /** Operations that are called by method, with the fallback. */
    METHODS;

    void apply(Sources sources) {
        switch (this) {
            case ORIGINAL -> {}
            case RECORDS -> {
                for (var each : ActorSource.read(sources, "Worker").messages()) {
                    sources.replace("Worker", "record " + each.name() + "\\([^)]*\\)", "$0 implements Message");
                }
                sources.replace("Worker", "@OnStart", "sealed interface Message {} $0");
                addFallback(sources, "@On void other(Message message, ");
            }
            case METHODS -> {
                var worker = ActorSource.read(sources, "Worker").className();
                new Conversion(sources).apply();
                addFallback(sources, "@On(" + worker + "Op.class) void other(");
            }
        }
    }

    private static void addFallback(Sources sources, String start) {
        var context = sources.find("Worker", "\\w+Context ctx").getFirst().group();
        sources.replace(
                "Worker",
                "implements Behavior \\{",
                "$0 " + start + context + ") { ctx.refuse(new dev.casty.UnhandledMessageException(\"deaf\")); }");
    }
}
