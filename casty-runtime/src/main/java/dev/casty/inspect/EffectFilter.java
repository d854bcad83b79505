package dev.casty.inspect;

import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects effects for {@link Operations}. An effect must meet all conditions; an empty string or set is no condition.
 * Immutable.
 *
 * @since 0.1.0
 */
public final class EffectFilter {
    private final Set<Status> statuses;
    private final Set<Kind> kinds;
    private final String actor;
    private final String actorType;
    private final String node;
    private final String id;
    private final String receiver;
    private final String message;
    private final String text;

    private EffectFilter(
            Set<Status> statuses,
            Set<Kind> kinds,
            String actor,
            String actorType,
            String node,
            String id,
            String receiver,
            String message,
            String text) {
        this.statuses = statuses;
        this.kinds = kinds;
        this.actor = Objects.requireNonNull(actor, "actor");
        this.actorType = Objects.requireNonNull(actorType, "actorType");
        this.node = Objects.requireNonNull(node, "node");
        this.id = Objects.requireNonNull(id, "id");
        this.receiver = Objects.requireNonNull(receiver, "receiver");
        this.message = Objects.requireNonNull(message, "message");
        this.text = Objects.requireNonNull(text, "text");
    }

    /** Returns the filter that matches every effect. */
    public static EffectFilter all() {
        return new EffectFilter(Set.of(), Set.of(), "", "", "", "", "", "", "");
    }

    /** Returns the filter that matches one effect, even after its actor has moved to another node. */
    public static EffectFilter only(EffectReport effect) {
        var filter = all().ofActor(effect.actor()).withId(effect.id());
        return effect.actor().startsWith("/") ? filter.onNode(effect.node()) : filter;
    }

    /** Returns a copy that matches only effects with one of these statuses. */
    public EffectFilter withStatus(Status... any) {
        return new EffectFilter(Set.copyOf(List.of(any)), kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only effects of one of these kinds. */
    public EffectFilter ofKind(Kind... any) {
        return new EffectFilter(
                statuses, Set.copyOf(List.of(any)), actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only the effects of the actor with this path. */
    public EffectFilter ofActor(String actor) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only the effects of actors with this class name. */
    public EffectFilter ofActorType(String actorType) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only the effects of actors that this node owns. */
    public EffectFilter onNode(String node) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only the effect with this id. */
    public EffectFilter withId(String id) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only the effects for the receiver with this path. */
    public EffectFilter toReceiver(String receiver) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only the messages with this class name. */
    public EffectFilter withMessage(String message) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns a copy that matches only effects with this string in a path, class name, id or error, ignoring case. */
    public EffectFilter containing(String text) {
        return new EffectFilter(statuses, kinds, actor, actorType, node, id, receiver, message, text);
    }

    /** Returns the condition set by {@link #withStatus}. */
    public Set<Status> statuses() {
        return statuses;
    }

    /** Returns the condition set by {@link #ofKind}. */
    public Set<Kind> kinds() {
        return kinds;
    }

    /** Returns the condition set by {@link #ofActor}. */
    public String actor() {
        return actor;
    }

    /** Returns the condition set by {@link #ofActorType}. */
    public String actorType() {
        return actorType;
    }

    /** Returns the condition set by {@link #onNode}. */
    public String node() {
        return node;
    }

    /** Returns the condition set by {@link #withId}. */
    public String id() {
        return id;
    }

    /** Returns the condition set by {@link #toReceiver}. */
    public String receiver() {
        return receiver;
    }

    /** Returns the condition set by {@link #withMessage}. */
    public String message() {
        return message;
    }

    /** Returns the condition set by {@link #containing}. */
    public String text() {
        return text;
    }

    /** Returns whether an effect meets all conditions. */
    public boolean matches(EffectReport effect) {
        return (statuses.isEmpty() || statuses.contains(effect.status()))
                && (kinds.isEmpty() || kinds.contains(effect.kind()))
                && allows(actor, effect.actor())
                && allows(actorType, effect.actorType())
                && allows(node, effect.node())
                && allows(id, effect.id())
                && allows(receiver, effect.receiver())
                && allows(message, effect.message())
                && (text.isEmpty() || searchable(effect).contains(text.toLowerCase(Locale.ROOT)));
    }

    private static boolean allows(String condition, String value) {
        return condition.isEmpty() || condition.equals(value);
    }

    private static String searchable(EffectReport effect) {
        return String.join(
                        "\n",
                        effect.actor(),
                        effect.actorType(),
                        effect.id(),
                        effect.receiver(),
                        effect.message(),
                        effect.lastError())
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return Stream.of(
                        "status=" + new TreeSet<>(statuses),
                        "kind=" + new TreeSet<>(kinds),
                        "actor=[" + actor + "]",
                        "actorType=[" + actorType + "]",
                        "node=[" + node + "]",
                        "id=[" + id + "]",
                        "receiver=[" + receiver + "]",
                        "message=[" + message + "]",
                        "text=[" + text + "]")
                .filter(each -> each.length() > each.indexOf('[') + 2)
                .collect(Collectors.joining(", ", "EffectFilter(", ")"));
    }
}
