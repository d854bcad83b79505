package dev.casty.processor;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic.Kind;

/** The two ways to write a program, for tests that compare them. A template has parts such as {@code «methods¦records»}. */
enum Style {
    METHODS,
    RECORDS;

    private static final Pattern CHOICE = Pattern.compile("«([^¦]*)¦([^»]*)»");

    String render(String template) {
        return CHOICE.matcher(template).replaceAll(each -> Matcher.quoteReplacement(each.group(ordinal() + 1)));
    }

    /** Returns Casty's warnings and notes, without the one about the schema file that only operations need. */
    static List<String> warnings(Compiled compiled) {
        return compiled.diagnostics().stream()
                .filter(each -> each.getKind() != Kind.ERROR)
                .map(each -> each.getMessage(Locale.ROOT).replaceAll("\n +", "\n"))
                .filter(each -> each.startsWith("[CASTY-") && !each.startsWith("[CASTY-0224]"))
                .sorted()
                .toList();
    }
}
