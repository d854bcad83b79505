package dev.casty.tests.editors.edits;

/** A union of two actors, which ends with either of them. */
final class UnionClass extends Declared {
    private final ActorClass first;
    private final ActorClass second;

    UnionClass(String name, Place place, ActorClass first, ActorClass second) {
        super(name, place);
        this.first = first;
        this.second = second;
    }

    @Override
    boolean exists() {
        return super.exists() && first.exists() && second.exists();
    }

    @Override
    String source(SourceText file) {
        return "@Union({" + first.in(file) + ".class, " + second.in(file) + ".class})\npublic interface " + name
                + " {}\n";
    }
}
