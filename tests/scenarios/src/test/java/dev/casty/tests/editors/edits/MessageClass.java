package dev.casty.tests.editors.edits;

/** A message record, which is nested in its actor or has its own file. */
final class MessageClass extends ValueClass {
    final ActorClass actor;
    boolean isNested;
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

    @Override
    boolean isTopLevel() {
        return !isNested;
    }

    @Override
    boolean exists() {
        return super.exists() && actor.exists();
    }

    @Override
    String in(SourceText file) {
        return isNested ? actor.in(file) + "." + name : super.in(file);
    }

    @Override
    String supertypes(SourceText file) {
        return actor.isClosed ? " implements " + actor.in(file) + ".Message" : "";
    }
}
