package dev.casty.tests.editors.edits;

import dev.casty.tests.editors.edits.ValueClass.Component;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The correct changes to an application. Each returns its description, or nothing if it has no class to apply to. */
record Changes(Application app) {

    /** Creates a small application that has every kind of class. */
    void begin() {
        List<Supplier<Optional<String>>> additions =
                List.of(this::addException, this::addRule, this::addValue, this::addActor);
        additions.forEach(each -> List.of(1, 2, 3).forEach(_ -> each.get()));
        changeRule();
        addUnion();
        addSaga();
        app.isBuilt = true;
    }

    String applyAny() {
        List<Supplier<Optional<String>>> all = List.of(
                this::addValue,
                this::addActor,
                this::addMessage,
                this::addMessage,
                this::addUnion,
                this::addSaga,
                this::addRule,
                this::addException,
                this::changeValue,
                this::changeValue,
                this::changeValue,
                this::changeMessage,
                this::changeMessage,
                this::changeArguments,
                this::changeArguments,
                this::changeStyle,
                this::changeActor,
                this::changeActor,
                this::changeSaga,
                this::changeSaga,
                this::changeRule,
                this::changeRule,
                this::rename,
                this::rename,
                this::move,
                this::move,
                this::delete,
                this::delete,
                this::delete);
        while (true) {
            var description = all.get(app.random.nextInt(all.size())).get();
            if (description.isPresent()) {
                return description.get();
            }
        }
    }

    // ---- new classes

    private Optional<String> addValue() {
        var value = new ValueClass(app.newName("Value"), app.anyPlace(), app.random.nextInt(3) == 0);
        addComponent(value);
        return added(value);
    }

    private Optional<String> addActor() {
        var actor = new ActorClass(app.newName("Actor"), app.anyPlace(), app.random.nextBoolean(), app.newName("key"));
        actor.isDurable = app.random.nextInt(4) > 0;
        actor.usesMethods = app.random.nextInt(3) > 0;
        actor.hasFallbacks = app.random.nextBoolean();
        actor.called = app.random.nextInt(3) == 0 ? app.anyMessageFor(actor).orElse(null) : null;
        app.anyFor(actor, ValueClass.class).ifPresent(actor.fields::add);
        actor.rule = app.anyFor(actor, RuleClass.class).orElse(null);
        addMessage(actor);
        if (app.random.nextInt(3) == 0) {
            actor.behaviors.add(app.newName("Phase"));
        }
        return added(actor);
    }

    private Optional<String> addMessage() {
        return app.any(ActorClass.class).flatMap(this::addMessage);
    }

    private Optional<String> addMessage(ActorClass actor) {
        var message = new MessageClass(app.newName("Message"), app.newName("handle"), actor, app.random.nextBoolean());
        message.prefersMethod = app.random.nextInt(4) > 0;
        addComponent(message);
        actor.messages.add(message);
        return added(message);
    }

    private Optional<String> addUnion() {
        return app.any(ActorClass.class)
                .flatMap(first -> app.anyFor(first, ActorClass.class)
                        .flatMap(second -> added(new UnionClass(app.newName("Union"), first.place, first, second))));
    }

    private Optional<String> addSaga() {
        var saga = new SagaClass(app.newName("Flow"), app.anyPlace(), app.newName("key"));
        saga.steps.add(app.newName("step"));
        saga.argument = app.anyFor(saga, ValueClass.class).orElse(null);
        saga.rule = app.anyFor(saga, RuleClass.class).orElse(null);
        saga.asked = app.anyMessageFor(saga).orElse(null);
        return added(saga);
    }

    private Optional<String> addRule() {
        var rule = new RuleClass(app.newName("Rule"), app.anyPlace());
        rewire(rule);
        return added(rule);
    }

    private Optional<String> addException() {
        var exception = new ExceptionClass(app.newName("Failure"), app.anyPlace());
        return app.isUntracked(exception) ? Optional.empty() : added(exception);
    }

    private Optional<String> added(Declared type) {
        return Optional.of("add " + app.add(type));
    }

    // ---- members

    private Optional<String> changeValue() {
        return change(ValueClass.class, value -> {
            switch (app.random.nextInt(4)) {
                case 0 -> value.methods.add(app.newName("method"));
                case 1 -> removeAny(value.components);
                default -> addComponent(value);
            }
        });
    }

    private void addComponent(ValueClass value) {
        Optional<? extends Declared> type = switch (app.random.nextInt(5)) {
            case 0 -> Optional.empty();
            case 1 -> app.anyFor(value, ActorClass.class);
            case 2 -> app.anyMessageFor(value);
            default -> app.anyFor(value, ValueClass.class);
        };
        // At the front, because Eclipse sorts some members by name.
        value.components.addFirst(
                new Component(app.newName("part"), type.orElse(null), app.random.nextInt(4) == 0, ""));
    }

    private Optional<String> changeMessage() {
        return change(MessageClass.class, message -> {
            switch (app.random.nextInt(3)) {
                case 0 -> message.handler = app.newName("handle");
                case 1 -> message.reply = message.reply.equals("void") ? "int" : "void";
                default -> message.isNested = !message.isNested;
            }
        });
    }

    /** Changes the parameters of an operation, also in ways that leave the signature of its method as it is. */
    private Optional<String> changeArguments() {
        return app.any(MessageClass.class, each -> each.isOperation() && !each.components.isEmpty())
                .map(operation -> {
                    var old = operation.components.getFirst();
                    var name = app.newName("part");
                    switch (app.random.nextInt(4)) {
                        case 0 -> addComponent(operation);
                        case 1 -> operation.components.set(0, old.with(name, ""));
                        case 2 -> operation.components.set(0, old.with(name, "@StableName(\"" + old.name() + "\") "));
                        default -> operation.components.set(0, old.with(old.name(), "@Sensitive "));
                    }
                    return "change the arguments of " + operation.actor + "." + operation.handler;
                });
    }

    /** Converts an actor or one message between records and methods. */
    private Optional<String> changeStyle() {
        return app.random.nextBoolean()
                ? change(ActorClass.class, actor -> actor.usesMethods = !actor.usesMethods)
                : change(MessageClass.class, message -> message.prefersMethod = !message.prefersMethod);
    }

    private Optional<String> changeActor() {
        return change(ActorClass.class, actor -> {
            switch (app.random.nextInt(7)) {
                case 0 -> actor.behaviors.add(app.newName("Phase"));
                case 1 -> removeAny(actor.behaviors);
                case 2 -> actor.behaviors.replaceAll(_ -> app.newName("Phase"));
                case 3 -> app.anyFor(actor, ValueClass.class).ifPresent(actor.fields::add);
                case 4 -> actor.isDurable = !actor.isDurable;
                case 5 -> actor.called = app.anyMessageFor(actor).orElse(null);
                default -> actor.rule = app.anyFor(actor, RuleClass.class).orElse(null);
            }
        });
    }

    private Optional<String> changeSaga() {
        return change(SagaClass.class, saga -> {
            switch (app.random.nextInt(6)) {
                case 0 -> saga.steps.add(app.newName("step"));
                case 1 -> saga.steps.set(0, app.newName("step"));
                case 2 -> removeAny(saga.steps.subList(1, saga.steps.size()));
                case 3 -> saga.methods.add(app.newName("method"));
                case 4 -> saga.asked = app.anyMessageFor(saga).orElse(null);
                default -> saga.rule = app.anyFor(saga, RuleClass.class).orElse(null);
            }
        });
    }

    private Optional<String> changeRule() {
        return change(RuleClass.class, this::rewire);
    }

    private void rewire(RuleClass rule) {
        rule.thrown = app.anyFor(rule, ExceptionClass.class).orElse(null);
        rule.asked = app.anyMessageFor(rule).orElse(null);
        rule.next = app.random.nextBoolean() ? app.anyFor(rule, RuleClass.class).orElse(null) : null;
    }

    private <T extends Declared> Optional<String> change(Class<T> kind, Consumer<T> change) {
        return app.any(kind).map(each -> {
            change.accept(each);
            return "change " + each;
        });
    }

    private void removeAny(List<?> members) {
        if (!members.isEmpty()) {
            members.remove(app.random.nextInt(members.size()));
        }
    }

    // ---- refactorings

    private Optional<String> rename() {
        return app.any(Declared.class, each -> !app.isUntracked(each)).map(each -> {
            var before = each.name;
            each.name = app.newName(before.replaceAll("\\d", ""));
            return "rename " + before + " to " + each;
        });
    }

    /** The messages move with their actor, because a sealed interface must be in their package. */
    private Optional<String> move() {
        return app.any(
                        Declared.class,
                        each -> !(each instanceof MessageClass message && message.actor.isClosed)
                                && !app.isUntracked(each))
                .map(each -> {
                    each.place = each.place.neighbor();
                    if (each instanceof ActorClass actor) {
                        actor.messages.forEach(message -> message.place = actor.place);
                    }
                    return "move " + each;
                });
    }

    private Optional<String> delete() {
        return app.any(Declared.class, each -> !isLastMessage(each)).map(each -> {
            each.isDeleted = true;
            return "delete " + each;
        });
    }

    private static boolean isLastMessage(Declared type) {
        return type instanceof MessageClass message && message.actor.accepted().size() == 1;
    }
}
