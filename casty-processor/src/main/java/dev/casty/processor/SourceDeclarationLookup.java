package dev.casty.processor;

import dev.casty.processor.evolution.DeclarationLookup;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.Nullability;
import dev.casty.processor.read.SchemaDeclarations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.schema.Fact;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers the schema rules' questions about declarations, translating to and from the schema file's escaped names. */
final class SourceDeclarationLookup implements DeclarationLookup {
    private final SchemaDeclarations declarations;

    SourceDeclarationLookup(Compilation compilation) {
        declarations = new SchemaDeclarations(compilation);
    }

    @Override
    public Optional<Origin> find(String type, String part) {
        return part.isEmpty()
                ? declarations.position(type)
                : declarations.position(type, each -> Fact.escaped(each).equals(part));
    }

    @Override
    public Set<String> acknowledged(String type, String annotation) {
        return declarations.annotationValues(type, annotation).stream()
                .map(Fact::escaped)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean lacksNaturalOrder(String type) {
        return declarations.lacksNaturalOrder(type);
    }

    @Override
    public boolean mayRejectMissing(String type, String part) {
        return declarations.mayRejectMissing(type, Fact.unescaped(part));
    }

    @Override
    public boolean isOperation(String type) {
        return declarations.isOperation(type);
    }

    @Override
    public Nullability nullability(String type, String part) {
        return declarations.nullability(type, Fact.unescaped(part));
    }

    @Override
    public List<String> actorsNamed(String subject, Collection<String> related) {
        return declarations.actorsNamed(Fact.unescaped(subject), related);
    }

    @Override
    public boolean hasProjection(String name, Collection<String> related) {
        return declarations.hasProjection(name, related);
    }

    @Override
    public boolean mayShareNames(String actor) {
        return declarations.mayShareNames(actor);
    }
}
