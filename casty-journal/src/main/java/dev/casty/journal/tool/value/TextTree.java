package dev.casty.journal.tool.value;

import dev.casty.journal.tool.console.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tree of formatted values that is laid out on one line if it fits, and on indented lines otherwise. */
public sealed interface TextTree {
    /** The line width beyond which a group's items get lines of their own. */
    int WIDTH = 100;

    /** Text that is never broken across lines. */
    record Leaf(String text) implements TextTree {}

    /**
     * An array or a map.
     *
     * @param brackets the opening and the closing bracket, after an optional keyword
     * @param omitted the number of items that were left out
     */
    record Group(String brackets, List<Item> items, long omitted) implements TextTree {
        String opening() {
            return brackets.substring(0, brackets.length() - 1);
        }

        char closing() {
            return brackets.charAt(brackets.length() - 1);
        }
    }

    /**
     * An element of an array or an entry of a map.
     *
     * @param key null in an array
     */
    record Item(@Nullable String key, TextTree value) {}

    /** Lays out the tree, indenting all lines but the first. There is no trailing line break. */
    default String text(int indent) {
        var out = new StringBuilder();
        print(this, indent, out);
        return out.toString();
    }

    /** Lays out the tree on one line. */
    default String line() {
        var out = new StringBuilder();
        tryInline(this, Integer.MAX_VALUE, out);
        return out.toString();
    }

    private static void print(TextTree tree, int indent, StringBuilder out) {
        if (tree instanceof Leaf leaf) {
            out.append(leaf.text());
            return;
        }
        int start = out.length();
        if (tryInline(tree, start + WIDTH - indent, out)) {
            return;
        }
        out.setLength(start);
        printLines((Group) tree, indent, out);
    }

    private static void printLines(Group group, int indent, StringBuilder out) {
        out.append(group.opening());
        var separator = "";
        for (var item : group.items()) {
            newLine(separator, indent + 2, out);
            out.append(item.key() == null ? "" : item.key() + ": ");
            print(item.value(), indent + 2, out);
            separator = ",";
        }
        if (group.omitted() > 0) {
            newLine(separator, indent + 2, out);
            out.append(more(group));
        }
        newLine("", indent, out);
        out.append(group.closing());
    }

    private static void newLine(String separator, int indent, StringBuilder out) {
        out.append(separator).append(System.lineSeparator()).append(" ".repeat(indent));
    }

    /** Appends the tree on one line. Gives up and returns false as soon as the line is too long. */
    private static boolean tryInline(TextTree tree, int end, StringBuilder out) {
        if (tree instanceof Group group) {
            out.append(group.opening());
            var separator = "";
            for (var item : group.items()) {
                out.append(separator).append(item.key() == null ? "" : item.key() + ": ");
                if (!tryInline(item.value(), end, out)) {
                    return false;
                }
                separator = ", ";
            }
            out.append(group.omitted() > 0 ? separator + more(group) : "");
            out.append(group.closing());
        } else {
            out.append(((Leaf) tree).text());
        }
        return out.length() <= end;
    }

    private static String more(Group group) {
        return "... " + Text.number(group.omitted()) + (group.items().isEmpty() ? "" : " more");
    }
}
