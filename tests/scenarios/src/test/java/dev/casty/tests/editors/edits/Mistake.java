package dev.casty.tests.editors.edits;

import java.util.Optional;

/** A change that a build should reject, unless the class happens to be unused. */
record Mistake(String description, Runnable correction) {

    static Optional<Mistake> makeAny(Application app) {
        return switch (app.random.nextInt(6)) {
            case 0 -> handlers(app, 0);
            case 1 -> handlers(app, 2);
            case 2 -> component(app, "Object opaque");
            case 3 -> component(app, "Strin halfTyped");
            case 4 -> copiedPrefix(app);
            default -> keyPrefix(app);
        };
    }

    private static Optional<Mistake> handlers(Application app, int count) {
        return app.any(MessageClass.class).map(message -> {
            message.handlerCount = count;
            return new Mistake("give " + message + " " + count + " handlers", () -> message.handlerCount = 1);
        });
    }

    private static Optional<Mistake> component(Application app, String component) {
        return app.any(ValueClass.class, each -> !each.isEnum).map(value -> {
            value.mistake = component;
            return new Mistake("add " + component + " to " + value, () -> value.mistake = "");
        });
    }

    /** The correction changes either of the two actors. */
    private static Optional<Mistake> copiedPrefix(Application app) {
        return app.any(ActorClass.class)
                .flatMap(original -> app.any(ActorClass.class, each -> each != original)
                        .map(copy -> {
                            var unused = copy.keyPrefix;
                            copy.keyPrefix = original.keyPrefix;
                            var corrected = app.random.nextBoolean() ? copy : original;
                            return new Mistake(
                                    "copy the key prefix of " + original + " to " + copy,
                                    () -> corrected.keyPrefix = unused);
                        }));
    }

    private static Optional<Mistake> keyPrefix(Application app) {
        return app.any(ActorClass.class).map(actor -> {
            var valid = actor.keyPrefix;
            actor.keyPrefix = "";
            return new Mistake("empty the key prefix of " + actor, () -> actor.keyPrefix = valid);
        });
    }
}
