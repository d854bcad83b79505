package dev.casty.processor.read.call;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.operation.MissedReply;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.Suppressions;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * Finds the operations that seem to be meant for the reply of a delivery. The sender of a delivery gets that reply only if
 * it accepts its class as a message, and nothing reports that it doesn't.
 */
public record MissedReplyReader(Compilation compilation, TypeElement type, ActorModel actor) {
    private static final String CODE = "CASTY-0124";
    private static final List<String> DELIVERIES = List.of("deliverTo", "deliverToUnion", "compensate");

    /** A class with which a handler of a non-durable actor may reply. */
    private record Reply(TypeElement receiver, ExecutableElement handler, TypeElement type) {}

    public List<MissedReply> read() {
        var candidates = actor.operations().operations().stream()
                .filter(each -> each.arguments().size() == 1)
                .filter(each -> !Suppressions.covers(each.origin().element(), CODE))
                .toList();
        if (candidates.isEmpty() || !(actor.durability() instanceof Durable) || !delivers()) {
            return List.of();
        }
        var replies = unacceptedReplies();
        return candidates.stream()
                .flatMap(each -> missedBy(each, replies).stream())
                .toList();
    }

    private boolean delivers() {
        return compilation.names().sourceFiles().tokensOf(type).list().stream().anyMatch(DELIVERIES::contains);
    }

    private List<Reply> unacceptedReplies() {
        var reachable = new ReachableActors(new SourceTypes(compilation), Declarations.topLevel(type));
        reachable.recordInputs();
        return reachable.all().stream()
                .filter(each -> !Annotations.has(each.actor(), KnownTypes.DURABLE))
                .flatMap(receiver -> receiver.handlers().flatMap(each -> repliesOf(receiver, each)))
                .filter(each -> !isAccepted(each.type()))
                .toList();
    }

    private static Stream<Reply> repliesOf(ActorMethods receiver, ExecutableElement handler) {
        return receiver.replyOf(handler) instanceof Declared reply
                ? SealedTypes.expand(reply.element()).leaves().stream()
                        .map(each -> new Reply(receiver.actor(), handler, each))
                : Stream.empty();
    }

    private boolean isAccepted(TypeElement reply) {
        var hierarchy = TypeHierarchy.of(reply);
        return actor.protocol().messages().stream().anyMatch(each -> hierarchy.contains(each.name()));
    }

    /** A class of the JDK doesn't count, because many operations take a string, and many handlers return one. */
    private static Optional<MissedReply> missedBy(Operation operation, List<Reply> replies) {
        return replies.stream()
                .filter(each -> operation.arguments().getFirst().type() instanceof ClassName argument
                        && !argument.packageName().startsWith("java.")
                        && TypeHierarchy.of(each.type()).contains(argument))
                .findFirst()
                .map(each -> new MissedReply(
                        operation,
                        each.receiver().getSimpleName() + "." + each.handler().getSimpleName()));
    }
}
