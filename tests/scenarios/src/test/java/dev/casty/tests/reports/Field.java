package dev.casty.tests.reports;

/** A generated field of the account class, which a message of its own assigns. */
record Field(String name, ValueType type) {
    String message() {
        return "Assign" + capitalized(name);
    }

    static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
