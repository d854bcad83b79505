package dev.casty.dashboard.view;

/** Names classes as the inspector does: without their package, such as {@code Cart.Add}. */
final class ClassNames {
    private ClassNames() {}

    static String of(Class<?> type) {
        var full = type.getName();
        return full.substring(full.lastIndexOf('.') + 1).replace('$', '.');
    }
}
