package dev.casty.tests.editors.edits;

import static java.util.stream.Collectors.joining;

/** A message record, which is nested in its actor or has its own file, or an operation with its generated record. */
final class MessageClass extends ValueClass {
    final ActorClass actor;
    boolean isNested;

    /** Whether it is an operation while its actor has methods. */
    boolean prefersMethod;

    String handler;
    String reply = "void";

    /** One, unless the developer has made a mistake. */
    int handlerCount = 1;

    MessageClass(String name, String handler, ActorClass actor, boolean isNested) {
        super(name, actor.place, false);
        this.handler = handler;
        this.actor = actor;
        this.isNested = isNested;
    }

    boolean isOperation() {
        return prefersMethod && actor.usesMethods;
    }

    /** Returns a call through a ref. */
    String call(String ref, SourceText file) {
        var arguments = parameters(file).map(_ -> "null").collect(joining(", "));
        return isOperation()
                ? ref + "." + handler + "(" + arguments + ")"
                : ref + ".ask(new " + in(file) + "(" + arguments + "))";
    }

    @Override
    boolean isTopLevel() {
        return !isNested && !isOperation();
    }

    @Override
    boolean exists() {
        return super.exists() && actor.exists();
    }

    @Override
    String in(SourceText file) {
        if (isOperation()) {
            return actor.operationsIn(file) + "." + Character.toUpperCase(handler.charAt(0)) + handler.substring(1);
        }
        return isNested ? actor.in(file) + "." + name : super.in(file);
    }

    @Override
    String supertypes(SourceText file) {
        return actor.isClosed ? " implements " + actor.in(file) + ".Message" : "";
    }
}
