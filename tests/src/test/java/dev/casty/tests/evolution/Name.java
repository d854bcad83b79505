package dev.casty.tests.evolution;

/** An identifier in the source of a random actor, which can be renamed. */
final class Name {
    private final String first;
    private String current;

    Name(String first) {
        this.first = first;
        current = first;
    }

    void change(String other) {
        current = other;
    }

    String stored() {
        return first;
    }

    /** Returns the annotation that keeps the original name as the stored name. */
    String annotation() {
        return current.equals(first) ? "" : "@StableName(\"" + first + "\") ";
    }

    @Override
    public String toString() {
        return current;
    }
}
