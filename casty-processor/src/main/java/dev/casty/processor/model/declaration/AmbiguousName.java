package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ClassName;
import java.util.List;

/**
 * A simple name that matches generated classes in several packages and therefore has to be qualified.
 *
 * @param name the simple name, such as {@code CartRef}
 * @param candidates the matching classes, sorted
 * @param origin the position where the name is used
 */
public record AmbiguousName(String name, List<ClassName> candidates, Origin origin) {}
