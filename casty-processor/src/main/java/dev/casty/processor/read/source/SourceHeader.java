package dev.casty.processor.read.source;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The declarations before the first class of a source file.
 *
 * @param imports names such as {@code shop.CartRef} and {@code shop.*}, without static and module imports
 */
record SourceHeader(String packageName, List<String> imports) {
    static final String COMMENT = "//[^\\n]*+|/\\*(?s:.*?)\\*/";

    private static final Pattern STATEMENT =
            Pattern.compile("\\G(?:\\s++|;|" + COMMENT + ")*+(package|import)\\b([^;]*+);");

    static SourceHeader of(CharSequence source) {
        var packageName = "";
        var imports = new ArrayList<String>();
        var statement = STATEMENT.matcher(source);
        while (statement.find()) {
            var name = statement.group(2).replaceAll(COMMENT, " ").strip();
            if (statement.group(1).equals("package")) {
                packageName = name.replaceAll("\\s", "");
            } else if (!name.matches("(static|module)\\s(?s:.*)")) {
                imports.add(name.replaceAll("\\s", ""));
            }
        }
        return new SourceHeader(packageName, imports);
    }
}
